<script setup lang="ts">
import type { ExpectationState } from '#cluster/replay/timeline.ts';

defineProps<{ of: ExpectationState }>();
</script>

<template>
  <small v-if="of.warning !== undefined" class="warn-text">This {{ of.warning }}</small>
  <small v-else-if="of.state === 'not-evaluated'" class="warn-text">This was not judged: {{ of.why }}</small>
</template>

<style scoped>
small {
  display: block;
  font-size: var(--size-s);
}
</style>
