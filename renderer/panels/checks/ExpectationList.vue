<script setup lang="ts">
import type { ExpectationState } from '#cluster/replay/timeline.ts';
import ExpectationIcon from '../../components/ExpectationIcon.vue';
import ExpectationWarning from '../../components/ExpectationWarning.vue';
import { useTimeline } from '../../stores/time/timeline.ts';

const timeline = useTimeline();

const reasonOf = ({ why, restsOn }: ExpectationState): string =>
  restsOn === undefined ? why || 'not decided yet' : `${why} (${restsOn})`;
</script>

<template>
  <ul>
    <li v-for="expectation in timeline.expectations" :key="expectation.text" :class="expectation.state">
      <ExpectationIcon :of="expectation" />
      <div class="wrap-anywhere">
        <p><span class="sr-only">{{ expectation.state.replace('-', ' ') }}: </span>{{ expectation.text }}</p>
        <p v-if="expectation.state !== 'not-evaluated'" class="why">{{ reasonOf(expectation) }}</p>
        <ExpectationWarning :of="expectation" />
      </div>
    </li>
  </ul>
</template>

<style scoped>
li {
  display: flex;
  gap: var(--space-2);
  padding: var(--space-2) 0;
}

li + li {
  border-top: 1px solid var(--line);
}

.why {
  color: var(--text-2);
  font-size: var(--size-s);
}
</style>
