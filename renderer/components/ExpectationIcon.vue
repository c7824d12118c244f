<script setup lang="ts">
import { CircleCheck, CircleDashed, CircleQuestionMark, CircleX, TriangleAlert } from '@lucide/vue';
import { computed } from 'vue';
import type { ExpectationState } from '#cluster/replay/timeline.ts';

const ICONS = {
  met: CircleCheck,
  warned: TriangleAlert,
  broken: CircleX,
  open: CircleDashed,
  'not-evaluated': CircleQuestionMark,
};

const { of } = defineProps<{ of: ExpectationState }>();
const state = computed(() => (of.state === 'met' && of.warning !== undefined ? 'warned' : of.state));
</script>

<template>
  <component :is="ICONS[state]" class="icon" :data-state="state" aria-hidden="true" />
</template>

<style scoped>
.icon {
  margin-top: 2px;
  color: var(--text-3);
}

[data-state='met'] {
  color: var(--ok);
}

[data-state='warned'],
[data-state='not-evaluated'] {
  color: var(--warn);
}

[data-state='broken'] {
  color: var(--danger);
}
</style>
