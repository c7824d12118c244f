<script setup lang="ts">
/** A node's memory beside its disk, its timers and faults, and what a program has printed. */
import { computed } from 'vue';
import { diskText, isUnsafeStart, withVerdict } from '#cluster/events/fault-text.ts';
import { isClient, nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import { stableObject } from '../../lib/stable.ts';
import { useRun } from '../../stores/run.ts';
import NodeFaults from '../settings/NodeFaults.vue';
import ClientFacts from './ClientFacts.vue';
import ReplicaFacts from './ReplicaFacts.vue';
import StateTree from './StateTree.vue';
import { useInspection } from './use-inspection.ts';
import { featureParts } from '../../lib/installed-features.ts';

/** `isOpaque`: a process on the wall clock, of which Synod sees neither the timers nor the disk. */
const { node, isOpaque } = defineProps<{ node: NodeId; isOpaque: boolean }>();

const run = useRun();
const { inspection, changed } = useInspection(() => node);
const isProcess = computed(() => run.program !== null && !isClient(node));
const facts = stableObject(() => {
  const world = run.world?.nodes.get(node);
  if (world === undefined) return null;
  const { up, incarnation, disk } = world;
  const timers = up ? [...world.timers.keys()].map((name) => run.protocol.describeTimer(name)).join('; ') : '';
  const isUnsafe = !run.withholds && isUnsafeStart(disk);
  return {
    start:
      incarnation <= 1 ? 'first start, new disk' : withVerdict(`start ${incarnation}, ${diskText(disk)}`, isUnsafe),
    isUnsafe,
    timers: timers === '' ? 'no timer is set' : `timers: ${timers}`,
  };
});
</script>

<template>
  <div class="details flex-column" tabindex="0" role="group" :aria-label="`Details of ${nameOf(node)}`">
    <div v-if="facts !== null" class="facts small-print">
      <span :class="{ unsafe: facts.isUnsafe }">{{ facts.start }}</span>
      <span v-if="!isOpaque">{{ facts.timers }}</span>
    </div>
    <ClientFacts v-if="isClient(node)" :node="node" />
    <div v-if="!isOpaque && inspection !== null" class="state-tree">
      <StateTree :inspection="inspection" :changed="changed" />
    </div>
    <p v-if="!isProcess" class="key small-print">
      <span class="mark changed">changed in the last step</span>
      <span class="mark differs">disk differs from memory</span>
    </p>
    <ReplicaFacts v-if="!isClient(node)" :node="node" />
    <NodeFaults :node="node" />
    <template v-if="isProcess">
      <component
        :is="part"
        v-for="(part, i) in featureParts('processDetails')"
        :key="i"
        :node="node"
        :inspection="inspection"
      />
    </template>
  </div>
</template>

<style scoped>
.details {
  overflow: hidden auto;
  outline-offset: -2px;
}

.details > * {
  flex: none;
}

.state-tree {
  padding: 0 var(--space-2);
}

.facts {
  display: grid;
  gap: 2px;
  padding: var(--space-2) var(--space-4) var(--space-1);
}

.unsafe {
  color: var(--danger);
}

.key {
  display: flex;
  flex-wrap: wrap;
  gap: 0 var(--space-4);
  padding: 6px var(--space-4);
  border-bottom: 1px solid var(--line);
}

.mark {
  display: inline-flex;
  align-items: center;
  gap: 5px;
}

.mark::before {
  content: '';
  width: 10px;
  height: 10px;
  border-radius: 2px;
  background: var(--accent-soft);
  box-shadow: inset 2px 0 0 var(--accent);
}

.mark.differs::before {
  background: var(--warn-soft);
  box-shadow: inset 0 0 0 1px var(--warn);
}
</style>
