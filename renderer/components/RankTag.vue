<script setup lang="ts">
/** A term, epoch or round number such as `3.1`, with a tooltip. */
import type { ShownRank } from '#protocols/kit/face/face.ts';

defineProps<{
  rank: ShownRank | null;
  /** Whether the tag is inside a button or tooltip, where it must not be a tab stop. */
  inside?: boolean;
}>();
</script>

<template>
  <span v-if="rank !== null" class="rank mono" :tabindex="inside ? undefined : 0" :data-explain="rank.meaning">{{
    rank.text
  }}</span>
  <span v-else class="none" aria-label="none">–</span>
</template>

<style scoped>
.rank {
  font-weight: 500;
}

.none {
  color: var(--text-3);
}
</style>
