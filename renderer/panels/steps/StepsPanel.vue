<script setup lang="ts">
/** The steps of a run by hand, each with its outcome, and the controls for the next one. */
import { computed, nextTick, onMounted, onUnmounted, useTemplateRef, watch } from 'vue';
import ActionButton from '../../components/ActionButton.vue';
import NodeText from '../../components/NodeText.vue';
import NodeInbox from '../../stage/inboxes/NodeInbox.vue';
import { useByHand } from '../../stores/by-hand.ts';
import { useRun } from '../../stores/run.ts';
import NextStep from './NextStep.vue';
import StepsEditor from './StepsEditor.vue';

const run = useRun();
const byHand = useByHand();
const list = useTemplateRef<HTMLElement>('list');
const lines = computed(() => {
  return byHand.steps.map(({ step, outcome, impossible }) => ({ text: byHand.textOf(step), outcome, impossible }));
});
const waiting = computed(() => byHand.inboxes.reduce((sum, { messages }) => sum + messages.length, 0));

watch(
  [() => byHand.count, () => byHand.draft === null, list],
  async () => {
    await nextTick();
    list.value?.querySelector('[aria-current]')?.scrollIntoView({ block: 'nearest' });
  },
  { immediate: true },
);

/** A trace that is pasted outside a text field opens in the editor. */
function paste({ clipboardData, target }: ClipboardEvent): void {
  const text = clipboardData?.getData('text/plain').trim() ?? '';
  if (text === '' || (target as Element).closest?.('input, textarea, [role="dialog"]')) return;
  byHand.edit(text);
}

onMounted(() => document.addEventListener('paste', paste));
onUnmounted(() => document.removeEventListener('paste', paste));
</script>

<template>
  <StepsEditor v-if="byHand.draft !== null" />
  <section v-show="byHand.draft === null" class="steps flex-column" aria-label="Steps">
    <p v-if="lines.length === 0" class="none">
      {{
        byHand.hasPhases
          ? 'Choose a node and a value, and click Prepare. Then deliver its messages in the table.'
          : 'Click a waiting message to deliver it, or let a node time out.'
      }}
      Each step is written here. You can also type or paste a trace.
      <ActionButton v-if="run.frameNow > 0" name="start-by-hand" word />
    </p>
    <ol v-else ref="list" aria-label="Steps">
      <li
        v-for="({ text, outcome, impossible }, i) in lines"
        :key="i"
        :class="{ ahead: i >= byHand.count, impossible }"
      >
        <button
          type="button"
          class="bare-button"
          :aria-current="i === byHand.count - 1 ? 'step' : undefined"
          @click="byHand.show(i + 1)"
        >
          <span class="number small-print">{{ i + 1 }}</span>
          <NodeText class="text" :text="text" />
          <NodeText v-if="outcome !== '' && !run.withholds" class="outcome" :text="outcome" />
        </button>
      </li>
    </ol>
    <details v-if="byHand.inboxes.length > 0 && !byHand.areInboxesOnStage" :open="!byHand.hasPhases">
      <summary>Waiting messages: {{ waiting }}</summary>
      <div class="inboxes"><NodeInbox v-for="inbox in byHand.inboxes" :key="inbox.node" :inbox="inbox" /></div>
    </details>
    <NextStep v-if="byHand.active" />
  </section>
</template>

<style scoped>
.steps {
  flex: 1 1 0;
  min-height: 0;
  overflow: hidden auto;
  font-size: var(--size-frame);
}

.none,
ol {
  flex: 1 1 0;
  min-height: 56px;
  margin: 0;
  overflow: hidden auto;
}

.none {
  padding: var(--space-1) var(--space-5);
  color: var(--text-2);
}

.none :deep(.button) {
  display: flex;
  margin-top: var(--space-3);
}

ol {
  padding: 0 var(--space-2) var(--space-2);
  list-style: none;
}

li button {
  display: grid;
  grid-template-columns: minmax(18px, auto) minmax(0, 1fr);
  gap: 0 var(--space-2);
  align-items: baseline;
  width: 100%;
  padding: 3px var(--space-1);
  border-radius: var(--radius-2);
  color: var(--text);
  font: inherit;
  text-align: left;
  overflow-wrap: anywhere;
}

li button:hover,
[aria-current] {
  background: var(--sunken);
}

.number {
  text-align: right;
}

.text {
  font-weight: 550;
}

.outcome {
  grid-column: 2;
  color: var(--text-2);
  font-size: var(--size-m);
}

.ahead .text {
  color: var(--text-2);
  font-style: italic;
  font-weight: 400;
}

.ahead .outcome {
  display: none;
}

.impossible .outcome {
  color: var(--danger);
}

details {
  flex: none;
  border-top: 1px solid var(--line);
}

summary {
  padding: var(--space-1) var(--space-5);
  color: var(--text-2);
  font-size: var(--size-m);
  cursor: pointer;
}

.inboxes {
  display: grid;
  grid-auto-rows: max-content;
  grid-template-columns: minmax(0, 1fr);
  gap: var(--space-1);
  max-height: 30vh;
  padding: 0 var(--space-2) var(--space-2);
  overflow: hidden auto;
}
</style>
