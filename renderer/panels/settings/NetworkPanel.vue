<script setup lang="ts">
import { ToggleGroupItem, ToggleGroupRoot } from 'reka-ui';
import { computed } from 'vue';
import type { LinkFault } from '#engine/network/faults/fault.ts';
import { linkFaults } from '#engine/network/faults/registry.ts';
import { everyFault, presets, type NetworkSettings } from '#engine/network/settings.ts';
import { choosePreset } from '../../actions/link-actions.ts';
import ActionButton from '../../components/ActionButton.vue';
import UiSection from '../../components/UiSection.vue';
import UiTip from '../../components/UiTip.vue';
import { useRun } from '../../stores/run.ts';
import { sameSettings } from './fault-fields.ts';
import FaultGroups from './FaultGroups.vue';
import FaultSetting from './FaultSetting.vue';
import RunFieldset from './RunFieldset.vue';
import { faultAppliesTo } from './setting-names.ts';
import { roundTripsText } from '#view/model/regions.ts';

const { faults = linkFaults } = defineProps<{ faults?: readonly LinkFault[] }>();

const run = useRun();

const roundTrips = computed(() => roundTripsText(run.session?.header.regions ?? []));
const shown = computed(() => faults.filter((fault) => faultAppliesTo(run.protocol, run.session?.header ?? {}, fault)));

const active = computed(() => {
  const network = run.world?.network;
  return network === undefined ? '' : (presets.find((preset) => isSame(preset.network, network))?.name ?? '');
});

function isSame(a: NetworkSettings, b: NetworkSettings): boolean {
  return linkFaults.every((fault) => sameSettings(fault, everyFault(a)[fault.name]!, everyFault(b)[fault.name]!));
}

function choose(name: unknown): void {
  const preset = presets.find((candidate) => candidate.name === name);
  if (preset !== undefined) void choosePreset(run, preset);
}
</script>

<template>
  <UiSection title="Network">
    <template #aside><ActionButton name="link-matrix" look="ghost">Links</ActionButton></template>
    <RunFieldset>
      <ToggleGroupRoot
        class="segments"
        type="single"
        aria-label="Presets"
        :model-value="active"
        @update:model-value="choose"
      >
        <UiTip v-for="preset in presets" :key="preset.name" :text="preset.meaning">
          <ToggleGroupItem class="segment" :value="preset.name" :data-state="active === preset.name ? 'on' : 'off'">
            {{ preset.label }}
          </ToggleGroupItem>
        </UiTip>
      </ToggleGroupRoot>
    </RunFieldset>
    <p v-if="roundTrips !== ''" class="round-trips small-print">
      {{ roundTrips }}. Half of each is added to the latency below.
    </p>
    <p v-if="run.world?.transport === 'tcp'" class="round-trips small-print">
      Over TCP, lost packets are resent, and none is duplicated or reordered. Congestion control is not modelled.
    </p>
    <FaultGroups
      v-slot="{ fault }"
      :faults="shown"
      :settings="everyFault(run.world!.network)"
      :of="String(run.session?.run)"
    >
      <FaultSetting :fault="fault" />
    </FaultGroups>
  </UiSection>
</template>

<style scoped>
.round-trips {
  margin: var(--space-2) 0;
}

.segment {
  padding: 0 5px;
}
</style>
