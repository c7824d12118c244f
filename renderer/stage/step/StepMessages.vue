<script setup lang="ts">
/** By hand: the current step's arrows, and at each node the count that opens its waiting messages. */
import { PopoverContent, PopoverPortal, PopoverRoot, PopoverTrigger } from 'reka-ui';
import { computed, shallowRef, watch } from 'vue';
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import type { StepPicture } from '#view/stage/step/picture.ts';
import { drawArrows } from '#view/stage/svg/draw-step.ts';
import SvgLayers from '../../panels/rows/SvgLayers.vue';
import { useByHand } from '../../stores/by-hand/by-hand.ts';
import { useRun } from '../../stores/run.ts';
import NodeInbox from './NodeInbox.vue';

const props = defineProps<{ picture: StepPicture; width: number; hovered: NodeId | null }>();

const run = useRun();
const byHand = useByHand();
const opened = shallowRef<NodeId | null>(null);
const markup = computed(() => drawArrows(props.picture));
const counts = computed(() =>
  props.picture.counts.map(({ node, count, text, box: { left, top, right, bottom } }) => ({
    node,
    count,
    text,
    name: nameOf(node),
    side: left + right < props.width ? ('left' as const) : ('right' as const),
    style: { left: `${left}px`, top: `${top}px`, width: `${right - left}px`, height: `${bottom - top}px` },
  })),
);

function toggle(node: NodeId, isOpen: boolean): void {
  if (isOpen) opened.value = node;
  else if (opened.value === node) opened.value = null;
}

// The list would cover what the next step draws.
watch(
  () => run.world?.seq,
  () => (opened.value = null),
);
</script>

<template>
  <div>
    <SvgLayers class="arrows" :layers="[['arrows', markup, () => markup]]" />
    <ul v-if="picture.arrows.length > 0" class="sr-only" aria-label="Messages of this step">
      <li v-for="{ description } in picture.arrows" :key="description">{{ description }}</li>
    </ul>
    <PopoverRoot
      v-for="{ node, count, text, name, side, style } in counts"
      :key="node"
      :open="opened === node"
      @update:open="toggle(node, $event)"
    >
      <PopoverTrigger
        class="waiting"
        :class="{ none: count === 0 && node !== hovered }"
        :style="style"
        :aria-label="`${count} waiting at ${name}`"
        data-no-drag
        data-control
        >{{ text }}</PopoverTrigger
      >
      <PopoverPortal>
        <PopoverContent
          as-child
          :side="side"
          :side-offset="6"
          :collision-padding="8"
          prioritize-position
          sticky="always"
        >
          <NodeInbox :name="name" :inbox="byHand.inboxes.find((one) => one.node === node) ?? null" />
        </PopoverContent>
      </PopoverPortal>
    </PopoverRoot>
  </div>
</template>

<style scoped>
.arrows {
  position: absolute;
  inset: 0;
  width: 100%;
  height: 100%;
  font-weight: 500;
  font-variant-numeric: normal;
  pointer-events: none;
}

div :deep(.waiting) {
  position: absolute;
  z-index: 1;
  padding: 0;
  border: 1px solid var(--line);
  border-radius: 12px;
  background: var(--sunken);
  color: var(--text-2);
  font-size: 13px;
  white-space: nowrap;
  cursor: pointer;
}

div :deep(.waiting:is(:hover, [aria-expanded='true'])) {
  border-color: var(--text-2);
  color: var(--text);
}

/* An empty count keeps the keyboard's place, and still leads to the node's timers. */
div :deep(.none:not(:hover, :focus-visible, [aria-expanded='true'])) {
  opacity: 0;
}
</style>
