<script setup lang="ts">
/** The submenu of node faults, built from each fault's `offers`. */
import { HeartPulse, Undo2 } from '@lucide/vue';
import { ContextMenuItem, ContextMenuSeparator } from 'reka-ui';
import { computed } from 'vue';
import { nodeFaults } from '#cluster/network/faults/registry.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { mendFault, setFault } from '../../actions/fault-actions.ts';
import { useRun } from '../../stores/run.ts';
import { activeFaults } from '#view/model/freeze.ts';
import SubMenu from './SubMenu.vue';

const props = defineProps<{ node: NodeId }>();

const run = useRun();
const acting = computed(() => {
  const world = run.world?.nodes.get(props.node);
  return world === undefined ? [] : activeFaults(world, run.frameNow).filter(({ fault }) => fault.freeze === undefined);
});
const blocked = computed(() => run.whyNot('node-faults') ?? run.locked);
const up = computed(() => run.world?.nodes.get(props.node)?.up === true);
</script>

<template>
  <SubMenu label="Clock, disk and pauses" :icon="HeartPulse" :disabled="blocked !== null" :reason="blocked">
    <template v-for="fault in nodeFaults" :key="fault.name">
      <ContextMenuItem
        v-for="offer in fault.offers"
        :key="offer.label"
        class="menu-item"
        :class="{ danger: fault.unsafe }"
        :disabled="fault.freeze !== undefined && !up"
        @select="setFault(run, node, fault, offer.settings)"
      >
        <span class="letter" aria-hidden="true">{{ fault.letter }}</span>{{ offer.label
        }}{{ fault.unsafe ? ' (unsafe)' : '' }}
      </ContextMenuItem>
    </template>
    <template v-if="acting.length > 0">
      <ContextMenuSeparator class="menu-line" />
      <ContextMenuItem
        v-for="{ fault } in acting"
        :key="fault.name"
        class="menu-item"
        @select="mendFault(run, node, fault)"
      >
        <Undo2 aria-hidden="true" />{{ fault.label }}: back to normal
      </ContextMenuItem>
    </template>
  </SubMenu>
</template>

<style scoped>
.letter {
  width: 15px;
  color: var(--text-3);
  font-size: var(--size-s);
  font-weight: 650;
  text-align: center;
}
</style>
