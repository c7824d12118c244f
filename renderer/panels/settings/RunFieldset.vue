<script setup lang="ts">
/** Settings that `move` changes. They are disabled while the run is locked, and plain values if a challenge forbids it. */
import type { ChallengeMove } from '#cluster/commands/moves.ts';
import { useRun } from '../../stores/run.ts';

const { move = 'configure' } = defineProps<{ move?: ChallengeMove }>();

const run = useRun();
</script>

<template>
  <fieldset
    :class="{ forbidden: !run.allows(move) }"
    :disabled="run.locked !== null || !run.allows(move)"
    :title="run.locked ?? undefined"
  >
    <slot />
  </fieldset>
</template>

<style scoped>
fieldset {
  min-width: 0;
  margin: 0;
  padding: 0;
  border: 0;
}

fieldset:disabled:not(.forbidden) :deep(:is(.segment, .field, .unit, .switch, .slider, .proposer)) {
  opacity: 0.55;
  pointer-events: none;
}

fieldset:disabled {
  cursor: not-allowed;
}

.forbidden :deep(:is(.slider, .segment[data-state='off'], .stepper svg, .add, .remove)) {
  display: none;
}

fieldset.forbidden :deep(:is(.segments, .segment, .field)) {
  justify-content: flex-end;
  border-color: transparent;
  background: none;
  box-shadow: none;
  color: var(--text);
}

.forbidden :deep(:is(.switch, .proposer)) {
  opacity: 0.55;
}
</style>
