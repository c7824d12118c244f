<script setup lang="ts">
/** The one editor of the network, for all of it or for one link. */
import { computed } from 'vue';
import type { LinkFault } from '#cluster/network/faults/fault.ts';
import { linkFaults } from '#cluster/network/faults/registry.ts';
import { everyFault, presets, type NetworkSettings } from '#cluster/network/settings.ts';
import { directionsOf, settingsOf } from '#view/model/network/links.ts';
import { roundTripsText } from '#view/model/network/regions.ts';
import { choosePreset } from '../../actions/link-actions.ts';
import UiSection from '../../components/UiSection.vue';
import UiSegments from '../../components/UiSegments.vue';
import { useRun } from '../../stores/run.ts';
import { useStage } from '../../stores/stage.ts';
import { sameSettings } from './fault-fields.ts';
import FaultGroups from './FaultGroups.vue';
import LinkList from './LinkList.vue';
import LinkScope from './LinkScope.vue';
import RunFieldset from './RunFieldset.vue';
import { faultAppliesTo } from './setting-names.ts';

const SCOPES = [
  { value: 'network', label: 'Whole network' },
  { value: 'links', label: 'One link' },
] as const;
const PRESETS = presets.map(({ name, label, meaning }) => ({ value: name as string, label, meaning }));

const { faults = linkFaults } = defineProps<{ faults?: readonly LinkFault[] }>();

const run = useRun();
const stage = useStage();

const ways = computed(() => stage.link && directionsOf([stage.link.from, stage.link.to], stage.link.both));
const settings = computed(() =>
  stage.link === null ? everyFault(run.world!.network) : settingsOf(run.world!, stage.link.from, stage.link.to),
);
const roundTrips = computed(() => roundTripsText(run.session?.header.regions ?? []));
const shown = computed(() => faults.filter((fault) => faultAppliesTo(run.protocol, run.session?.header ?? {}, fault)));

const active = computed(() => {
  const network = run.world?.network;
  return network === undefined ? '' : (presets.find((preset) => isSame(preset.network, network))?.name ?? '');
});

function isSame(a: NetworkSettings, b: NetworkSettings): boolean {
  return linkFaults.every((fault) => sameSettings(fault, everyFault(a)[fault.name]!, everyFault(b)[fault.name]!));
}

function choose(name: string): void {
  const preset = presets.find((candidate) => candidate.name === name);
  if (preset !== undefined) void choosePreset(run, preset);
}
</script>

<template>
  <UiSection title="Network">
    <UiSegments
      v-if="run.actors.length > 1"
      class="scope"
      label="Scope"
      :choices="SCOPES"
      :model-value="stage.scope === 'network' ? 'network' : 'links'"
      @update:model-value="(next) => (stage.scope = next)"
    />
    <LinkList v-if="stage.scope === 'links'" />
    <template v-else>
      <LinkScope v-if="stage.link !== null" :link="stage.link" :ways="ways!" />
      <RunFieldset v-else-if="run.allows('network')" move="network">
        <UiSegments label="Presets" :choices="PRESETS" :model-value="active" @update:model-value="choose" />
      </RunFieldset>
      <p v-if="roundTrips !== ''" class="round-trips small-print">
        {{ roundTrips }}. Half of each is added to the latency below.
      </p>
      <p v-if="run.world?.transport === 'tcp'" class="round-trips small-print">
        Over TCP, lost packets are resent, and none is duplicated or reordered. Congestion control is not modelled.
      </p>
      <FaultGroups :key="JSON.stringify(ways)" :faults="shown" :settings="settings" :ways="ways" />
    </template>
  </UiSection>
</template>

<style scoped>
.round-trips {
  margin: var(--space-2) 0;
}

.scope {
  margin-bottom: var(--space-2);
}
</style>
