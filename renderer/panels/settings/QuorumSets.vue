<script setup lang="ts">
import { Plus, X } from '@lucide/vue';
import { computed } from 'vue';
import { nameOf, type NodeId } from '#kit/protocol.ts';
import { describeSet, SETS_MAX, type Phase, type QuorumSystem } from '#kit/votes/quorum.ts';
import NodeDot from '../../components/NodeDot.vue';
import UiTip from '../../components/UiTip.vue';
import { toggleQuorumMember, removeQuorumSet, addQuorumSet, type ExplicitQuorums } from './quorum-kinds.ts';

const props = defineProps<{ voters: readonly NodeId[] }>();
const system = defineModel<QuorumSystem>({ required: true });
const sets = computed(() => system.value as ExplicitQuorums);
const phases: readonly Phase[] = [1, 2];
const setsOf = (phase: Phase) => sets.value[`phase${phase}`];
/** The column width, px, chosen so that fifteen voters fit. */
const cell = computed(() => Math.min(22, Math.floor(200 / props.voters.length)));

function cellName(phase: Phase, index: number, node: NodeId): string {
  const set = setsOf(phase)[index]!;
  return `${nameOf(node)} in quorum ${index + 1} of phase ${phase}: ${describeSet(set)}`;
}
</script>

<template>
  <div class="sets" :style="{ '--cell': `${cell}px` }">
    <section v-for="phase in phases" :key="phase" :class="`phase${phase}`" :aria-label="`Quorums of phase ${phase}`">
      <header class="flex-row space-between">
        <span>Phase {{ phase }}</span>
        <button
          type="button"
          class="add"
          :aria-disabled="setsOf(phase).length >= SETS_MAX"
          @click="system = addQuorumSet(sets, phase, voters)"
        >
          <Plus aria-hidden="true" />Add a quorum
        </button>
      </header>
      <div class="row head" aria-hidden="true">
        <span v-for="node in voters" :key="node" class="cell"
          ><NodeDot v-if="cell >= 17" :node="node" small /><i v-else :style="{ color: `var(--node-${node})` }">{{
            node
          }}</i></span
        >
      </div>
      <div
        v-for="(set, index) in setsOf(phase)"
        :key="index"
        class="row"
        role="group"
        :aria-label="`Quorum ${index + 1} of phase ${phase}`"
      >
        <button
          v-for="node in voters"
          :key="node"
          type="button"
          class="cell check"
          role="checkbox"
          :aria-checked="set.includes(node)"
          :aria-label="cellName(phase, index, node)"
          :style="{ '--node': `var(--node-${node})` }"
          @click="system = toggleQuorumMember(sets, phase, index, node)"
        >
          <span />
        </button>
        <UiTip v-if="setsOf(phase).length > 1" text="Removes this quorum.">
          <button
            type="button"
            class="remove"
            :aria-label="`Remove quorum ${index + 1} of phase ${phase}`"
            @click="system = removeQuorumSet(sets, phase, index)"
          >
            <X aria-hidden="true" />
          </button>
        </UiTip>
      </div>
    </section>
  </div>
</template>

<style scoped>
.sets {
  display: grid;
  gap: var(--space-3);
}

header {
  height: 24px;
  color: var(--text-2);
}

.row {
  display: flex;
  align-items: center;
}

.cell {
  display: inline-flex;
  flex: none;
  align-items: center;
  justify-content: center;
  width: var(--cell);
  height: 22px;
  padding: 0;
  border: 0;
  background: none;
}

.head i {
  font-size: 9.5px;
  font-style: normal;
  font-weight: 650;
}

.check span {
  width: min(14px, calc(var(--cell) - 2px));
  height: min(14px, calc(var(--cell) - 2px));
  border: 1.25px solid var(--line-strong);
  border-radius: 3px;
  transition: background var(--fast) var(--ease);
}

.check:hover span {
  border-color: var(--node);
}

.check[aria-checked='true'] span {
  border-color: var(--node);
  background: var(--node);
}

.add,
.remove {
  display: inline-flex;
  align-items: center;
  gap: 3px;
  padding: 2px 3px;
  border: 0;
  border-radius: var(--radius-1);
  background: none;
  color: var(--text-2);
  font-size: var(--size-s);
}

.add {
  color: var(--accent-text);
}

.add[aria-disabled='true'] {
  color: var(--text-3);
}

.add:hover,
.remove:hover {
  background: var(--sunken);
  color: var(--text);
}

.remove {
  margin-left: auto;
}

.add svg,
.remove svg {
  width: 12px;
  height: 12px;
  stroke-width: 2.2;
}
</style>
