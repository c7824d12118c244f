<script setup lang="ts">
/** The steps as text, a line each. A whole scenario may be pasted too. */
import { computed, onMounted, shallowRef, useTemplateRef } from 'vue';
import { readTrace } from '#engine/cluster/hand/read-step.ts';
import { asSentences } from '#view/model/moment-text.ts';
import { useBridge } from '../../run/bridge.ts';
import { useByHand } from '../../stores/by-hand.ts';
import { useRun } from '../../stores/run.ts';

const run = useRun();
const byHand = useByHand();
const bridge = useBridge();
const field = useTemplateRef<HTMLTextAreaElement>('field');
const isBusy = shallowRef(false);
const text = computed({ get: () => byHand.draft ?? '', set: (typed) => (byHand.draft = typed) });
const isScenario = computed(() => /^(synod|protocol|nodes|names)\s*:/m.test(text.value));
/** Whether the cluster ran by itself before the first step. */
const hasPast = computed(() => run.frameNow > 0 && !isScenario.value);
/** Whether something other than a step, such as a heal, has happened since the first step. */
const hasGaps = computed(() =>
  byHand.steps.some(({ end }, i) => end !== null && end < (byHand.steps[i + 1]?.seq ?? run.liveSeq)),
);

async function attempt(fromStart: boolean): Promise<readonly string[]> {
  if (isScenario.value) {
    const answer = await bridge.request('scenario:open', { text: text.value });
    if (answer.ok) run.begin(answer.value);
    return answer.ok ? [] : [asSentences(answer.error)];
  }
  const read = readTrace(text.value, run.session!.header);
  if (read.problems.length > 0) return read.problems.slice(0, 3).map(({ line, message }) => `Line ${line}: ${message}`);
  const refused = await byHand.replace(read.steps, fromStart);
  return refused === null ? [] : [`Step ${refused.index + 1}: ${refused.why}`];
}

async function play(fromStart = false): Promise<void> {
  if (isBusy.value) return;
  isBusy.value = true;
  byHand.draftProblems = await attempt(fromStart).finally(() => (isBusy.value = false));
  if (byHand.draftProblems.length === 0) byHand.draft = null;
}

onMounted(() => field.value?.focus());
</script>

<template>
  <form class="editor flex-column gap-2" aria-label="Edit the steps" @submit.prevent="play()">
    <textarea
      ref="field"
      v-model="text"
      class="field"
      aria-label="Steps, one per line"
      spellcheck="false"
      :placeholder="
        byHand.hasPhases
          ? 'n1 prepares 1 for red with n1, n2\nn1 sends accept to n1, n2\nn2 learns'
          : 'n1 crashes\nn1 restarts'
      "
      @keydown.ctrl.enter.prevent="play()"
      @keydown.meta.enter.prevent="play()"
    />
    <p v-if="hasGaps && !isScenario" class="note" role="note">
      Only steps are played again. A drag, heal or setting after a changed line stays in the old branch.
    </p>
    <p v-for="problem in byHand.draftProblems" :key="problem" role="alert">{{ problem }}</p>
    <div class="buttons flex-wrap">
      <button type="button" class="button ghost" @click="byHand.draft = null">Cancel</button>
      <button v-if="hasPast" type="button" class="button" :disabled="isBusy" @click="play(true)">
        Play from time 0
      </button>
      <button type="submit" class="button primary" :disabled="isBusy">
        {{ isScenario ? 'Open the scenario' : 'Play the steps' }}
      </button>
    </div>
  </form>
</template>

<style scoped>
.editor {
  flex: 1 1 0;
  min-height: 0;
  padding: 0 var(--space-3) var(--space-3);
  overflow: hidden auto;
}

textarea {
  flex: 1 1 0;
  width: 100%;
  min-height: 80px;
  padding: var(--space-2);
  line-height: 1.6;
  text-align: left;
  resize: none;
}

p {
  color: var(--danger);
  overflow-wrap: anywhere;
  white-space: pre-line;
}

.note {
  color: var(--warn);
}

.buttons {
  gap: var(--space-1);
  justify-content: end;
}
</style>
