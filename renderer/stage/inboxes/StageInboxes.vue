<script setup lang="ts">
/** Each node's waiting messages, in the water beside it. */
import { computed, onUnmounted, watchEffect } from 'vue';
import { placeInboxes } from '#view/stage/layout/inbox-places.ts';
import type { StageLayout } from '#view/stage/layout/layout.ts';
import { useByHand } from '../../stores/by-hand.ts';
import NodeInbox from './NodeInbox.vue';

const props = defineProps<{ layout: StageLayout }>();

const byHand = useByHand();
const places = computed(() => {
  const rows = byHand.inboxes.map(
    ({ node, messages, gossip, timers }) =>
      [node, 1 + messages.length + (byHand.unfolded.has(node) ? gossip.length + timers.length : 0)] as const,
  );
  return placeInboxes(props.layout, new Map(rows));
});

watchEffect(() => (byHand.areInboxesOnStage = places.value !== null));
onUnmounted(() => (byHand.areInboxesOnStage = false));
</script>

<template>
  <svg class="ties" aria-hidden="true">
    <line
      v-for="{ node, tie } in places"
      :key="node"
      :x1="tie[0].x"
      :y1="tie[0].y"
      :x2="tie[1].x"
      :y2="tie[1].y"
      :stroke="`var(--node-${node})`"
    />
  </svg>
  <NodeInbox
    v-for="{ node, left, top, width, height } in places"
    :key="node"
    class="placed"
    data-no-drag
    :inbox="byHand.inboxes.find((one) => one.node === node)!"
    :style="{ left: `${left}px`, top: `${top}px`, width: `${width}px`, height: `${height}px` }"
  />
</template>

<style scoped>
.ties {
  position: absolute;
  inset: 0;
  width: 100%;
  height: 100%;
  opacity: 0.35;
  stroke-dasharray: 2 3;
  pointer-events: none;
}

.placed {
  position: absolute;
  z-index: 1;
}
</style>
