<script setup lang="ts">
/** The main actions of a tapped node, beside it. */
import { computed, onUnmounted, useTemplateRef } from 'vue';
import { nameOf, type NodeId } from '#kit/protocol.ts';
import { shifted } from '#view/stage/layout/geometry.ts';
import type { StageLayout } from '#view/stage/layout/layout.ts';
import { actionsRect } from '#view/stage/layout/offer.ts';
import { useActions } from '../../actions/actions.ts';
import { isAlone } from '../../actions/partition.ts';
import NodeText from '../../components/NodeText.vue';
import { isTouch } from '../../lib/pointer.ts';
import { elementBounds } from '../../lib/scale.ts';
import { useSize } from '../../lib/use-size.ts';
import { useRun } from '../../stores/run.ts';
import { openMenuOf } from '../gestures/subject.ts';

const { node, layout, stage } = defineProps<{ node: NodeId; layout: StageLayout; stage: HTMLElement }>();
const emit = defineEmits<{ inspect: [node: NodeId]; close: [] }>();

const run = useRun();
const { offered, bind, perform } = useActions();
const isForFinger = isTouch.value;
const bar = useTemplateRef<HTMLElement>('bar');
const size = useSize(bar);
const actions = computed(() =>
  Object.entries({
    crash: 'Crash',
    restart: 'Restart',
    ...(isAlone(run, node) ? { join: 'Join' } : { isolate: 'Isolate' }),
  }).filter(([id]) => offered().some((action) => action.id === id) && bind(id, node).blocked === null),
);
const position = computed(() => {
  const origin = elementBounds(stage);
  const controls = [...stage.parentElement!.querySelectorAll('button:not(.node, .caption, .none, .node-action)')];
  const taken = controls.map((control) => shifted(elementBounds(control), -origin.left, -origin.top));
  const { left, top } = actionsRect(layout, node, size.value, taken);
  return { left: `${left}px`, top: `${top}px` };
});

function closeIfOutside({ target }: Event): void {
  if (!bar.value?.contains(target as Node)) emit('close');
}

document.addEventListener('pointerdown', closeIfOutside);
onUnmounted(() => document.removeEventListener('pointerdown', closeIfOutside));
</script>

<template>
  <div
    ref="bar"
    class="node-actions flex-row"
    :class="{ touch: isForFinger }"
    :style="position"
    role="group"
    :aria-label="`Actions of ${nameOf(node)}`"
    data-no-drag
    @click="emit('close')"
  >
    <NodeText class="name semibold" :text="nameOf(node)" />
    <button
      v-for="[id, label] in actions"
      :key="id"
      type="button"
      class="node-action button"
      @click="perform(id, node)"
    >
      {{ label }}
    </button>
    <button type="button" class="node-action button" @click="emit('inspect', node)">Log</button>
    <button
      type="button"
      class="node-action button"
      aria-haspopup="menu"
      @click="openMenuOf(stage.querySelector(`[data-node='${node}']`)!)"
    >
      Menu
    </button>
  </div>
</template>

<style scoped>
.node-actions {
  position: absolute;
  z-index: calc(var(--layer-drawer) + 1);
  width: max-content;
  border-radius: var(--radius-2);
  outline: 1px solid var(--line-strong);
  background: var(--surface);
  box-shadow: var(--shadow-2);
}

.name {
  max-width: 130px;
  padding: 0 2px 0 10px;
  overflow-wrap: anywhere;
}

.touch {
  --control: 44px;
}

.button {
  min-width: var(--control);
  padding: 0 7px;
  border: 0;
  font-size: var(--size-m);
}
</style>
