<script setup lang="ts">
/**
 * A node's marker: a disc with a server's number or initials, a square for a client. `hollow` draws only the outline, for example
 * for a node that is down or outside a quorum. `unnamed` is for a node of a run that has yet to start.
 */
import { isClient, nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import { initialsOf } from '#protocols/kit/face/initials.ts';

defineProps<{ node: NodeId; hollow?: boolean; small?: boolean; unnamed?: boolean }>();
</script>

<template>
  <span class="dot" :class="{ hollow, small, client: isClient(node) }">{{
    isClient(node) ? nameOf(node) : (!unnamed && initialsOf(node)) || node
  }}</span>
</template>

<style scoped>
.dot {
  display: inline-flex;
  flex: none;
  align-items: center;
  justify-content: center;
  min-width: 18px;
  height: 18px;
  border: 1.5px solid var(--text-2);
  border-radius: 9px;
  background: var(--text-2);
  color: var(--on-node);
  font-size: var(--size-s);
  font-weight: 650;
  line-height: 1;
}

.small {
  min-width: 16px;
  height: 16px;
}

.client {
  border-radius: 5px;
}

.hollow {
  border-color: var(--line-strong);
  border-style: dashed;
  background: transparent;
  color: var(--text-3);
}
</style>
