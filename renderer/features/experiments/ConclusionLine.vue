<script setup lang="ts">
/** The verdict on a comparison or a sweep, in the words of the command line. */
import type { Conclusion } from '#scenario/judge/verdict.ts';

defineProps<{ conclusion: Conclusion }>();
</script>

<template>
  <p class="conclusion small-print selectable" :class="conclusion.state">{{ conclusion.text }}</p>
</template>

<style scoped>
.conclusion.failed {
  color: var(--danger);
  font-weight: 600;
}

.conclusion.incomplete {
  color: var(--warn);
}
</style>
