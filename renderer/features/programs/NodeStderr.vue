<script setup lang="ts">
import { computed } from 'vue';
import type { NodeInspection } from '#cluster/setup/run.ts';
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import { stderrOf } from './stderr.ts';
import StderrLines from './StderrLines.vue';

const { node, inspection } = defineProps<{ node: NodeId; inspection: NodeInspection | null }>();

const stderr = computed(() => stderrOf(node, inspection));
</script>

<template>
  <section class="stderr">
    <h3>Standard error</h3>
    <StderrLines :lines="stderr" :label="`Standard error of ${nameOf(node)}`" none="No output up to this moment." />
  </section>
</template>

<style scoped>
/* The details scroll as a whole. */
.stderr > .lines {
  height: auto;
  overflow: visible;
}

.stderr {
  border-top: 1px solid var(--line);
}

h3 {
  padding: var(--space-2) var(--space-4) 0;
  font-size: var(--size-s);
  font-weight: 600;
}
</style>
