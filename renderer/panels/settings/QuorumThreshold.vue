<script setup lang="ts">
import { computed } from 'vue';
import type { Phase } from '#kit/votes/quorum.ts';
import UiSlider from '../../components/UiSlider.vue';

const props = defineProps<{ phase: Phase; max: number; locked: boolean; unit: string }>();
const value = defineModel<number>({ required: true });
const text = computed(() => `${value.value} of ${props.max} ${props.unit}`);
</script>

<template>
  <div class="threshold">
    <span class="label">Phase {{ phase }}</span>
    <UiSlider
      v-model="value"
      :label="`Quorum of phase ${phase}`"
      :min="1"
      :max="max"
      :step="1"
      :text="text"
      :disabled="locked || max === 1"
    />
    <output>{{ value }}<i> of {{ max }}</i></output>
  </div>
</template>

<style scoped>
.threshold {
  display: grid;
  grid-template-columns: 52px 1fr 52px;
  align-items: center;
  gap: var(--space-2);
  height: 26px;
}

.label {
  color: var(--text-2);
}

output {
  font-weight: 600;
  text-align: right;
}

i {
  color: var(--text-2);
  font-size: var(--size-s);
  font-style: normal;
  font-weight: 400;
}
</style>
