<script setup lang="ts">
import { Minus, Plus } from '@lucide/vue';
import { computed } from 'vue';
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import { WEIGHT_MAX, type QuorumSystem } from '#protocols/kit/votes/quorum.ts';
import NodeDot from '../../components/NodeDot.vue';
import { totalWeightOf, withWeight, type WeightedQuorums } from './quorum-kinds.ts';
import QuorumThreshold from './QuorumThreshold.vue';

const props = defineProps<{ voters: readonly NodeId[]; locked: boolean }>();
const system = defineModel<QuorumSystem>({ required: true });
const weighted = computed(() => system.value as WeightedQuorums);
const total = computed(() => totalWeightOf(weighted.value, props.voters));
const weightAt = (node: NodeId) => weighted.value.weights[node] ?? 1;

function add(node: NodeId, by: number): void {
  const weight = Math.min(WEIGHT_MAX, Math.max(0, weightAt(node) + by));
  system.value = withWeight(weighted.value, props.voters, node, weight);
}

function key(event: KeyboardEvent, node: NodeId): void {
  const by = { ArrowUp: 1, ArrowRight: 1, ArrowDown: -1, ArrowLeft: -1 }[event.key];
  if (by === undefined) return;
  event.preventDefault();
  event.stopPropagation();
  add(node, by);
}
</script>

<template>
  <div>
    <ul class="weights" aria-label="Weights">
      <li v-for="node in voters" :key="node" class="flex-row">
        <NodeDot :node="node" :hollow="weightAt(node) === 0" small aria-hidden="true" />
        <span
          class="stepper"
          role="spinbutton"
          :tabindex="locked ? -1 : 0"
          :aria-label="`Weight of ${nameOf(node)}`"
          :aria-valuenow="weightAt(node)"
          aria-valuemin="0"
          :aria-valuemax="WEIGHT_MAX"
          @keydown="key($event, node)"
        >
          <button
            type="button"
            class="bare-button flex-row"
            tabindex="-1"
            :aria-label="`Decrease ${nameOf(node)}`"
            @click="add(node, -1)"
          >
            <Minus aria-hidden="true" />
          </button>
          <b class="semibold">{{ weightAt(node) }}</b>
          <button
            type="button"
            class="bare-button flex-row"
            tabindex="-1"
            :aria-label="`Increase ${nameOf(node)}`"
            @click="add(node, 1)"
          >
            <Plus aria-hidden="true" />
          </button>
        </span>
      </li>
    </ul>
    <QuorumThreshold
      v-for="phase in [1, 2] as const"
      :key="phase"
      :phase="phase"
      :max="total"
      unit="of the weight"
      :locked="locked"
      :model-value="weighted[`phase${phase}`]"
      @update:model-value="(threshold) => (system = { ...weighted, [`phase${phase}`]: threshold })"
    />
  </div>
</template>

<style scoped>
.weights {
  display: grid;
  grid-template-columns: repeat(auto-fill, minmax(98px, 1fr));
  gap: 4px 10px;
  margin-bottom: var(--space-1);
}

li {
  gap: 6px;
}

.stepper {
  display: grid;
  flex: 1;
  grid-template-columns: 24px 1fr 24px;
  align-items: center;
  height: var(--control);
  border: 1px solid var(--line-strong);
  border-radius: var(--radius-2);
  font-size: var(--size-s);
  text-align: center;
}

button {
  justify-content: center;
  height: 100%;
  padding: 0;
  color: var(--text-2);
}

button:hover {
  color: var(--text);
}

button svg {
  width: 11px;
  height: 11px;
  stroke-width: 2.2;
}
</style>
