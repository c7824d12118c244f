<script setup lang="ts">
import { Link, RotateCcw, Unlink } from '@lucide/vue';
import { ToggleGroupItem, ToggleGroupRoot } from 'reka-ui';
import { computed } from 'vue';
import { linkFaults } from '#engine/network/faults/registry.ts';
import type { Direction } from '#engine/network/topology.ts';
import { nameOf, type NodeId } from '#kit/protocol.ts';
import { changeLink, cut, healLinks } from '../../actions/link-actions.ts';
import {
  cutDirections,
  directionsOf,
  directionState,
  hasOwnSettings,
  settingsOf,
  uncutDirections,
} from '#view/model/links.ts';
import { useRun } from '../../stores/run.ts';
import FaultGroups from './FaultGroups.vue';
import LinkFaultSetting from './LinkFaultSetting.vue';
import { faultAppliesTo } from './setting-names.ts';

const direction = defineModel<Direction>({ required: true });
const both = defineModel<boolean>('both', { required: true });

const run = useRun();
const locked = computed(() => run.locked !== null);
const ends = computed(() => {
  const { from, to } = direction.value;
  return from < to ? ([from, to] as const) : ([to, from] as const);
});
const ways = computed(() => directionsOf([direction.value.from, direction.value.to], both.value));
const choice = computed(() => (both.value ? 'both' : direction.value.from === ends.value[0] ? 'there' : 'back'));
const shown = computed(() => linkFaults.filter((fault) => faultAppliesTo(run.protocol, run.session!.header, fault)));
const settings = computed(() => settingsOf(run.world!, direction.value.from, direction.value.to));
const open = computed(() => uncutDirections(run.world!, ways.value));
const closed = computed(() => cutDirections(run.world!, ways.value));
const own = computed(() => ways.value.filter(({ from, to }) => hasOwnSettings(run.world!, from, to)));
const differs = computed(() => {
  if (!both.value) return false;
  const { from, to } = direction.value;
  return JSON.stringify(settings.value) !== JSON.stringify(settingsOf(run.world!, to, from));
});
const state = computed(() => {
  const states = ways.value.map(({ from, to }) => directionState(run.world!, from, to, run.frameNow));
  const [first, second = first] = states;
  if (first === second) return stateTexts[first!];
  return ways.value.map(({ from, to }, i) => `${wayText(from, to)} ${stateTexts[states[i]!]}`).join(', ');
});

const stateTexts = {
  open: 'open',
  parted: 'partitioned: the nodes are on two islands',
  cut: 'cut',
  down: 'down now: the link flaps',
} as const;

function wayText(from: NodeId, to: NodeId): string {
  return `${nameOf(from)} → ${nameOf(to)}`;
}

function choose(next: unknown): void {
  const [a, b] = ends.value;
  if (next === 'there') direction.value = { from: a, to: b };
  else if (next === 'back') direction.value = { from: b, to: a };
  else if (next !== 'both') return;
  both.value = next === 'both';
}

function reset(): void {
  void changeLink(run, own.value, null, 'Reset the link');
}
</script>

<template>
  <div class="editor">
    <ToggleGroupRoot
      class="segments"
      type="single"
      aria-label="Direction"
      :model-value="choice"
      @update:model-value="choose"
    >
      <ToggleGroupItem class="segment" value="both">Both ways</ToggleGroupItem>
      <ToggleGroupItem class="segment" value="there">{{ wayText(ends[0], ends[1]) }}</ToggleGroupItem>
      <ToggleGroupItem class="segment" value="back">{{ wayText(ends[1], ends[0]) }}</ToggleGroupItem>
    </ToggleGroupRoot>
    <div class="state flex-row">
      <span class="truncate" :title="state">{{ state }}</span>
      <button
        v-if="open.length > 0"
        type="button"
        class="button danger"
        :aria-disabled="locked"
        @click="cut(run, open)"
      >
        <Unlink aria-hidden="true" />Cut
      </button>
      <button
        v-if="closed.length > 0"
        type="button"
        class="button"
        :aria-disabled="locked"
        @click="healLinks(run, closed)"
      >
        <Link aria-hidden="true" />Heal
      </button>
    </div>
    <p v-if="run.notice !== null" class="note small-print">{{ run.notice }}</p>
    <FaultGroups v-slot="{ fault }" :faults="shown" :settings="settings" :of="`${direction.from} ${direction.to}`">
      <LinkFaultSetting :key="`${fault.name} ${direction.from} ${direction.to} ${both}`" :fault="fault" :ways="ways" />
    </FaultGroups>
    <div class="foot flex-row space-between">
      <span class="note small-print">
        {{
          own.length === 0
            ? 'Same settings as the network.'
            : differs
              ? 'The two directions differ.'
              : 'Custom settings.'
        }}
      </span>
      <button v-if="own.length > 0" type="button" class="button ghost" :aria-disabled="locked" @click="reset">
        <RotateCcw aria-hidden="true" />Reset
      </button>
    </div>
  </div>
</template>

<style scoped>
.editor {
  min-width: 0;
}

.state {
  gap: 6px;
  height: 38px;
}

.state span {
  flex: 1;
  color: var(--text-2);
}

.foot {
  min-height: 30px;
  margin-top: var(--space-1);
}
</style>
