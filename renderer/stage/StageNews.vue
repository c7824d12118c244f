<script setup lang="ts">
/** Tells screen readers what is decided, parted and crashed, without a flood. */
import { onUnmounted, ref, watch } from 'vue';
import { useRun } from '../stores/run.ts';
import { Announcer } from './announcements.ts';

/** Shortest time between two announcements, ms. */
const PAUSE_MS = 1500;

const run = useRun();
const text = ref('');
let announcer = new Announcer();
let timer: ReturnType<typeof setTimeout> | undefined;

function tell(): void {
  timer = undefined;
  const news = run.world === null ? [] : announcer.news(run.world, run.protocol.slotName);
  if (news.length > 0) text.value = news.join(' ');
}

// Looked at once per pause and not once per frame: what happens in between is told together.
watch(
  () => run.world?.seq,
  () => (timer ??= setTimeout(tell, PAUSE_MS)),
);
watch(
  () => run.frameRun,
  () => {
    announcer = new Announcer();
    text.value = '';
    // What is there with the first frame is no news.
    if (run.world !== null) announcer.news(run.world, run.protocol.slotName);
  },
  { immediate: true },
);
onUnmounted(() => clearTimeout(timer));
</script>

<template>
  <div class="sr-only" role="status" aria-live="polite">{{ text }}</div>
</template>
