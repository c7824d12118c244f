<script setup lang="ts">
/** Returns a list that has stopped following the run to its end. */
import { ArrowDown } from '@lucide/vue';

defineProps<{ unseen: number }>();
</script>

<template>
  <button type="button" class="pill">
    <ArrowDown class="icon" aria-hidden="true" />Latest<span v-if="unseen > 0"
      >· {{ unseen > 999 ? '999+' : unseen }} new</span
    >
  </button>
</template>

<style scoped>
.pill {
  position: absolute;
  right: var(--space-5);
  bottom: var(--space-3);
  display: inline-flex;
  align-items: center;
  gap: 6px;
  height: 28px;
  padding: 0 12px;
  border: 0;
  border-radius: 14px;
  background: var(--accent);
  box-shadow: var(--shadow-2);
  color: var(--on-accent);
  font-size: var(--size-s);
  font-weight: 500;
}
</style>
