<script setup lang="ts">
defineProps<{ label: string; for?: string }>();
</script>

<template>
  <div class="line">
    <component :is="$props.for === undefined ? 'span' : 'label'" class="about" :for="$props.for">{{ label }}</component>
    <slot />
  </div>
</template>

<style scoped>
.line {
  display: grid;
  grid-template-columns: var(--dialog-label) minmax(0, 1fr);
  align-items: center;
}

.about {
  color: var(--text-2);
}
</style>
