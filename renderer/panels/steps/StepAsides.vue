<script setup lang="ts">
/** What stands between two steps of the list: comments, and commands that are not steps. */
import type { StepsText } from '#session/contract/steps.ts';

defineProps<{ asides: StepsText['asides'] }>();
</script>

<template>
  <p v-for="({ text, isComment }, i) in asides" :key="i" class="aside" :class="{ comment: isComment }">{{ text }}</p>
</template>

<style scoped>
.aside {
  padding: 3px var(--space-1) 3px calc(18px + var(--space-1) + var(--space-2));
  overflow-wrap: anywhere;
}

.comment {
  color: var(--text-2);
  font-size: var(--size-m);
  font-style: italic;
}
</style>
