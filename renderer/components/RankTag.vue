<script setup lang="ts">
/** A term, epoch or round number such as `3.1`, in the colour of the node that issued it, with a tooltip. */
import type { ShownRank } from '#protocols/kit/face/face.ts';

defineProps<{
  rank: ShownRank | null;
  /** Whether the tag is inside a button or tooltip, where it must not be a tab stop. */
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
