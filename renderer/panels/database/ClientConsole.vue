<script setup lang="ts">
/** The form that sends a request, above the user's requests and their replies. */
import { computed } from 'vue';
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import UiSelect from '../../components/UiSelect.vue';
import { useByHand } from '../../stores/by-hand/by-hand.ts';
import { useDatabase } from '../../stores/database.ts';
import { useRun } from '../../stores/run.ts';
import RunFieldset from '../settings/RunFieldset.vue';
import OperationList from './OperationList.vue';
import RegisterForm from './RegisterForm.vue';
import TransactionForm from './TransactionForm.vue';

const forms = [
  { value: 'transaction', label: 'Transaction', hint: 'commit several writes at once' },
  { value: 'get', label: 'Get', hint: 'read a key' },
  { value: 'put', label: 'Put', hint: 'write a key' },
  { value: 'cas', label: 'Swap', hint: 'write a key if it has the expected value' },
] as const;

const run = useRun();
const byHand = useByHand();
const database = useDatabase();

const choiceOf = (node: NodeId) => ({ value: String(node), label: nameOf(node) });
const offered = computed(() => forms.filter(({ value }) => value !== 'transaction' || run.program === null));
const servers = computed(() => [
  {
    value: 'leader',
    ...(run.program === null ? { label: 'the leader', hint: 'last known' } : { label: 'its server' }),
  },
  ...run.nodes.map(choiceOf),
]);
const isDown = computed(() => database.client !== null && run.world?.nodes.get(database.client)?.up !== true);
</script>

<template>
  <section class="console small-text" aria-label="Send a request">
    <slot />
    <div class="line">
      <UiSelect v-model="database.form" label="Kind of request" :choices="offered" />
      from
      <UiSelect
        :model-value="String(database.client)"
        label="Client"
        :choices="run.clients.map(choiceOf)"
        @update:model-value="database.client = Number($event)"
      />
      to
      <UiSelect
        :model-value="String(database.server)"
        label="Server to ask first"
        :choices="servers"
        @update:model-value="database.server = $event === 'leader' ? 'leader' : Number($event)"
      />
    </div>
    <RunFieldset move="request">
      <TransactionForm v-if="database.form === 'transaction'" :down="isDown" />
      <RegisterForm v-else :down="isDown" />
    </RunFieldset>
    <p v-if="isDown && database.client !== null" class="warn-text" role="status">
      {{ nameOf(database.client) }} has crashed. Restart it, or use another client.
    </p>
    <p v-else-if="byHand.active && run.locked === null" class="paused muted-text">
      By hand, a request is sent at once. Take steps to get its reply.
    </p>
    <p v-else-if="!run.playing && run.locked === null" class="paused muted-text">
      The run is paused: new requests wait until you press Play.
    </p>
    <OperationList mine />
  </section>
</template>

<style scoped>
.console :deep(.line) {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--space-1);
  margin-block: var(--space-1);
}

.console :deep(.trigger) {
  gap: 2px;
  padding-inline: 6px;
}

.console :deep(.field) {
  flex: 1 1 0;
  min-width: 0;
}
</style>
