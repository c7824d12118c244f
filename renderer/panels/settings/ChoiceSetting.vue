<script setup lang="ts">
/** One of a few words: what it is about, and the words side by side. */
import { ToggleGroupItem, ToggleGroupRoot } from 'reka-ui';
import UiTip from '../../components/UiTip.vue';

defineProps<{
  label: string;
  meaning: string;
  choices: readonly { readonly value: string; readonly label: string; readonly meaning?: string }[];
}>();
const value = defineModel<string>({ required: true });

function choose(next: unknown): void {
  // Pressing the word that is chosen would take it away.
  if (typeof next === 'string' && next !== '') value.value = next;
}
</script>

<template>
  <UiTip :text="meaning" side="right">
    <h3>{{ label }}</h3>
  </UiTip>
  <ToggleGroupRoot class="segments" type="single" :aria-label="label" :model-value="value" @update:model-value="choose">
    <UiTip v-for="choice in choices" :key="choice.value" :text="choice.meaning ?? choice.label">
      <ToggleGroupItem class="segment" :value="choice.value" :data-state="value === choice.value ? 'on' : 'off'">{{
        choice.label
      }}</ToggleGroupItem>
    </UiTip>
  </ToggleGroupRoot>
</template>

<style scoped>
h3 {
  display: flex;
  align-items: center;
  height: 26px;
  color: var(--text-2);
}
</style>
