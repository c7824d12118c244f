<script setup lang="ts">
/** The steps as text, a line each. A whole scenario may be pasted too. */
import { computed, onMounted, shallowRef, useTemplateRef } from 'vue';
import { isScenarioText, splitCluster } from '#view/model/by-hand/step-draft.ts';
import { nameOf } from '#protocols/kit/protocol.ts';
import { votersOf } from '#view/model/voters.ts';
import { useByHand } from '../../stores/by-hand/by-hand.ts';
import { useRun } from '../../stores/run.ts';
import { useStepEditor } from '../../stores/by-hand/step-editor.ts';
import { moveFocus } from '../../lib/embedded.ts';

const run = useRun();
const byHand = useByHand();
const editor = useStepEditor();
const field = useTemplateRef<HTMLTextAreaElement>('field');
const text = computed({ get: () => editor.draft ?? '', set: editor.type });
/** Whether the cluster ran by itself before the first step. */
const hasPast = computed(() => {
  const first = byHand.steps[0]?.seq ?? Infinity;
  const at = run.liveWorld()?.handSpans.findLast(({ seq }) => seq < first)?.at ?? 0;
  return at > 0 && !editor.isScenario && run.session?.header.challenge === undefined;
});
const hasCommands = computed(() => !editor.isScenario && /^\{/m.test(text.value));
const tried = shallowRef<string | null>(null);
/** Whether the text was played as it stands, and is still open only for its warnings. */
const isPlayed = computed(() => tried.value === text.value && editor.problems.length === 0);

async function play(fromStart = false): Promise<void> {
  if (isPlayed.value && !fromStart) return editor.close();
  const typed = text.value;
  await editor.play(fromStart);
  tried.value = editor.warnings.length > 0 ? typed : null;
}

/** A scenario cannot stand among steps, but a line of names can. */
function paste(event: ClipboardEvent): void {
  const pasted = event.clipboardData?.getData('text/plain') ?? '';
  if (editor.isScenario || !isScenarioText(pasted) || splitCluster(pasted)?.steps.trim() === '') return;
  event.preventDefault();
  editor.paste(pasted);
}

function select(line: number): void {
  const rows = text.value.split('\n').slice(0, line);
  const end = rows.join('\n').length;
  // The field scrolls to its caret when it takes the focus.
  field.value!.setSelectionRange(end, end);
  field.value!.focus();
  field.value!.setSelectionRange(end - rows.at(-1)!.length, end);
}

onMounted(() => moveFocus(field.value));

const example = computed(() => {
  const { world, protocol, nodes } = run;
  if (world === null) return '';
  const first = nameOf(nodes[0]!);
  if (!byHand.hasPhases) return `${first} crashes\n${first} restarts`;
  const proposer = nameOf(protocol.proposers(world.config, nodes)[0]!);
  const voters = votersOf(world);
  const majority = voters
    .slice(0, Math.floor(voters.length / 2) + 1)
    .map(nameOf)
    .join(', ');
  return `${proposer} prepares 1 for red with ${majority}\n${proposer} sends accept to ${majority}`;
});
</script>

<template>
  <form class="editor flex-column gap-2" aria-label="Edit the steps" @submit.prevent="play()">
    <textarea
      ref="field"
      v-model="text"
      class="field"
      aria-label="Steps, one per line"
      spellcheck="false"
      :placeholder="example"
      @keydown.ctrl.enter.prevent="play()"
      @keydown.meta.enter.prevent="play()"
      @keydown.esc="field?.blur()"
      @paste="paste"
      @blur="editor.flush()"
    />
    <div class="remarks">
      <p v-for="(one, i) in editor.problems" :key="i" class="problem" role="alert">
        <button type="button" class="bare-button" @click="select(one.line)">
          {{ one.text }} {{ one.step && byHand.steps[one.step - 1]?.outcome }}
        </button>
      </p>
      <p v-for="(one, i) in editor.warnings" :key="i" class="warning" role="status">
        <button type="button" class="bare-button" @click="select(one.line)">{{ one.text }}</button>
      </p>
      <p v-if="hasCommands" class="small-print" role="note">
        A line in braces is something else that you did. It is played in its place.
      </p>
    </div>
    <div class="buttons flex-wrap">
      <button v-if="!isPlayed" type="button" class="button ghost" @click="editor.cancel()">Cancel</button>
      <button v-if="hasPast" type="button" class="button" :disabled="editor.isBusy" @click="play(true)">
        Play from time 0
      </button>
      <button type="submit" class="button primary" :disabled="editor.isBusy">
        {{
          editor.isScenario && splitCluster(text) === null ? 'Open the scenario' : isPlayed ? 'Done' : 'Play the steps'
        }}
      </button>
    </div>
  </form>
</template>

<style scoped>
.editor {
  flex: 1 1 0;
  min-height: 0;
  padding: 0 var(--space-3) var(--space-2);
}

textarea {
  flex: 1 1 0;
  width: 100%;
  min-height: 44px;
  padding: var(--space-2);
  line-height: 1.6;
  text-align: left;
  resize: none;
}

.remarks {
  display: grid;
  gap: var(--space-1);
  max-height: 35%;
  overflow: hidden auto;
}

.remarks button {
  min-height: 24px;
  padding: 0;
  color: inherit;
  font: inherit;
  text-align: left;
  overflow-wrap: anywhere;
  white-space: pre-line;
}

.problem {
  color: var(--danger);
}

.warning {
  color: var(--warn);
}

.buttons {
  gap: var(--space-1);
  justify-content: end;
}
</style>
