<script setup lang="ts">
/** A rank, `3.1`, with a mark in the colour of the node whose it is; it says what it means. */
import type { ShownRank } from '../../src/contract/index.ts';

defineProps<{
  rank: ShownRank | null;
  /** It stands in a button or a tooltip, which speaks for it. */
  inside?: boolean;
}>();
</script>

<template>
  <span
    v-if="rank !== null"
    class="rank mono"
    :tabindex="inside ? undefined : 0"
    :data-explain="rank.meaning"
    :style="{ '--node': `var(--node-${rank.node})` }"
    >{{ rank.text }}</span
  >
  <span v-else class="none" aria-label="none">–</span>
</template>

<style scoped>
.rank {
  display: inline-flex;
  align-items: center;
  gap: 5px;
  font-weight: 500;
}

.rank::before {
  content: '';
  width: 3px;
  height: 11px;
  border-radius: 2px;
  background: var(--node);
}

.none {
  color: var(--text-3);
}
</style>
