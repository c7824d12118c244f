<script setup lang="ts">
import { Network } from '@lucide/vue';
import { ContextMenuItem } from 'reka-ui';
import { computed } from 'vue';
import { nodeList } from '#kit/face/listing.ts';
import type { NodeId } from '#kit/protocol.ts';
import { cutPattern, patternsFor } from '../../actions/link-actions.ts';
import { useRun } from '../../stores/run.ts';
import SubMenu from './SubMenu.vue';

const props = defineProps<{ nodes: readonly NodeId[] }>();

const run = useRun();
const patterns = computed(() => patternsFor(props.nodes, run.nodes.length));
const label = computed(() => (props.nodes.length === 0 ? 'Cut in a pattern' : `Cut around ${nodeList(props.nodes)}`));
</script>

<template>
  <SubMenu
    v-if="patterns.length > 0 && run.allows('cut')"
    :label="label"
    :icon="Network"
    :disabled="run.locked !== null"
  >
    <ContextMenuItem
      v-for="pattern in patterns"
      :key="pattern.name"
      class="menu-item pattern"
      :text-value="pattern.label"
      @select="cutPattern(run, pattern, nodes)"
    >
      <b>{{ pattern.label }}</b>
      <span>{{ pattern.meaning }}</span>
    </ContextMenuItem>
  </SubMenu>
</template>

<style scoped>
.pattern {
  display: grid;
  gap: 0;
  max-width: 280px;
  padding-block: 5px;
}

b {
  font-weight: 550;
}

span {
  color: var(--text-2);
  font-size: var(--size-s);
}
</style>
