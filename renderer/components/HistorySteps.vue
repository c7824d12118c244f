<script setup lang="ts">
/** The history that leads to a given state. Each step begins with a label, such as its rank, and a colon. */
defineProps<{ steps: readonly string[] }>();
</script>

<template>
  <ol class="history-steps selectable" aria-label="History">
    <li v-for="step in steps" :key="step">
      <b>{{ step.slice(0, step.indexOf(':')) }}</b>{{ step.slice(step.indexOf(':')) }}
    </li>
  </ol>
</template>

<style scoped>
li {
  margin-top: var(--space-1);
}

b {
  font-weight: 600;
}
</style>
