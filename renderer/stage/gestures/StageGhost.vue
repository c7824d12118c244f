<script setup lang="ts">
/** The spare server while it is dragged from the dock. The animation loop positions it. */
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import { initialsOf } from '#protocols/kit/face/initials.ts';

defineProps<{ node: NodeId }>();
</script>

<template>
  <div class="ghost" aria-hidden="true">
    {{ initialsOf(node) ?? nameOf(node) }}
  </div>
</template>

<style scoped>
.ghost {
  position: absolute;
  z-index: 2;
  top: 0;
  left: 0;
  display: grid;
  place-items: center;
  width: calc(2 * var(--r));
  height: calc(2 * var(--r));
  margin: calc(-1 * var(--r)) 0 0 calc(-1 * var(--r));
  border: 2px dashed var(--text-2);
  border-radius: 50%;
  background: var(--island);
  box-shadow: var(--shadow-3);
  color: var(--text-2);
  font-size: clamp(12px, calc(var(--r) * 0.46), 18px);
  font-weight: 650;
  letter-spacing: -0.02em;
  pointer-events: none;
}
</style>
