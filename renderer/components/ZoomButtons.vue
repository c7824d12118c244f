<script setup lang="ts">
import { ArrowRightToLine, Maximize2, Minus, Plus } from '@lucide/vue';
import type { Ref } from 'vue';
import IconButton from './IconButton.vue';

defineProps<{
  viewport: { readonly following: Ref<boolean>; zoom(factor: number): void; fit(): void; follow(): void };
}>();

const FACTOR = 1.6;
</script>

<template>
  <div class="zoom" role="group" aria-label="Visible range">
    <IconButton :icon="Minus" label="Zoom out" side="top" @click="viewport.zoom(1 / FACTOR)" />
    <IconButton :icon="Plus" label="Zoom in" side="top" @click="viewport.zoom(FACTOR)" />
    <IconButton :icon="Maximize2" label="Show all" side="top" @click="viewport.fit()" />
    <IconButton
      :icon="ArrowRightToLine"
      label="Follow the latest"
      side="top"
      :aria-pressed="viewport.following.value"
      @click="viewport.follow()"
    />
  </div>
</template>

<style scoped>
.zoom {
  display: flex;
  flex: none;
}
</style>
