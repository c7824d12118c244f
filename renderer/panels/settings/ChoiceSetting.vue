<script setup lang="ts">
import UiSegments from '../../components/UiSegments.vue';
import UiTip from '../../components/UiTip.vue';

defineProps<{
  label: string;
  meaning: string;
  choices: readonly { readonly value: string; readonly label: string; readonly meaning?: string }[];
}>();
const value = defineModel<string>({ required: true });
</script>

<template>
  <UiTip :text="meaning" side="right">
    <h3 class="flex-row">{{ label }}</h3>
  </UiTip>
  <UiSegments v-model="value" :label="label" :choices="choices" />
</template>

<style scoped>
h3 {
  height: 26px;
  color: var(--text-2);
}
</style>
