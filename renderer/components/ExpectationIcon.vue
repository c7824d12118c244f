<script setup lang="ts">
import { CircleCheck, CircleDashed, CircleQuestionMark, CircleX } from '@lucide/vue';

const ICONS = { met: CircleCheck, broken: CircleX, open: CircleDashed, 'not-evaluated': CircleQuestionMark };

defineProps<{ state: keyof typeof ICONS }>();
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

[data-state='broken'] {
  color: var(--danger);
}
</style>
