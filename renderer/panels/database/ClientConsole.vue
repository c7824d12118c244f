<script setup lang="ts">
import { ToggleGroupItem, ToggleGroupRoot } from 'reka-ui';
import { computed } from 'vue';
import { nameOf, type NodeId } from '#kit/protocol.ts';
import UiTip from '../../components/UiTip.vue';
import { stableList } from '../../lib/stable.ts';
import { useByHand } from '../../stores/by-hand.ts';
import { useDatabase, type DatabaseFormName } from '../../stores/database.ts';
import { useRun } from '../../stores/run.ts';
import RunFieldset from '../settings/RunFieldset.vue';
import OperationRow from './OperationRow.vue';
import { isWaiting, operationsOf } from './operations.ts';
import RegisterForm from './RegisterForm.vue';
import { valueMissedByRead } from '#service/stale-reads.ts';
import TransactionForm from './TransactionForm.vue';
import { explainWait } from './waiting.ts';

const forms: readonly { readonly value: DatabaseFormName; readonly label: string; readonly meaning: string }[] = [
  {
    value: 'transaction',
    label: 'Transaction',
    meaning: 'Begin a transaction, add writes, then commit them all at once.',
  },
  { value: 'get', label: 'Get', meaning: 'Reads the value of a key.' },
  { value: 'put', label: 'Put', meaning: 'Writes the value of a key outside a transaction.' },
  { value: 'cas', label: 'Swap', meaning: 'Compare and swap: writes a value if the key still has the one you expect.' },
];

const run = useRun();
const byHand = useByHand();
const database = useDatabase();

const offered = computed(() => forms.filter(({ value }) => value !== 'transaction' || run.program === null));
const up = stableList<NodeId>(() => run.clients.filter((node) => run.world?.nodes.get(node)?.up === true));
const isDown = computed(() => database.client !== null && !up.value.includes(database.client));
const latest = computed(() => {
  if (run.world === null) return null;
  const all = operationsOf(run.world);
  const asked = all.find((one) => one.mine && one.client === database.client);
  if (asked === undefined) return null;
  return {
    asked,
    wait: isWaiting(asked) ? explainWait(run.world, asked) : null,
    missed: valueMissedByRead(asked, all),
  };
});

function show(next: unknown): void {
  const form = forms.find(({ value }) => value === next);
  if (form !== undefined) database.form = form.value;
}
</script>

<template>
  <section class="console grid-gap-2" aria-label="Send a request">
    <ToggleGroupRoot
      class="segments"
      type="single"
      aria-label="Kind of request"
      :model-value="database.form"
      @update:model-value="show"
    >
      <UiTip v-for="form in offered" :key="form.value" :text="form.meaning">
        <ToggleGroupItem
          class="segment"
          :value="form.value"
          :data-state="database.form === form.value ? 'on' : 'off'"
          >{{ form.label }}</ToggleGroupItem
        >
      </UiTip>
    </ToggleGroupRoot>
    <RunFieldset>
      <TransactionForm v-if="database.form === 'transaction'" :down="isDown" />
      <RegisterForm v-else :down="isDown" />
    </RunFieldset>
    <OperationRow
      v-if="latest !== null"
      class="latest"
      role="status"
      :asked="latest.asked"
      :wait="latest.wait"
      :missed="latest.missed"
      :start="latest.asked.from"
      :end="run.frameNow"
      full
    />
    <p v-if="isDown && database.client !== null" class="note warn-text small-text" role="status">
      {{ nameOf(database.client) }} has crashed. Restart it, or use another client.
    </p>
    <p v-else-if="byHand.active && run.locked === null" class="note paused small-text">
      By hand, a request is sent at once. The cluster works on it only as you take steps.
    </p>
    <p v-else-if="!run.playing && run.locked === null" class="note paused warn-text small-text">
      The run is paused. Your request stays on its way until you press Play.
    </p>
  </section>
</template>

<style scoped>
.console {
  grid-template-columns: minmax(0, 1fr);
  align-content: start;
  min-width: 0;
  padding: var(--space-3) var(--space-3) var(--space-2) var(--space-4);
  overflow-x: hidden;
  overflow-y: auto;
}

.latest {
  margin: 0 calc(-1 * var(--space-3)) 0 calc(-1 * var(--space-4));
  border-top: 1px solid var(--line);
  border-bottom: 0;
}

.paused {
  color: var(--text-2);
}
</style>
