<script setup lang="ts">
import { computed } from 'vue';
import type { TimerName } from '#cluster/setup/timer-presets.ts';
import { regionPresets } from '#cluster/network/region-presets.ts';
import { presets } from '#cluster/network/settings.ts';
import { latencyText } from '#util/format.ts';
import { speedText } from '../../panels/timeline/speed-text.ts';
import CountField from '../CountField.vue';
import type { DeploymentChoice, DeploymentPlan } from './deployment.ts';
import PresetField from './PresetField.vue';
import RegionTable from './RegionTable.vue';

const props = defineProps<{ plan: DeploymentPlan }>();
const choice = defineModel<DeploymentChoice>({ required: true });

const REGIONS = [{ name: 'none', label: 'None', meaning: 'All links are alike.', regions: [] }, ...regionPresets];
const TIMERS: readonly { name: TimerName; label: string; meaning: string }[] = [
  { name: 'classroom', label: 'Slow', meaning: 'The protocol’s defaults, made for the Classroom network.' },
  { name: 'auto', label: 'Fit the network', meaning: 'A heartbeat every round trip, and a timeout of ten heartbeats.' },
  { name: 'etcd', label: 'etcd', meaning: 'The defaults of etcd: a heartbeat of 100 ms and a timeout of 1 s.' },
  {
    name: 'zookeeper',
    label: 'ZooKeeper',
    meaning: 'ZooKeeper’s sample configuration: a ping every second and a sync limit of 10 s.',
  },
];
const TRANSPORTS = [
  { name: 'packets', label: 'Packets', meaning: 'A lost packet stays lost, so the protocol has to retry.' },
  { name: 'tcp', label: 'TCP', meaning: 'Lost packets are resent in order, and a cut delays them until it heals.' },
];

const summary = computed(() => {
  const { timing, hasClients, request } = props.plan;
  if (timing === null) return '';
  const [heartbeat, timeout, retry, client, pause] = [
    timing.heartbeat,
    timing.timeout,
    timing.retryAfter,
    timing.clientTimeout,
    timing.pause,
  ].map(latencyText);
  const timers = hasClients
    ? `Heartbeat ${heartbeat}, timeout ${timeout}. Clients pause ${pause} and retry after ${client}.`
    : `Timeouts of ${retry} to ${timeout}.`;
  return `${timers} Plays at ${speedText(request.speed)}.`;
});

function change(patch: Partial<DeploymentChoice>): void {
  choice.value = { ...choice.value, ...patch };
}

function chooseRegions(preset: string): void {
  change({ preset, regions: REGIONS.find(({ name }) => name === preset)!.regions, moved: new Map() });
}
</script>

<template>
  <CountField
    v-if="plan.nonVotingMax > 0"
    label="Non-voting"
    :min="0"
    :max="plan.nonVotingMax"
    :model-value="plan.request.nonVoting.length"
    @update:model-value="(nonVoting) => change({ nonVoting })"
  />
  <p v-if="plan.request.nonVoting.length > 0" class="note small-print">
    Voters: {{ plan.voters.length }} of the {{ plan.nonVotingMax + 1 }} servers. The rest only replicate the log.
  </p>
  <PresetField label="Regions" :presets="REGIONS" :model-value="choice.preset" @update:model-value="chooseRegions" />
  <RegionTable
    v-if="choice.regions.length > 1"
    :key="choice.preset"
    :regions="plan.request.regions"
    :non-voting="plan.request.nonVoting"
    @edit="(regions) => change({ regions })"
    @move="(node, to) => change({ moved: new Map(choice.moved).set(node, to) })"
  />
  <PresetField
    v-if="choice.regions.length === 0"
    label="Network"
    :presets="presets"
    :model-value="plan.networkName"
    @update:model-value="(network) => change({ network })"
  />
  <PresetField
    label="Transport"
    :presets="TRANSPORTS"
    :model-value="plan.transport"
    @update:model-value="(transport) => change({ transport: transport as DeploymentChoice['transport'] })"
  />
  <PresetField
    v-if="plan.timers !== null"
    label="Timers"
    :presets="TIMERS"
    :model-value="plan.timers"
    @update:model-value="(timers) => change({ timers: timers as TimerName })"
  />
  <p v-if="summary !== '' || plan.isTimeoutTooShort" class="note small-print" role="status">
    {{ summary }}
    <span v-if="plan.isTimeoutTooShort" class="warn-text"
      >This timeout is too short for round trips of {{ latencyText(plan.roundTrip) }}.</span
    >
  </p>
</template>

<style scoped>
.note {
  margin: -6px 0 0 var(--dialog-label);
}
</style>
