<script setup lang="ts">
/** The submenu that makes all links of a node slow or lossy, in both directions. */
import { Undo2, WavesHorizontal } from '@lucide/vue';
import { ContextMenuItem, ContextMenuSeparator } from 'reka-ui';
import { computed } from 'vue';
import type { LinkOverride } from '#cluster/network/settings.ts';
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import { linkOffersOf } from '#view/model/network/link-offers.ts';
import { hasOwnSettings } from '#view/model/network/links.ts';
import { useRun } from '../../stores/run.ts';
import SubMenu from './SubMenu.vue';

const props = defineProps<{ node: NodeId }>();

const run = useRun();
const offers = computed(() => (run.world === null ? [] : linkOffersOf(run.world, props.node)));
const changed = computed(() => {
  const [{ world }, { node }] = [run, props];
  if (world === null) return [];
  return run.actors.filter((other) => hasOwnSettings(world, node, other) || hasOwnSettings(world, other, node));
});

function change(to: NodeId[] | 'all', settings: LinkOverride | null): void {
  const what = `${settings === null ? 'Reset' : 'Change'} the links of ${nameOf(props.node)}`;
  void run.command({ type: 'link', from: props.node, to, both: true, settings }, what);
}
</script>

<template>
  <SubMenu label="Make all its links" :icon="WavesHorizontal" :disabled="run.locked !== null" :reason="run.locked">
    <ContextMenuItem
      v-for="{ label, settings } in offers"
      :key="label"
      class="menu-item"
      @select="change('all', settings)"
    >
      {{ label }}
    </ContextMenuItem>
    <template v-if="changed.length > 0">
      <ContextMenuSeparator class="menu-line" />
      <ContextMenuItem class="menu-item" @select="change(changed, null)">
        <Undo2 aria-hidden="true" />Normal again
      </ContextMenuItem>
    </template>
  </SubMenu>
</template>
