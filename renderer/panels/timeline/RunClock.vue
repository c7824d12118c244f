<script setup lang="ts">
/** The virtual clock. It is a separate component, so that its updates re-render nothing else. */
import { computed, shallowRef, watch } from 'vue';
import { clockText } from '#util/format.ts';
import { useByHand } from '../../stores/by-hand.ts';
import { useRun } from '../../stores/run.ts';
import { throttledTogether } from '../../lib/throttle.ts';

/** Digits that change faster than this (wall ms) are unreadable. */
const EVERY_MS = 300;

const run = useRun();
const byHand = useByHand();
const running = shallowRef(run.frameNow);
/** The exact time while paused, and a throttled one while playing. */
const shown = computed(() => (run.playing && run.past === null ? running.value : run.frameNow));
// If time goes backwards, another run has started, so update immediately.
const updateThrottled = throttledTogether<number>(
  (now) => (now < running.value ? 0 : run.updateInterval(EVERY_MS, EVERY_MS)),
  (now) => (running.value = now),
);
watch(() => run.frameNow, updateThrottled);
</script>

<template>
  <span
    class="clock mono"
    :class="{ past: run.past !== null }"
    role="timer"
    :aria-label="byHand.active ? 'Steps taken' : 'Virtual time'"
    aria-live="off"
    >{{ byHand.active ? `step ${byHand.count}` : clockText(shown) }}</span
  >
</template>
