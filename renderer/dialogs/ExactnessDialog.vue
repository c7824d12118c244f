<script setup lang="ts">
/** Explains exact replay, and shows how many events were verified or where the replay diverged. */
import { computed } from 'vue';
import { nameOf } from '#kit/protocol.ts';
import UiDialog from '../components/UiDialog.vue';
import { countText } from '#view/model/moment-text.ts';
import { useTimeline } from '../stores/timeline.ts';
import { useRun } from '../stores/run.ts';
import { differingParts } from './differing-parts.ts';

const emit = defineEmits<{ close: [] }>();
const timeline = useTimeline();
const run = useRun();

const texts = {
  exact: {
    title: 'This run is exact',
    description:
      'Synod replays everything from the seed and your commands alone, and compares every event byte by byte.',
  },
  twice: {
    title: 'This run is exact',
    description: 'Every node ran in two processes that got the same input. All their answers were the same.',
  },
  diverged: {
    title: 'This run is no longer exact',
    description:
      'Replayed from the seed and your commands alone, this run produces different events. From here on it cannot be replayed exactly.',
  },
  differs: {
    title: 'Your program was edited, or is not deterministic',
    description:
      'Two processes of one node got the same input and answered differently. After an edit, rerun the program (F6). Otherwise look for the system’s clock, unseeded randomness, or the order of a set or map.',
  },
  recorded: {
    title: 'This run is recorded',
    description:
      'Your program keeps its own time, so the same seed need not give the same run. Synod records all that it prints: the run saves, opens and scrubs without it.',
  },
};

const divergence = computed(() => timeline.exactness.divergence);
const difference = computed(() => (divergence.value === null ? timeline.exactness.difference : undefined));
const state = computed(() => {
  if (divergence.value !== null) return 'diverged';
  if (difference.value !== undefined) return 'differs';
  return run.isWallClock ? 'recorded' : run.program === null ? 'exact' : 'twice';
});
const seq = computed(() => (divergence.value ?? difference.value)?.seq);

function seekToDifference(): void {
  if (seq.value !== undefined) timeline.seek(seq.value);
  emit('close');
}
</script>

<template>
  <UiDialog v-bind="texts[state]" :width="seq === undefined ? '440px' : '680px'" @close="emit('close')">
    <p v-if="state === 'recorded'" class="checked">
      To pause, fork and fuzz a program, make it lock-step. <code class="mono">synod new</code> writes such a node.
    </p>
    <template v-else-if="difference !== undefined">
      <p>Input line {{ countText(difference.line) }} of {{ nameOf(difference.node) }}:</p>
      <p class="line mono selectable" tabindex="0">{{ difference.input }}</p>
      <div class="sides answers grid-gap-3">
        <section v-for="([before, own, after], i) in differingParts(difference.first, difference.second)" :key="i">
          <h3>{{ i === 0 ? 'First' : 'Second' }} answer</h3>
          <p class="line mono selectable" tabindex="0">{{ before }}<mark>{{ own }}</mark>{{ after }}</p>
        </section>
      </div>
    </template>
    <p v-else class="checked">{{ countText(timeline.exactness.checked) }} events compared; all are identical.</p>
    <template v-if="divergence !== null">
      <p class="first">The first event that differs is event {{ countText(divergence.seq + 1) }}:</p>
      <div class="sides grid-gap-3">
        <section>
          <h3>In this run</h3>
          <p class="selectable">{{ divergence.happened ?? 'Nothing: the run ended there.' }}</p>
        </section>
        <section>
          <h3>Replayed</h3>
          <p class="selectable">{{ divergence.replayed ?? 'Nothing: the replay ended there.' }}</p>
        </section>
      </div>
    </template>
    <template #buttons>
      <button v-if="seq !== undefined" type="button" class="button" @click="seekToDifference">
        Show the moment before
      </button>
      <button type="button" class="button primary" @click="emit('close')">Close</button>
    </template>
  </UiDialog>
</template>

<style scoped>
.checked {
  color: var(--text-2);
}

.first {
  margin-top: var(--space-4);
  font-weight: 500;
}

.sides {
  grid-template-columns: 1fr 1fr;
  margin-top: var(--space-2);
}

section {
  padding: var(--space-3) var(--space-4);
  border-radius: var(--radius-2);
  background: var(--danger-soft);
  overflow-wrap: anywhere;
}

section + section {
  background: var(--ok-soft);
}

h3 {
  margin-bottom: var(--space-1);
  color: var(--danger);
  font-size: var(--size-s);
  font-weight: 600;
}

section + section h3 {
  color: var(--ok);
}

.answers section {
  background: var(--surface-2);
}

.answers section h3 {
  color: var(--text-2);
}

.line {
  max-height: 200px;
  overflow-y: auto;
  font-size: var(--size-s);
  overflow-wrap: anywhere;
}

mark {
  background: var(--danger-soft);
  color: var(--danger);
  font-weight: 600;
}
</style>
