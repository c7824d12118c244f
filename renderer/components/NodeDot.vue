<script setup lang="ts">
/**
 * A node's marker: a numbered disc for a server, a square for a client. `hollow` draws only the outline, for example
 * for a node that is down or outside a quorum.
 */
import { isClient, nameOf, type NodeId } from '#kit/protocol.ts';

defineProps<{ node: NodeId; hollow?: boolean; small?: boolean }>();
</script>

<template>
  <span class="dot" :class="{ hollow, small, client: isClient(node) }" :style="{ '--node': `var(--node-${node})` }">{{
    isClient(node) ? nameOf(node) : node
  }}</span>
</template>

<style scoped>
.dot {
  display: inline-flex;
  flex: none;
  align-items: center;
  justify-content: center;
  width: 18px;
  height: 18px;
  border: 1.5px solid var(--node);
  border-radius: 50%;
  background: var(--node);
  color: var(--on-node);
  font-size: 10.5px;
  font-weight: 650;
  line-height: 1;
}

.small {
  width: 16px;
  height: 16px;
  font-size: 10px;
}

.client {
  border-radius: 5px;
  font-size: 9.5px;
}

.hollow {
  border-color: var(--line-strong);
  border-style: dashed;
  background: transparent;
  color: var(--text-3);
}
</style>
