<script setup lang="ts">
/** The history that leads to a given state. It is a trace, or each step begins with a label and a colon. */
defineProps<{ steps: readonly string[] }>();

const labelOf = (step: string): string => /^[^:"]+(?=:)/.exec(step)?.[0] ?? '';
</script>

<template>
  <ol class="history-steps selectable" aria-label="History">
    <li v-for="step in steps" :key="step">
      <b class="semibold">{{ labelOf(step) }}</b>{{ step.slice(labelOf(step).length) }}
    </li>
  </ol>
</template>

<style scoped>
li {
  margin-top: var(--space-1);
}
</style>
