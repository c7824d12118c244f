<script setup lang="ts">
import { CircleCheck, CircleDashed, CircleQuestionMark, CircleX } from '@lucide/vue';
import UiDialog from '../components/UiDialog.vue';
import { useTimeline } from '../stores/timeline.ts';

const timeline = useTimeline();
const looks = {
  met: { icon: CircleCheck, label: 'met' },
  broken: { icon: CircleX, label: 'broken' },
  open: { icon: CircleDashed, label: 'open' },
  'not-evaluated': { icon: CircleQuestionMark, label: 'not evaluated' },
} as const;
</script>

<template>
  <UiDialog title="Expectations of the scenario">
    <ul>
      <li v-for="expectation in timeline.expectations" :key="expectation.text" :class="expectation.state">
        <component :is="looks[expectation.state].icon" class="icon" aria-hidden="true" />
        <div>
          <p><span class="sr-only">{{ looks[expectation.state].label }}: </span>{{ expectation.text }}</p>
          <p class="why">{{ expectation.why === '' ? 'not decided yet' : expectation.why }}</p>
        </div>
      </li>
    </ul>
  </UiDialog>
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

li .icon {
  margin-top: 2px;
  color: var(--text-3);
}

.met .icon {
  color: var(--ok);
}

.broken .icon {
  color: var(--danger);
}

.why {
  color: var(--text-2);
  font-size: var(--size-s);
}
</style>
