<script setup lang="ts">
import { Plus, X } from '@lucide/vue';
import { computed } from 'vue';
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import { describeSet, SETS_MAX, type Phase, type QuorumSystem } from '#protocols/kit/votes/quorum.ts';
import NodeDot from '../../components/NodeDot.vue';
import UiTip from '../../components/UiTip.vue';
import { toggleQuorumMember, removeQuorumSet, addQuorumSet, type ExplicitQuorums } from './quorum-kinds.ts';

defineProps<{ voters: readonly NodeId[] }>();
const system = defineModel<QuorumSystem>({ required: true });
const sets = computed(() => system.value as ExplicitQuorums);
const phases: readonly Phase[] = [1, 2];
const setsOf = (phase: Phase) => sets.value[`phase${phase}`];

function cellName(phase: Phase, index: number, node: NodeId): string {
  const set = setsOf(phase)[index]!;
  return `${nameOf(node)} in quorum ${index + 1} of phase ${phase}: ${describeSet(set)}`;
}
</script>

<template>
  <div class="sets">
    <section v-for="phase in phases" :key="phase" :class="`phase${phase}`" :aria-label="`Quorums of phase ${phase}`">
      <header class="flex-row space-between">
        <span>Phase {{ phase }}</span>
        <button
          type="button"
          class="add button ghost"
          :aria-disabled="setsOf(phase).length >= SETS_MAX"
          @click="system = addQuorumSet(sets, phase, voters)"
        >
          <Plus aria-hidden="true" />Add a quorum
        </button>
      </header>
      <div
        v-for="(set, index) in setsOf(phase)"
        :key="index"
        class="row flex-wrap"
        role="group"
        :aria-label="`Quorum ${index + 1} of phase ${phase}`"
      >
        <button
          v-for="node in voters"
          :key="node"
          type="button"
          class="check bare-button"
          role="checkbox"
          :aria-checked="set.includes(node)"
          :aria-label="cellName(phase, index, node)"
          @click="system = toggleQuorumMember(sets, phase, index, node)"
        >
          <NodeDot :node="node" :hollow="!set.includes(node)" />
        </button>
        <UiTip v-if="setsOf(phase).length > 1" text="Removes this quorum.">
          <button
            type="button"
            class="remove button ghost square"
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
  color: var(--text-2);
}

.row {
  border-top: 1px solid var(--line);
}

.check {
  min-width: var(--control);
  height: var(--control);
  padding: 0;
}

.remove {
  margin-left: auto;
}
</style>
