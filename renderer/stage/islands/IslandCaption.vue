<script setup lang="ts">
/** The caption under an island: its number of voters, and whether they can decide. */
import { computed } from 'vue';
import { nodeList } from '../../../src/contract/index.ts';
import { briefText, countTexts } from '../../../src/view/model/islands.ts';
import { capital } from '../../../src/view/model/moment-text.ts';
import type { IslandView } from '../scene.ts';

const props = defineProps<{ island: IslandView }>();

const name = computed(() => {
  const { nodes, status } = props.island;
  return `Island of ${nodeList(nodes)}: ${[countTexts(status)[0], status.verdict].filter(Boolean).join(', ')}`;
});

/** Average character width, px. */
const LETTER = { line: 6.9, stack: 6.3, short: 6 } as const;
/** Total horizontal padding, px. */
const PADDING = 12;
const count = computed(() => {
  const { status, captionForm, captionWidth } = props.island;
  return (
    countTexts(status).find((text) => text.length * LETTER[captionForm] <= captionWidth - PADDING) ?? status.countShort
  );
});

/** Opens the island's context menu on Enter or Space. Pointer clicks are ignored. */
function openMenu(event: MouseEvent): void {
  if (event.detail !== 0) return;
  const box = (event.currentTarget as HTMLElement).getBoundingClientRect();
  event.currentTarget?.dispatchEvent(
    new MouseEvent('contextmenu', {
      bubbles: true,
      cancelable: true,
      clientX: box.left + box.width / 2,
      clientY: box.bottom,
    }),
  );
}
</script>

<template>
  <button
    type="button"
    class="caption"
    :class="[island.captionForm, { able: island.status.able, receives: island.receives }]"
    :style="{ maxWidth: `${island.captionWidth}px` }"
    :data-island="island.key"
    :aria-label="name"
    aria-haspopup="menu"
    @click.stop="openMenu"
  >
    <template v-if="island.captionForm === 'short'">{{ capital(briefText(island.status)) }}</template>
    <template v-else>
      <b>{{ capital(island.status.verdict) }}</b>{{ ' ' }}
      <span class="count">{{ count }}</span>
    </template>
  </button>
</template>

<style scoped>
/*
 * The height must match look.ts. If the text on whether the island can decide takes two lines, the voter count is cut
 * off.
 */
.caption {
  position: absolute;
  top: 9px;
  left: 0;
  width: max-content;
  max-height: 36px;
  padding: 0 6px;
  overflow: hidden;
  border: 0;
  border-radius: var(--radius-1);
  background: none;
  color: var(--text-2);
  font-size: var(--size-s);
  line-height: 18px;
  text-align: center;
  /* A background-coloured stroke keeps the text readable over a quorum's outline. */
  paint-order: stroke;
  -webkit-text-stroke: 3px var(--sea);
  cursor: grab;
  translate: -50% 0;
  touch-action: none;
}

.caption:hover {
  color: var(--text);
}

b {
  display: block;
  color: var(--text);
  font-size: 16px;
  font-weight: 600;
  text-wrap: balance;
}

.count {
  display: block;
  font-size: var(--size-m);
  white-space: nowrap;
}

.stack {
  max-height: 34px;
  line-height: 17px;
}

.stack b {
  font-size: 14px;
}

.stack .count {
  font-size: var(--size-s);
}

.short {
  white-space: nowrap;
  font-size: var(--size-xs);
  font-weight: 600;
}
</style>
