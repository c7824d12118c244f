<script setup lang="ts">
import type { TaskProgress } from '#cluster/replay/timeline.ts';

defineProps<{ task: TaskProgress }>();
defineEmits<{ cancel: [] }>();
</script>

<template>
  <div class="task flex-row gap-3" role="status">
    <p class="title truncate">{{ task.title }}</p>
    <span class="muted-text" aria-hidden="true">{{ Math.floor(task.done * 100) }} %</span>
    <button type="button" class="button" @click="$emit('cancel')">Cancel</button>
    <div
      class="track"
      role="progressbar"
      :aria-label="task.title"
      aria-valuemin="0"
      aria-valuemax="100"
      :aria-valuenow="Math.floor(task.done * 100)"
    >
      <div class="done" :style="{ transform: `scaleX(${task.done})` }" />
    </div>
  </div>
</template>

<style scoped>
.task {
  position: relative;
  padding: 10px 10px 12px 14px;
  border-top: 1px solid var(--line-strong);
}

.title {
  flex: 1;
  font-weight: 500;
}

.track {
  position: absolute;
  inset: auto 0 0;
  height: 3px;
  background: var(--sunken);
}

.done {
  height: 100%;
  background: var(--accent);
  transform-origin: left;
}
</style>
