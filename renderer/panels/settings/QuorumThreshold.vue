<script setup lang="ts">
import { computed } from 'vue';
import type { Phase } from '#protocols/kit/votes/quorum.ts';
import UiSlider from '../../components/UiSlider.vue';

const props = defineProps<{ phase: Phase; max: number; locked: boolean; unit: string }>();
const value = defineModel<number>({ required: true });
const text = computed(() => `${value.value} of ${props.max} ${props.unit}`);
</script>

<template>
  <div class="threshold grid-gap-2">
    <span class="muted-text">Phase {{ phase }}</span>
    <UiSlider
      v-model="value"
      :label="`Quorum of phase ${phase}`"
      :min="1"
      :max="max"
      :step="1"
      :text="text"
      :disabled="locked || max === 1"
    />
    <output>{{ value }}<i class="small-print"> of {{ max }}</i></output>
  </div>
</template>

<style scoped>
.threshold {
  grid-template-columns: 52px 1fr 52px;
  align-items: center;
  height: 26px;
}

output {
  font-weight: 600;
  text-align: right;
}

i {
  font-style: normal;
  font-weight: 400;
}
</style>
