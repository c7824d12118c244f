<script setup lang="ts">
/** The virtual clock. It is a separate component, so that its updates re-render nothing else. */
import { computed, shallowRef, watch } from 'vue';
import { useByHand } from '../../stores/by-hand/by-hand.ts';
import { usePlaces } from '../../stores/time/places.ts';
import { useRun } from '../../stores/run.ts';
import { throttledTogether } from '../../lib/throttle.ts';

/** Digits that change faster than this (wall ms) are unreadable. */
const EVERY_MS = 300;

const run = useRun();
const byHand = useByHand();
const places = usePlaces();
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
    :data-us="shown"
    >{{ byHand.active ? `step ${byHand.count}` : places.moment(shown) }}</span
  >
</template>
