<script setup lang="ts">
import { ToggleGroupItem, ToggleGroupRoot } from 'reka-ui';
import { computed } from 'vue';
import { nameOf, type NodeId } from '#kit/protocol.ts';
import UiSelect from '../../components/UiSelect.vue';
import { useDatabase } from '../../stores/database.ts';
import { useRun } from '../../stores/run.ts';

const run = useRun();
const database = useDatabase();

const SEGMENTS_MAX = 3;
const clients = computed(() => run.clients.map((node) => ({ value: String(node), label: nameOf(node) })));
const client = computed({
  get: () => String(database.client),
  set: (next) => (database.client = Number(next)),
});
const servers = computed(() => [
  { value: 'leader', ...(run.program === null ? { label: 'leader', hint: 'last known' } : { label: 'its server' }) },
  ...run.nodes.map((node) => ({ value: String(node), label: nameOf(node) })),
]);
const asked = computed({
  get: () => String(database.server),
  set: (next) => (database.server = next === 'leader' ? 'leader' : Number(next)),
});

function isDown(node: NodeId): boolean {
  return run.world?.nodes.get(node)?.up === false;
}

function choose(next: unknown): void {
  if (typeof next === 'string' && next !== '') client.value = next;
}
</script>

<template>
  <div class="flex-row gap-2 no-shrink">
    <ToggleGroupRoot
      v-if="clients.length <= SEGMENTS_MAX"
      class="segments"
      type="single"
      aria-label="Client"
      :model-value="client"
      @update:model-value="choose"
    >
      <ToggleGroupItem
        v-for="node in run.clients"
        :key="node"
        class="segment"
        :class="{ down: isDown(node) }"
        :value="String(node)"
        >{{ nameOf(node) }}</ToggleGroupItem
      >
    </ToggleGroupRoot>
    <UiSelect v-else v-model="client" label="Client" :choices="clients" />
    <span class="muted-text">asks</span>
    <UiSelect v-model="asked" class="server" label="Server to ask first" :choices="servers" />
  </div>
</template>

<style scoped>
.segment {
  min-width: 28px;
  height: 22px;
}

.server {
  min-width: 84px;
}

.down {
  text-decoration: line-through;
}
</style>
