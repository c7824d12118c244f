<script setup lang="ts">
/** The bottom bar of a presentation By hand. It shows the progress, and its controls only when they are wanted. */
import ActionButton from '../../components/ActionButton.vue';
import { useByHand } from '../../stores/by-hand/by-hand.ts';
import { useLecture } from '../../stores/by-hand/lecture.ts';
import { useRun } from '../../stores/run.ts';
import NextStep from '../steps/NextStep.vue';
import PlaybackControls from './PlaybackControls.vue';

/** A longer trace has a bar in place of a dot for each step. */
const DOTS_MAX = 30;

const run = useRun();
const byHand = useByHand();
const lecture = useLecture();
</script>

<template>
  <section class="bar" aria-label="Lecture" data-controls>
    <p>{{ lecture.isWalking ? 'Playing: Space pauses' : '← → step' }}</p>
    <div class="dots" aria-hidden="true">
      <progress v-if="lecture.total > DOTS_MAX" :value="byHand.count" :max="lecture.total" />
      <i v-for="step in lecture.total" v-else :key="step" :class="{ taken: step <= byHand.count }" />
    </div>
    <p class="hint">Controls appear under the pointer</p>
    <div class="controls" data-control>
      <PlaybackControls
        :playing="lecture.isWalking"
        :speed="run.speed"
        :more="['first-step', 'by-hand', 'slower', 'faster']"
        @speed="run.setPlayback({ speed: $event })"
      />
      <NextStep class="form" />
      <ActionButton name="present" look="ghost" side="top" word>Exit</ActionButton>
    </div>
  </section>
</template>

<style scoped>
.bar {
  position: relative;
  z-index: 3;
  display: grid;
  grid-template-columns: 1fr auto 1fr;
  align-items: center;
  height: 42px;
  padding: 0 28px;
  background: var(--surface);
  color: var(--text-2);
}

.hint {
  text-align: right;
}

.dots {
  display: flex;
  gap: 8px;
}

i,
progress {
  width: 8px;
  height: 8px;
  overflow: hidden;
  border-radius: 4px;
  background: var(--line-strong);
}

progress {
  width: 30vw;
}

progress::-webkit-progress-bar {
  background: none;
}

.taken,
progress::-webkit-progress-value {
  background: var(--text);
}

/* With many nodes the controls wrap, and grow over the table instead of resizing it. */
.controls {
  position: absolute;
  inset: auto 0 0;
  display: flex;
  gap: var(--space-4);
  align-items: center;
  min-height: 100%;
  padding: 2px var(--space-3);
  border-top: 1px solid var(--line);
  background: var(--surface);
}

.bar:not(:hover, :focus-within) .controls {
  max-height: 100%;
  overflow: hidden;
}

.controls .form {
  display: flex;
  flex: 1;
  flex-wrap: wrap;
  gap: 2px var(--space-4);
  justify-content: center;
  padding: 0;
  border: 0;
}

.controls .form :deep(.field) {
  flex: none;
  width: 96px;
}

/* A finger cannot hover, so its controls are always there. */
:is(.touched, .compact) .bar {
  display: block;
  height: auto;
  padding: 0;
}

:is(.touched, .compact) .bar > :not(.controls),
.compact .controls .form {
  display: none;
}

:is(.touched, .compact) .controls {
  position: static;
  justify-content: space-between;
}
</style>
