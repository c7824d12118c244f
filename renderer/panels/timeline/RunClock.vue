<script setup lang="ts">
/** Virtual time. By itself, so that nothing else is drawn again with it. */
import { computed, shallowRef, watch } from 'vue';
import { clockText } from '../../../src/contract/index.ts';
import { useRun } from '../../stores/run.ts';
import { inStep } from '../../throttle.ts';

/** Digits that change more often than this, wall ms, cannot be read. */
const EVERY_MS = 300;

const run = useRun();
const running = shallowRef(run.frameNow);
/** While time is stopped it is exact. */
const shown = computed(() => (run.playing && run.past === null ? running.value : run.frameNow));
// Another run begins at once.
const lookSoon = inStep<number>(
  (now) => (now < running.value ? 0 : run.pace(EVERY_MS, EVERY_MS)),
  (now) => (running.value = now),
);
watch(() => run.frameNow, lookSoon);
</script>

<template>
  <span
    class="clock mono"
    :class="{ past: run.past !== null }"
    role="timer"
    aria-label="Virtual time"
    aria-live="off"
    >{{ clockText(shown) }}</span
  >
</template>

<style scoped>
.clock {
  /* Its digits are laid out by themselves. */
  contain: strict;
  width: 104px;
  height: 22px;
  line-height: 22px;
  font-size: var(--size-l);
  font-weight: 500;
  text-align: center;
}

.past {
  color: var(--past-text);
}
</style>
