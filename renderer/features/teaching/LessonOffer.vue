<script setup lang="ts">
import { X } from '@lucide/vue';
import IconButton from '#renderer/components/IconButton.vue';
import { useLesson } from './lesson.ts';
import { useProgress } from './progress.ts';

const lesson = useLesson();
const progress = useProgress();
</script>

<template>
  <section v-if="progress.isNewcomer" class="offer flex-row" aria-label="First lesson">
    New here?
    <button type="button" class="button ghost word take" @click="lesson.open()">Take lesson 1</button>
    <IconButton :icon="X" label="No thanks" :tip="false" @click="progress.decline()" />
  </section>
</template>

<style scoped>
.offer {
  flex: none;
  padding: var(--space-1) var(--space-3) var(--space-1) var(--space-5);
  border-bottom: 1px solid var(--line);
  color: var(--text-2);
  font-size: var(--size-frame);
}

.offer .take {
  margin-right: auto;
  padding: 0 6px;
  color: var(--text);
  text-decoration: underline;
  text-underline-offset: 3px;
}
</style>
