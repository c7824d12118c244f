<script setup lang="ts">
import { computed, onMounted, ref, watch } from 'vue';
import { plural } from '#util/plural.ts';
import { KEY_LENGTH_MAX, VALUE_LENGTH_MAX } from '#protocols/log-service/operation.ts';
import UiSegments from '../../components/UiSegments.vue';
import UiTip from '../../components/UiTip.vue';
import { stableList } from '../../lib/stable.ts';
import { useDatabase } from '../../stores/database.ts';
import { useRun } from '../../stores/run.ts';
import { isWaiting, openTransactions, operationsOf, type OpenTransaction } from './operations.ts';

const { down } = defineProps<{ down: boolean }>();

const run = useRun();
const database = useDatabase();
const key = ref('x');
const value = ref('');
const begin = ref<HTMLButtonElement | null>(null);

const open = stableList<OpenTransaction>(
  () => (run.world === null || database.client === null ? [] : openTransactions(run.world, database.client)),
  (a, b) =>
    a.transaction === b.transaction && a.writes === b.writes && a.underWay === b.underWay && a.ending === b.ending,
);
const beginning = computed(() =>
  run.world === null
    ? 0
    : operationsOf(run.world).filter(
        (one) => one.mine && one.client === database.client && one.operation.type === 'begin' && isWaiting(one),
      ).length,
);
const current = computed(
  () => open.value.find(({ transaction }) => transaction === database.transaction) ?? open.value[0] ?? null,
);
const canEnd = computed(() => !down && current.value !== null && current.value.ending === null);
const canWrite = computed(() => canEnd.value && /^\S+$/u.test(key.value.trim()) && value.value !== '');

/** Begins a transaction and clears the selection, so that the new one becomes current when its ID arrives. */
async function beginOne(): Promise<void> {
  if (down) return;
  if ((await database.operate({ type: 'begin' })) !== null) database.transaction = null;
}

async function write(): Promise<void> {
  if (!canWrite.value || current.value === null) return;
  const { transaction } = current.value;
  await database.operate({ type: 'write', transaction, key: key.value.trim(), value: value.value });
}

function end(type: 'commit' | 'abort'): void {
  if (canEnd.value && current.value !== null) void database.operate({ type, transaction: current.value.transaction });
}

function choiceOf({ transaction, writes, underWay, ending }: OpenTransaction) {
  const pending = `${underWay > 0 ? `, ${underWay} pending` : ''}${ending === null ? '' : `; ${ending} pending`}`;
  return { value: String(transaction), label: `#${transaction}: ${plural(writes, 'write')}${pending}` };
}

function takeFocus(): void {
  if (database.wantsFocus) begin.value?.focus();
  database.wantsFocus = false;
}

watch(() => database.wantsFocus, takeFocus, { flush: 'post' });
onMounted(takeFocus);
</script>

<template>
  <div>
    <div class="line">
      <button
        ref="begin"
        type="button"
        class="button"
        :class="{ primary: current === null }"
        :aria-disabled="down"
        @click="beginOne"
      >
        Begin
      </button>
      <UiSegments
        v-if="current !== null"
        label="Open transactions"
        :model-value="String(current.transaction)"
        :choices="open.map(choiceOf)"
        @update:model-value="database.transaction = Number($event)"
      />
      <p v-if="beginning > 0" class="muted-text" role="status">Waiting for its ID…</p>
      <p v-else-if="current === null" class="muted-text">Get an ID, then write keys and commit.</p>
    </div>
    <form v-if="current !== null" class="line" @submit.prevent="write">
      <input
        v-model="key"
        class="field mono"
        aria-label="Key to write"
        placeholder="key"
        autocomplete="off"
        spellcheck="false"
        :maxlength="KEY_LENGTH_MAX"
        :aria-invalid="/\s/.test(key.trim())"
      />
      <span aria-hidden="true">=</span>
      <input
        v-model="value"
        class="field mono"
        aria-label="Value to write"
        placeholder="value"
        autocomplete="off"
        spellcheck="false"
        :maxlength="VALUE_LENGTH_MAX"
      />
      <UiTip text="Adds a write to the transaction. It becomes visible with the commit.">
        <button type="submit" class="button" :aria-disabled="!canWrite">Write</button>
      </UiTip>
      <UiTip text="Makes all writes of the transaction visible at once.">
        <button type="button" class="button primary" :aria-disabled="!canEnd" @click="end('commit')">Commit</button>
      </UiTip>
      <UiTip text="Discards all writes of the transaction.">
        <button type="button" class="button" :aria-disabled="!canEnd" @click="end('abort')">Abort</button>
      </UiTip>
    </form>
  </div>
</template>

<style scoped>
form :deep(.button) {
  padding-inline: 6px;
}
</style>
