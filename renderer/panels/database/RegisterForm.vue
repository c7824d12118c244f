<script setup lang="ts">
import { TriangleAlert } from '@lucide/vue';
import { computed, onMounted, ref, watch } from 'vue';
import {
  KEY_LENGTH_MAX,
  readModes,
  VALUE_LENGTH_MAX,
  type Operation,
  type ReadMode,
} from '#protocols/log-service/operation.ts';
import UiSelect from '../../components/UiSelect.vue';
import { useDatabase } from '../../stores/database.ts';
import { useRun } from '../../stores/run.ts';
import { choiceOf } from '../settings/protocol-settings.ts';

const { down } = defineProps<{ down: boolean }>();

const run = useRun();
const database = useDatabase();
const key = ref('');
watch(
  () => run.program === null,
  (isText) => (key.value = isText ? 'x' : '1'),
  { immediate: true },
);
const value = ref('');
/** Empty means that the key is expected to have no value. */
const expected = ref('');
const field = ref<HTMLInputElement | null>(null);

const readsSetting = computed(() => {
  const settings = run.protocol.settings?.flatMap(({ fields }) => Object.entries(fields)) ?? [];
  const found = settings.find(([name]) => name === 'reads')?.[1];
  return found?.type === 'choice' ? found : null;
});
const configured = computed(() => (run.world?.config as { readonly reads?: ReadMode } | undefined)?.reads ?? 'log');
const modes = computed(() => [
  { value: 'config' as const, label: `as configured (${configured.value})` },
  ...readModes.map((mode) => ({
    value: mode,
    label: `by ${readTexts[mode]}`,
    ...(warningOf(mode) !== '' && {
      hint: mode === 'lease' && configured.value !== 'lease' ? 'none granted' : 'can be wrong',
    }),
  })),
]);
const mode = computed(() => (database.reads === 'config' ? configured.value : database.reads));
const button = computed(() => ({ get: 'Get', put: 'Put', cas: 'Swap', transaction: '' })[database.form]);
const isComplete = computed(
  () => !down && /^\S+$/u.test(key.value.trim()) && (database.form === 'get' || value.value !== ''),
);

const readTexts: Record<ReadMode, string> = {
  log: 'the log',
  quorum: 'a quorum',
  lease: 'lease',
  local: 'its own table',
};

function warningOf(of: ReadMode): string {
  if (of === 'lease' && configured.value !== 'lease')
    return 'The servers grant no leases now (see Reads in the settings), so a quorum is asked.';
  return (readsSetting.value && choiceOf(readsSetting.value, of)?.unsafe) ?? '';
}

function operation(): Operation {
  const name = key.value.trim();
  if (database.form === 'get') return { type: 'get', key: name };
  if (database.form === 'put') return { type: 'put', key: name, value: value.value };
  return { type: 'cas', key: name, expected: expected.value === '' ? null : expected.value, value: value.value };
}

function submit(): void {
  if (isComplete.value) void database.operate(operation());
}

function takeFocus(): void {
  if (database.wantsFocus) field.value?.select();
  database.wantsFocus = false;
}

watch(() => database.wantsFocus, takeFocus, { flush: 'post' });
onMounted(takeFocus);
</script>

<template>
  <form @submit.prevent="submit">
    <div class="line">
      <input
        ref="field"
        v-model="key"
        class="field mono"
        aria-label="Key"
        placeholder="key"
        autocomplete="off"
        spellcheck="false"
        :maxlength="KEY_LENGTH_MAX"
        :aria-invalid="/\s/.test(key.trim())"
      />
      <template v-if="database.form === 'cas'">
        <span aria-hidden="true">:</span>
        <input
          v-model="expected"
          class="field mono"
          aria-label="Expected value; empty for none"
          :placeholder="run.program === null ? 'nothing' : 'from'"
          autocomplete="off"
          spellcheck="false"
          :maxlength="VALUE_LENGTH_MAX"
        />
        <span aria-hidden="true">→</span>
      </template>
      <span v-else-if="database.form === 'put'" aria-hidden="true">=</span>
      <input
        v-if="database.form !== 'get'"
        v-model="value"
        class="field mono"
        aria-label="Value"
        placeholder="value"
        autocomplete="off"
        spellcheck="false"
        :maxlength="VALUE_LENGTH_MAX"
      />
      <UiSelect v-else-if="run.program === null" v-model="database.reads" label="Read mode" :choices="modes" />
      <button type="submit" class="button primary" :aria-disabled="!isComplete">{{ button }}</button>
    </div>
    <p v-if="database.form === 'get' && run.program === null && warningOf(mode) !== ''" class="warning">
      <TriangleAlert class="icon" aria-hidden="true" />{{ warningOf(mode) }}
    </p>
  </form>
</template>

<style scoped>
.warning {
  display: flex;
  gap: 6px;
  margin-top: 6px;
  color: var(--warn);
  font-size: var(--size-s);
}

.warning .icon {
  margin-top: 1px;
}
</style>
