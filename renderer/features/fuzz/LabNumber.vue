<script setup lang="ts">
import { computed, useId } from 'vue';
import UiTip from '#renderer/components/UiTip.vue';
import { countText } from '#view/model/moment-text.ts';
import type { IntegerInput } from './lab-form.ts';

const props = defineProps<{
  label: string;
  meaning: string;
  field: IntegerInput;
  /** An extra validation error, shown if the number is in range. */
  complaint?: string | undefined;
}>();
const id = useId();
const text = computed({ get: () => props.field.text.value, set: (next) => (props.field.text.value = next) });
const errorText = computed(() => {
  const { min, max } = props.field.range;
  if (props.field.value.value === null) return `A whole number from ${countText(min)} to ${countText(max)}.`;
  return props.complaint ?? '';
});
</script>

<template>
  <div class="number">
    <UiTip :text="meaning" side="right"><label class="muted-text" :for="id">{{ label }}</label></UiTip>
    <input
      :id="id"
      v-model="text"
      class="field"
      inputmode="numeric"
      autocomplete="off"
      spellcheck="false"
      :aria-invalid="errorText !== ''"
      :aria-describedby="errorText === '' ? undefined : `${id}-wrong`"
    />
    <p v-if="errorText !== ''" :id="`${id}-wrong`" class="wrong" role="status">{{ errorText }}</p>
  </div>
</template>

<style scoped>
.number {
  display: grid;
  grid-template-columns: minmax(0, 1fr) 96px;
  gap: 2px var(--space-2);
  align-items: center;
}

.field {
  text-align: right;
}

.wrong {
  grid-column: 1 / -1;
  color: var(--danger);
  font-size: var(--size-s);
  text-align: right;
}
</style>
