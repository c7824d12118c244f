<script setup lang="ts">
import UiSlider from '../components/UiSlider.vue';
import DialogLine from './DialogLine.vue';

defineProps<{ label: string; min: number; max: number }>();
const count = defineModel<number>({ required: true });
</script>

<template>
  <DialogLine :label="label">
    <div class="count grid-gap-2">
      <UiSlider
        v-model="count"
        :label="label"
        :min="min"
        :max="max"
        :step="1"
        :text="`${count} ${label.toLowerCase()}`"
      />
      <output>{{ count }}</output>
    </div>
  </DialogLine>
</template>

<style scoped>
.count {
  grid-template-columns: 1fr 28px;
  align-items: center;
}

output {
  font-weight: 600;
  text-align: right;
}
</style>
