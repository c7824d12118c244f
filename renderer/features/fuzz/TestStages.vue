<script setup lang="ts">
import { CircleCheck, CircleDashed, CircleHelp, CircleSlash, CircleX, Hourglass } from '@lucide/vue';
import type { TestReport } from '#features/fuzz/test/report.ts';
import { capital } from '#util/format.ts';

defineProps<{ report: TestReport }>();

const icons = {
  waiting: CircleDashed,
  running: Hourglass,
  passed: CircleCheck,
  failed: CircleX,
  undecided: CircleHelp,
  skipped: CircleSlash,
  'not run': CircleDashed,
};
</script>

<template>
  <ol aria-label="Stages">
    <li v-for="{ name, state, text } in report.stages" :key="name" :data-state="state">
      <component :is="icons[state]" class="icon" aria-hidden="true" />
      <span>{{ capital(name) }}</span>
      <span class="state selectable">{{ capital(state) }}{{ text && `: ${text}` }}</span>
    </li>
  </ol>
</template>

<style scoped>
li {
  display: grid;
  grid-template-columns: auto 150px minmax(0, 1fr);
  gap: var(--space-2);
  align-items: center;
  min-height: 22px;
}

.icon,
.state {
  color: var(--text-2);
  font-size: var(--size-s);
}

[data-state='passed'] .icon {
  color: var(--ok);
}

[data-state='failed'] :is(.icon, .state) {
  color: var(--danger);
}
</style>
