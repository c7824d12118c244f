<script setup lang="ts">
/** The history that leads to a given state. */
defineProps<{ steps: readonly string[] }>();
</script>

<template>
  <ol class="history-steps selectable" aria-label="History">
    <li v-for="step in steps" :key="step">{{ step }}</li>
  </ol>
</template>

<style scoped>
li {
  margin-top: var(--space-1);
}
</style>
