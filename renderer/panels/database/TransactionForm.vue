<script setup lang="ts">
import { X } from '@lucide/vue';
import { ToggleGroupItem, ToggleGroupRoot } from 'reka-ui';
import { computed, onMounted, ref, watch } from 'vue';
import { KEY_LENGTH_MAX, VALUE_LENGTH_MAX } from '#service/operation.ts';
import IconButton from '../../components/IconButton.vue';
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

function choose(next: unknown): void {
  if (typeof next === 'string' && next !== '') database.transaction = Number(next);
}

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

function tip({ transaction, writes, underWay, ending }: OpenTransaction): string {
  const noted = `${writes} ${writes === 1 ? 'write' : 'writes'}${underWay > 0 ? `, ${underWay} pending` : ''}`;
  return `Transaction #${transaction}: ${noted}${ending === null ? '' : `; ${ending} pending`}.`;
}

function takeFocus(): void {
  if (database.wantsFocus) begin.value?.focus();
  database.wantsFocus = false;
}

watch(() => database.wantsFocus, takeFocus, { flush: 'post' });
onMounted(takeFocus);
</script>

<template>
  <div class="transactions">
    <div class="line flex-row">
      <ToggleGroupRoot
        v-if="open.length > 0"
        class="chips"
        type="single"
        aria-label="Open transactions"
        :model-value="String(current?.transaction)"
        @update:model-value="choose"
      >
        <UiTip v-for="one in open" :key="one.transaction" :text="tip(one)">
          <ToggleGroupItem
            class="chip"
            :class="{ ending: one.ending !== null }"
            :value="String(one.transaction)"
            :data-state="one === current ? 'on' : 'off'"
            :aria-label="tip(one)"
          >
            #{{ one.transaction }}<span class="writes small-print">{{ one.writes }}</span>
          </ToggleGroupItem>
        </UiTip>
      </ToggleGroupRoot>
      <p v-if="beginning > 0" class="none truncate" role="status">Waiting for its ID…</p>
      <p v-else-if="open.length === 0" class="none truncate" title="No open transaction">No open transaction</p>
      <UiTip text="Makes all writes of the transaction visible at once.">
        <button
          type="button"
          class="button"
          :class="{ primary: open.length > 0 }"
          :aria-disabled="!canEnd"
          @click="end('commit')"
        >
          Commit
        </button>
      </UiTip>
      <IconButton
        :icon="X"
        label="Abort"
        tip="Abort: discards all writes of the transaction."
        look="plain"
        :aria-disabled="!canEnd"
        @click="end('abort')"
      />
      <button
        ref="begin"
        type="button"
        class="button"
        :class="{ primary: open.length === 0 }"
        :aria-disabled="down"
        @click="beginOne"
      >
        Begin
      </button>
    </div>
    <form class="line flex-row" @submit.prevent="write">
      <input
        v-model="key"
        class="field mono key"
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
    </form>
  </div>
</template>

<style scoped>
.transactions {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 6px;
}

.line {
  gap: 6px;
  min-height: 28px;
  color: var(--text-2);
}

.chips {
  display: flex;
  flex: 1;
  gap: 4px;
  min-width: 0;
  overflow-x: auto;
  scrollbar-width: none;
}

.chip {
  display: inline-flex;
  flex: none;
  align-items: center;
  gap: 5px;
  height: 24px;
  padding: 0 4px 0 8px;
  border: 1px solid var(--line-strong);
  border-radius: 12px;
  background: transparent;
  color: var(--text);
  font-size: var(--size-s);
  font-weight: 600;
}

.chip[data-state='on'] {
  border-color: var(--accent);
  background: var(--accent-soft);
  color: var(--accent-text);
}

.chip.ending {
  border-style: dashed;
}

.writes {
  min-width: 16px;
  padding: 0 4px;
  border-radius: 8px;
  background: var(--surface);
  font-weight: 500;
  line-height: 16px;
  text-align: center;
}

.none {
  flex: 1;
  font-size: var(--size-s);
}

.field {
  flex: 1 1 0;
  min-width: 0;
}

.key {
  flex: 0 1 72px;
}

:deep(.button) {
  flex: none;
}
</style>
