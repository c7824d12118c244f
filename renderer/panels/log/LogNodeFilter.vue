<script setup lang="ts">
import { Check } from '@lucide/vue';
import { DropdownMenuCheckboxItem, DropdownMenuItem, DropdownMenuSeparator } from 'reka-ui';
import { computed } from 'vue';
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import NodeDot from '../../components/NodeDot.vue';
import TextMenu from '../../components/TextMenu.vue';
import { useRun } from '../../stores/run.ts';

const NAMED_MAX = 2;

const picked = defineModel<ReadonlySet<NodeId>>({ required: true });
const run = useRun();

const summary = computed(() => {
  const nodes = [...picked.value].sort((a, b) => a - b);
  if (nodes.length === 0) return 'All nodes';
  return nodes.length <= NAMED_MAX ? nodes.map(nameOf).join(', ') : `${nodes.length} nodes`;
});

function toggle(node: NodeId): void {
  const next = new Set(picked.value);
  if (!next.delete(node)) next.add(node);
  picked.value = next;
}
</script>

<template>
  <TextMenu :text="summary" data-filter="nodes">
    <DropdownMenuItem class="menu-item" @select="picked = new Set()">
      All nodes<span class="hint"><Check v-if="picked.size === 0" aria-hidden="true" /></span>
    </DropdownMenuItem>
    <DropdownMenuSeparator class="menu-line" />
    <DropdownMenuCheckboxItem
      v-for="node in run.actors"
      :key="node"
      class="menu-item"
      :model-value="picked.has(node)"
      @update:model-value="toggle(node)"
      @select.prevent
    >
      <NodeDot :node="node" small />{{ nameOf(node)
      }}<span class="hint"><Check v-if="picked.has(node)" aria-hidden="true" /></span>
    </DropdownMenuCheckboxItem>
  </TextMenu>
</template>
