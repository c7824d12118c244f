<script setup lang="ts">
/** The inspector's section for a node's clock faults, disk faults and timers. */
import { ChevronRight, Zap } from '@lucide/vue';
import { computed, useId } from 'vue';
import type { NodeWorld } from '#cluster/world/world.ts';
import { nodeFaults } from '#cluster/network/faults/registry.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { faultClause } from '#cluster/events/fault-text.ts';
import { latencyText } from '#util/format.ts';
import { fireTimer } from '../../actions/fault-actions.ts';
import { activeFaults, isFrozen } from '#view/model/freeze.ts';
import { persistedRef } from '../../stores/persisted-ref.ts';
import { useRun } from '../../stores/run.ts';
import NodeFaultSetting from './NodeFaultSetting.vue';

const props = defineProps<{ node: NodeId }>();

const run = useRun();
const id = useId();
const isOpen = persistedRef<boolean>('node-faults-open', false, (given) => typeof given === 'boolean');
const lacking = computed(() => run.whyNot('node-faults'));
const acting = computed(() => {
  const node = nodeNow();
  return node === undefined ? [] : activeFaults(node, run.frameNow);
});
const summary = computed(() => {
  if (acting.value.length === 0) return 'no faults';
  return acting.value.map(({ fault, settings }) => faultClause({ fault: fault.name, settings })).join(', ');
});
const timers = computed(() => {
  const node = nodeNow();
  if (node === undefined || !node.up) return [];
  return [...node.timers].map(([name, { due }]) => ({
    name,
    text: run.protocol.describeTimer(name),
    left: due > run.frameNow ? `in ${latencyText(Math.round((due - run.frameNow) / 10_000) * 10_000)}` : 'waits',
  }));
});
const frozen = computed(() => {
  const node = nodeNow();
  return node !== undefined && isFrozen(node, run.frameNow);
});

/** Returns the node's current state. A computed would never update, because the node is mutated in place. */
function nodeNow(): NodeWorld | undefined {
  return run.world?.nodes.get(props.node);
}
</script>

<template>
  <section class="faults" aria-label="Clock, disk and timers">
    <button
      type="button"
      class="head disclosure hover-tint"
      :aria-expanded="isOpen"
      :aria-controls="id"
      @click="isOpen = !isOpen"
    >
      <ChevronRight class="icon" aria-hidden="true" />Clock, disk and timers
      <span class="summary" :class="{ bad: acting.length > 0, frozen }">{{ summary }}</span>
    </button>
    <p v-if="isOpen && lacking !== null" :id="id" class="body faint-text">{{ lacking }}</p>
    <div v-else-if="isOpen" :id="id" class="body">
      <template v-if="run.allows('fault')">
        <NodeFaultSetting v-for="fault in nodeFaults" :key="fault.name" :node="props.node" :fault="fault" />
      </template>
      <h3>Timers</h3>
      <p v-if="timers.length === 0" class="faint-text">No timer is set.</p>
      <ul v-else>
        <li v-for="timer in timers" :key="timer.name" class="flex-row">
          <span class="grow">{{ timer.text }}</span>
          <span class="left muted-text">{{ timer.left }}</span>
          <button
            v-if="run.allows('fire')"
            type="button"
            class="button ghost"
            :aria-label="`Fire timer: ${timer.text}`"
            :aria-disabled="run.locked !== null"
            :title="run.locked ?? 'Fires it now'"
            @click="fireTimer(run, props.node, timer.name)"
          >
            <Zap aria-hidden="true" />Fire
          </button>
        </li>
      </ul>
    </div>
  </section>
</template>

<style scoped>
.faults {
  flex: none;
  border-top: 1px solid var(--line);
}

.head {
  min-height: 36px;
  padding: 0 var(--space-4);
  color: var(--text);
}

.summary {
  flex: 1;
  padding-left: 6px;
  color: var(--text-3);
  font-size: var(--size-s);
  text-align: right;
}

.bad {
  color: var(--warn);
}

.frozen {
  color: var(--frost);
}

.body {
  padding: 0 var(--space-4) var(--space-3);
}

h3 {
  margin-top: var(--space-2);
  color: var(--text-2);
}

li {
  gap: 6px;
  min-height: 28px;
  font-size: var(--size-s);
}
</style>
