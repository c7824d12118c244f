<script setup lang="ts">
import { Network } from '@lucide/vue';
import { ContextMenuItem } from 'reka-ui';
import { computed } from 'vue';
import { nodeList } from '#protocols/kit/face/listing.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { cutPattern, patternsFor } from '../../actions/link-actions.ts';
import { useRun } from '../../stores/run.ts';
import SubMenu from './SubMenu.vue';

const props = defineProps<{ nodes: readonly NodeId[] }>();

const run = useRun();
const patterns = computed(() => (run.allows('cut') ? patternsFor(props.nodes, run.nodes.length) : []));
const label = computed(() => (props.nodes.length === 0 ? 'Cut in a pattern' : `Cut around ${nodeList(props.nodes)}`));
</script>

<template>
  <ContextMenuItem
    v-if="patterns.length === 1"
    class="menu-item"
    :title="patterns[0]!.meaning"
    :disabled="run.locked !== null"
    @select="cutPattern(run, patterns[0]!, nodes)"
  >
    <Network aria-hidden="true" />{{ label }}: {{ patterns[0]!.label }}
  </ContextMenuItem>
  <SubMenu v-else-if="patterns.length > 1" :label="label" :icon="Network" :disabled="run.locked !== null">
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
