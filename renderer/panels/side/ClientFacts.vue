<script setup lang="ts">
import { computed } from 'vue';
import type { NodeId } from '#protocols/kit/protocol.ts';
import NodeDot from '../../components/NodeDot.vue';
import { countText } from '#view/model/moment-text.ts';
import { useRun } from '../../stores/run.ts';

const { node } = defineProps<{ node: NodeId }>();

const run = useRun();
const client = computed(() => run.world?.nodes.get(node)?.view?.client ?? null);
</script>

<template>
  <div v-if="client !== null" class="client">
    <p class="count muted-text">
      {{ countText(client.done) }} answered ·
      {{ client.waitingCount === 0 ? 'no pending requests' : `${countText(client.waitingCount)} pending` }}
    </p>
    <ul v-if="client.waiting.length > 0" aria-label="Pending operations">
      <li
        v-for="{ session, sequence, text, server, attempts } in client.waiting"
        :key="`${session}.${sequence}`"
        class="flex-row gap-2 space-between"
      >
        <span class="value">{{ text }}</span>
        <span class="asked flex-row"
          >asked<NodeDot :node="server" small />{{ attempts === 1 ? '' : `${attempts} times` }}</span
        >
      </li>
    </ul>
    <p v-if="client.waitingCount > client.waiting.length" class="count muted-text">
      and {{ countText(client.waitingCount - client.waiting.length) }} more
    </p>
  </div>
</template>

<style scoped>
.client {
  flex: none;
  padding: var(--space-2) var(--space-4) var(--space-3);
  border-top: 1px solid var(--line);
  font-size: var(--size-s);
}

li {
  min-height: 24px;
}

.asked {
  flex: none;
  gap: 4px;
  color: var(--text-2);
}
</style>
