<script setup lang="ts">
import ExpectationIcon from '../components/ExpectationIcon.vue';
import UiDialog from '../components/UiDialog.vue';
import { useTimeline } from '../stores/timeline.ts';

const timeline = useTimeline();
</script>

<template>
  <UiDialog title="Expectations of the scenario">
    <ul>
      <li v-for="expectation in timeline.expectations" :key="expectation.text" :class="expectation.state">
        <ExpectationIcon :state="expectation.state" />
        <div>
          <p><span class="sr-only">{{ expectation.state.replace('-', ' ') }}: </span>{{ expectation.text }}</p>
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

.why {
  color: var(--text-2);
  font-size: var(--size-s);
}
</style>
