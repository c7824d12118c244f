<script setup lang="ts">
import { useTemplateRef } from 'vue';
import { useUi } from '../../stores/ui.ts';
import LegendCard from './LegendCard.vue';

const ui = useUi();
const toggle = useTemplateRef<HTMLElement>('toggle');

function close(event: KeyboardEvent): void {
  if (!ui.legendOpen) return;
  event.stopPropagation();
  ui.legendOpen = false;
  toggle.value?.focus();
}
</script>

<template>
  <div class="legend" @keydown.escape="close">
    <button
      ref="toggle"
      type="button"
      class="button ghost word"
      :aria-expanded="ui.legendOpen"
      @click="ui.legendOpen = !ui.legendOpen"
    >
      Legend
    </button>
    <LegendCard v-if="ui.legendOpen" />
  </div>
</template>

<style scoped>
.legend {
  position: relative;
  flex: none;
}
</style>
