<script setup lang="ts">
defineProps<{ title: string }>();
</script>

<template>
  <section :aria-label="title">
    <header class="flex-row space-between">
      <h2 class="semibold">{{ title }}</h2>
      <slot name="aside" />
    </header>
    <slot />
  </section>
</template>

<style scoped>
section {
  padding: var(--space-3) var(--space-4) var(--space-4);
  border-bottom: 1px solid var(--line);
}

section:last-child {
  border-bottom: 0;
}

header {
  min-height: 28px;
  margin-bottom: var(--space-1);
}
</style>
