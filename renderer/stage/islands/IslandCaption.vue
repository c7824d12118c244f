<script setup lang="ts">
/** The caption under an island: its number of voters, and whether they can decide. */
import { computed } from 'vue';
import { nodeList } from '#protocols/kit/face/listing.ts';
import { headCountText } from '#view/model/network/islands.ts';
import { captionOf } from '#view/stage/captions.ts';
import { openMenuOf } from '../gestures/subject.ts';
import type { IslandView } from '../scene.ts';

const props = defineProps<{ island: IslandView; fontSize: number }>();

const name = computed(() => {
  const { nodes, status } = props.island;
  return `Island of ${nodeList(nodes)}: ${[headCountText(status), status.verdict].filter(Boolean).join(', ')}`;
});

const caption = computed(() => captionOf(props.island.status, props.fontSize, props.island.captionWidth));

/** Opens the island's context menu on Enter or Space. Pointer clicks are ignored. */
function openMenu(event: MouseEvent): void {
  if (event.detail === 0) openMenuOf(event.currentTarget as Element);
}
</script>

<template>
  <button
    type="button"
    class="caption"
    :class="{ able: island.status.able, stalled: island.status.isStalled, receives: island.receives }"
    :data-island="island.key"
    :aria-label="name"
    aria-haspopup="menu"
    @click="openMenu"
  >
    <b>{{ caption.verdict }}</b>{{ ' ' }}<span class="count">{{ caption.count }}</span>
  </button>
</template>

<style scoped>
/* The animation loop moves the caption to its island's foot, at `--x`. It stays on the stage near an edge. */
.caption {
  position: absolute;
  top: 4px;
  left: 0;
  width: max-content;
  padding: 5px 0;
  border: 0;
  border-radius: var(--radius-1);
  background: none;
  color: var(--text-2);
  font-size: var(--font-size);
  line-height: var(--line-height);
  white-space: nowrap;
  /* A background-coloured stroke keeps the text readable over a quorum's outline. */
  paint-order: stroke;
  -webkit-text-stroke: 3px var(--sea);
  cursor: grab;
  translate: calc(clamp(50% + 12px, var(--x, 0px), 100cqw - 50% - 12px) - 50%) 0;
  touch-action: none;
}

/* Where islands stand close, the caption keeps to the strip that the layout reserves. */
.form-tiny .caption {
  top: 2px;
}

.caption:hover {
  color: var(--text);
}

b:not(:empty) {
  margin-right: 4px;
  color: var(--text);
  font-weight: 600;
}

.stalled b {
  color: var(--warn);
}
</style>
