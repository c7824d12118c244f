<script setup lang="ts">
/** The steps that begin at a node: a new rank, value or request, learning, a timeout, a crash or a restart. */
import { computed, nextTick, shallowRef, useTemplateRef, watch } from 'vue';
import { nextRound } from '#cluster/world/by-hand/world-view.ts';
import { slotWord } from '#protocols/kit/face/face.ts';
import { nameOf, TEXT_LENGTH_MAX, type NodeId } from '#protocols/kit/protocol.ts';
import type { TraceStep } from '#protocols/kit/trace.ts';
import { slotInFocus, unusedSlot } from '#view/model/slots.ts';
import { useActing } from '../../stores/by-hand/acting.ts';
import { useByHand } from '../../stores/by-hand/by-hand.ts';
import { useOwnValue } from '../../stores/own-value.ts';
import { useRun } from '../../stores/run.ts';
import { useSelection } from '../../stores/selection.ts';
import AskServer from './AskServer.vue';
import { moveFocus } from '../../lib/embedded.ts';
import { isTouch } from '../../lib/pointer.ts';
import { hasRequestSteps } from '#view/model/by-hand/acting-server.ts';
import { hasRivals, lastSlotOf } from '#view/model/proposal-slot.ts';

const SUGGESTIONS = ['red', 'blue', 'green', 'amber', 'violet', 'white', 'black', 'pink'];
const MESSAGE_STEPS = [
  {
    label: 'all talk',
    step: { type: 'talk' },
    meaning: 'Delivers the messages that wait among the servers, and their replies.',
  },
  { label: 'drop all', step: { type: 'drop-all' }, meaning: 'Loses every waiting message.' },
] as const;

const run = useRun();
const byHand = useByHand();
const own = useOwnValue();
const selection = useSelection();
const acting = useActing();
const request = useTemplateRef<InstanceType<typeof AskServer>>('request');
const field = useTemplateRef<HTMLInputElement>('field');
const valueRow = useTemplateRef<HTMLElement>('valueRow');
const picked = shallowRef<NodeId | null>(null);
const typed = shallowRef('');

const proposes = (one: NodeId): boolean => run.protocol.proposers(run.world!.config, run.nodes).includes(one);

const node = computed(() => {
  if (picked.value !== null && run.nodes.includes(picked.value)) return picked.value;
  if (acting.node !== null) return acting.node;
  return run.nodes.find(proposes) ?? run.nodes[0]!;
});
const takesRequests = computed(() => acting.hasLogs || hasRequestSteps(run.world!));
const isUp = computed(() => run.world?.nodes.get(node.value)?.up === true);
const taken = computed(() => byHand.steps.slice(0, byHand.count).map(({ step }) => step));
/** The slot of a new rank: the selected one, that of the latest steps, or the one that is open. Without ranks, a slot is used once. */
const slot = computed(() => {
  if (!hasRivals(run.world!)) return unusedSlot(run.world!);
  const latest = taken.value.findLast((step) => step.type === 'prepare' || step.type === 'propose');
  const known = selection.slot ?? (latest && (latest.slot ?? 1)) ?? own.targetSlot;
  if (known !== null) return known;
  const focus = Math.max(1, slotInFocus(run.world!, null));
  const open = run.world!.chosen.has(focus) ? Math.max(...run.world!.chosen.keys()) + 1 : focus;
  return Math.max(1, Math.min(open, lastSlotOf(run.world!)));
});
/** The value that the node was last asked for in this slot. */
const wanted = computed(() => {
  const asked = run.world!.userRequests.findLast((one) => one.node === node.value && one.slot === slot.value)?.wanted;
  return byHand.hasPhases && typeof asked === 'string' ? asked : undefined;
});
const suggestion = computed(() => {
  const used = taken.value.flatMap((step) => ('value' in step ? [step.value] : []));
  return wanted.value ?? SUGGESTIONS.find((one) => !used.includes(one)) ?? `v${used.length + 1}`;
});
/** Whether a challenge, if there is one, allows any request, or the step with the suggested value. */
const hasField = computed(() =>
  acting.hasLogs ? run.allows('request') || run.allows('members') : byHand.allows(stepWith(suggestion.value)),
);
const title = computed(() => {
  if (!hasField.value) return 'Next step at';
  if (takesRequests.value) return 'Ask a server';
  if (!byHand.hasPhases) return 'Next step at';
  return `New ${run.face.words.rank}${slot.value === 1 ? '' : ` in ${slotWord(run.face, run.protocol)} ${slot.value}`}`;
});
const inSlot = computed(() => (slot.value === 1 ? {} : { slot: slot.value }));
const nodeSteps = computed(() => {
  const nodes = [node.value];
  const steps: [label: string, step: TraceStep][] = isUp.value
    ? [
        byHand.hasPhases
          ? ['learns', { type: 'learn', nodes, ...inSlot.value }]
          : ['times out', { type: 'timeout', node: node.value }],
        ['crashes', { type: 'crash', nodes }],
      ]
    : [
        ['restarts', { type: 'restart', nodes }],
        [`${run.allows('restart') ? '' : 'restarts '}with an erased disk`, { type: 'restart', nodes, erased: true }],
      ];
  return steps.filter(([, step]) => byHand.allows(step));
});
const messageSteps = computed(() => MESSAGE_STEPS.filter(({ step }) => byHand.allows(step)));

function stepWith(value: string): TraceStep {
  const fields = { node: node.value, value, ...inSlot.value };
  if (!byHand.hasPhases) return { type: 'propose', ...fields };
  return { type: 'prepare', round: nextRound(run.world!, node.value, slot.value), to: [], ...fields };
}

watch(
  () => selection.node,
  (selected) => selected !== null && (picked.value = selected),
);
watch(
  () => acting.node,
  (next) => next !== null && (picked.value = next),
);

// The field is one Tab away. With the focus in it, the next shortcut would be taken as text.
watch(
  [() => byHand.wantsFocus, valueRow],
  ([wanted, row]) => {
    if (!wanted || row === null) return;
    byHand.wantsFocus = false;
    if (!document.activeElement?.closest('input, textarea, [role="dialog"]')) moveFocus(row);
  },
  { flush: 'post' },
);

function pick(one: NodeId, { detail }: MouseEvent): void {
  picked.value = one;
  // After a click, the value can be typed at once. The keyboard keeps its place, and a tap opens no keyboard.
  if (detail > 0 && !isTouch.value && byHand.hasPhases) void nextTick(() => field.value?.focus());
}

/** Keeps the node chosen, although a step may end the role for which it was offered. */
function take(step: TraceStep): Promise<boolean> {
  picked.value = node.value;
  return byHand.take(step);
}

async function submit(): Promise<void> {
  if (request.value !== null) return request.value.submit();
  if (!(await take(stepWith(typed.value.trim() || suggestion.value)))) return;
  typed.value = '';
  // The next key is usually a shortcut, which the field would take as text.
  field.value?.blur();
}
</script>

<template>
  <form class="next" aria-label="Next step" @submit.prevent="submit">
    <div class="nodes" role="group" :aria-label="title">
      <span>{{ title }}</span>
      <div class="row">
        <button
          v-for="one in run.nodes"
          :key="one"
          type="button"
          :aria-pressed="one === node"
          @click="pick(one, $event)"
        >
          {{ nameOf(one) }}
        </button>
      </div>
    </div>
    <div v-if="hasField" ref="valueRow" class="row" tabindex="-1">
      <AskServer v-if="takesRequests" ref="request" :node="node" />
      <p v-else-if="!proposes(node)" class="role muted-text">
        {{ nameOf(node) }} is not a {{ run.face.words.proposer }}.
      </p>
      <template v-else>
        <input
          v-if="run.allows('propose')"
          ref="field"
          v-model="typed"
          class="field"
          :aria-label="`The value of ${nameOf(node)}`"
          autocomplete="off"
          spellcheck="false"
          :placeholder="suggestion"
          :maxlength="TEXT_LENGTH_MAX"
          @keydown.esc="field?.blur()"
        />
        <button type="submit" class="button">{{ byHand.hasPhases ? 'Prepare' : 'Propose' }}</button>
      </template>
    </div>
    <div v-if="nodeSteps.length > 0" class="row others" role="group" :aria-label="`Other steps of ${nameOf(node)}`">
      <b>{{ nameOf(node) }}</b>
      <button v-for="[label, step] in nodeSteps" :key="label" type="button" class="button" @click="take(step)">
        {{ label }}
      </button>
    </div>
    <div v-if="messageSteps.length > 0" class="row others" role="group" aria-label="Steps for all waiting messages">
      <span>Messages</span>
      <button
        v-for="{ label, step, meaning } in messageSteps"
        :key="label"
        type="button"
        class="button"
        :data-explain="meaning"
        @click="take(step)"
      >
        {{ label }}
      </button>
    </div>
  </form>
</template>

<style scoped>
.next {
  display: grid;
  flex: none;
  grid-template-columns: minmax(0, 1fr);
  gap: 6px;
  padding: var(--space-2) var(--space-4) var(--space-2) var(--space-5);
  border-top: 1px solid var(--line);
}

.nodes,
.row {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-1);
  align-items: center;
}

.nodes span {
  margin-right: auto;
  color: var(--text-2);
}

.nodes button {
  min-width: var(--control);
  height: var(--control);
  padding: 0 4px;
  border: 1px solid var(--line-strong);
  border-radius: var(--control);
  background: none;
  color: var(--text);
  font-size: var(--size-m);
  font-weight: 600;
}

.nodes [aria-pressed='true'] {
  border-color: var(--text);
  background: var(--text);
  color: var(--on-node);
}

.field {
  flex: 1;
  width: 0;
  font-size: inherit;
  text-align: left;
}

.row:focus {
  outline: none;
}

.others span {
  color: var(--text-2);
}

.others span,
.others b {
  margin-right: 2px;
}

.others .button {
  padding: 0 var(--space-2);
}

.role {
  line-height: 28px;
}
</style>
