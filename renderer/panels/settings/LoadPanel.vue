<script setup lang="ts">
import { computed } from 'vue';
import type { LoadConfig } from '#protocols/log-service/client/config.ts';
import UiSection from '../../components/UiSection.vue';
import UiSwitch from '../../components/UiSwitch.vue';
import { stableObject } from '../../lib/stable.ts';
import { useRun } from '../../stores/run.ts';
import { throughput } from '../database/operations.ts';
import { hotField, keysField, LOAD_SWITCH, pauseField, sessionsField } from './client-fields.ts';
import LoadMix from './LoadMix.vue';
import type { Mix } from './load-mix.ts';
import NumberSetting from './NumberSetting.vue';
import RunFieldset from './RunFieldset.vue';
import { useDraft } from './use-draft.ts';

const run = useRun();
const load = useDraft<LoadConfig>(
  () => (run.world!.config as { readonly load: LoadConfig }).load,
  (value) => run.command({ type: 'configure', config: { load: { ...value } } }, 'Change the load'),
);
let sessionsBefore = 1;

const facts = stableObject(() => {
  if (run.world === null) return null;
  const { perSecond, underWay } = throughput(run.world);
  return { perSecond: perSecond < 10 ? perSecond.toFixed(1) : String(Math.round(perSecond)), underWay };
});
const on = computed(() => load.value.sessions > 0);

function setEnabled(next: boolean): void {
  if (!next) sessionsBefore = load.value.sessions;
  load.value = { ...load.value, sessions: next ? sessionsBefore : 0 };
}

function set(patch: Partial<LoadConfig>): void {
  load.value = { ...load.value, ...patch };
}
</script>

<template>
  <UiSection title="Load">
    <RunFieldset>
      <UiSwitch
        :label="LOAD_SWITCH"
        meaning="Each client keeps sending random requests, drawn from the seed of the run."
        :model-value="on"
        @update:model-value="setEnabled"
      />
      <p v-if="facts !== null" class="facts small-print" role="status" aria-live="off">
        <strong>{{ facts.perSecond }}</strong> replies per second <strong>{{ facts.underWay }}</strong> in progress
      </p>
      <template v-if="on">
        <NumberSetting
          :field="sessionsField"
          :model-value="load.sessions"
          @update:model-value="(sessions) => set({ sessions })"
        />
        <NumberSetting :field="pauseField" :model-value="load.pause" @update:model-value="(pause) => set({ pause })" />
        <LoadMix
          :without-transactions="run.program !== null"
          :model-value="load"
          @update:model-value="(mix: Mix) => set(mix)"
        />
        <NumberSetting :field="keysField" :model-value="load.keys" @update:model-value="(keys) => set({ keys })" />
        <NumberSetting :field="hotField" :model-value="load.hot" @update:model-value="(hot) => set({ hot })" />
        <UiSwitch
          v-if="run.program === null"
          label="Stay with the nearest server"
          meaning="Each client asks the server nearest to its region, instead of moving to the leader."
          :model-value="load.nearest === true"
          @update:model-value="(nearest) => set({ nearest })"
        />
      </template>
    </RunFieldset>
  </UiSection>
</template>

<style scoped>
.facts {
  display: grid;
  grid-template-columns: auto 1fr;
  gap: 0 4px;
  line-height: 20px;
}

.facts strong {
  min-width: 28px;
  color: var(--text);
  font-weight: 600;
}
</style>
