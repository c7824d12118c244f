<script setup lang="ts">
import type { JobState } from '#features/experiments/window/contract.ts';

defineProps<{ state: JobState; done: number; total: number; text: string }>();
const emit = defineEmits<{ cancel: []; resume: [] }>();
</script>

<template>
  <div class="job flex-row flex-wrap">
    <span>{{ text }}</span>
    <template v-if="done < total">
      <progress :value="done" :max="total" aria-label="Progress" />
      <button type="button" class="button" @click="state.running ? emit('cancel') : emit('resume')">
        {{ state.running ? 'Cancel' : 'Resume' }}
      </button>
    </template>
    <span class="sr-only" role="status">{{ done === total ? 'Finished' : state.running ? 'Running' : 'Stopped' }}</span>
    <span v-if="state.error !== ''" class="error selectable danger-text" role="alert">Stopped: {{ state.error }}</span>
  </div>
</template>

<style scoped>
.job {
  position: relative;
  gap: var(--space-1) var(--space-3);
  justify-content: end;
  min-height: var(--control);
  margin-left: auto;
  color: var(--text-2);
  font-variant-numeric: tabular-nums;
}

progress {
  width: 100px;
  accent-color: var(--accent);
}
</style>
