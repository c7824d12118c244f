<script setup lang="ts">
/** The settings of a cluster that has not started yet. The model holds only those that differ from its presets. */
import { computed } from 'vue';
import { applyPresets, type PresetChoice } from '#cluster/setup/presets.ts';
import { effectiveConfig, withEngineDefaults } from '#protocols/kit/config/engines.ts';
import type { SettingGroup } from '#protocols/kit/settings.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { systemNamed } from '#protocols/systems.ts';
import UiSwitch from '../components/UiSwitch.vue';
import type { DeploymentPlan } from './deployment/deployment.ts';
import ChoiceSetting from '../panels/settings/ChoiceSetting.vue';
import { fieldApplies } from '../panels/settings/fault-fields.ts';
import NumberSetting from '../panels/settings/NumberSetting.vue';
import { patchOfConfig } from '../panels/settings/protocol-settings.ts';
import SystemFlags from '../panels/settings/SystemFlags.vue';
import { patchedConfig, type ClusterChoice } from './cluster-choice.ts';

const props = defineProps<{ presets: PresetChoice; plan: DeploymentPlan; isOpen: boolean }>();
const own = defineModel<ClusterChoice['config']>({ required: true });

const protocol = computed(() => protocolNamed(props.presets.protocol));
const system = computed(() => systemNamed(props.presets.like));
const groups = computed(() => protocol.value.settings ?? []);
const config = computed(() => completed(own.value));

function completed(stated: ClusterChoice['config']): ClusterChoice['config'] {
  const { settingTable, config: complete } = protocol.value;
  return {
    ...effectiveConfig(settingTable, complete(withEngineDefaults(settingTable, {}), props.plan.voters)),
    ...applyPresets({ ...props.presets, config: stated }, props.plan.roundTrip).config,
  };
}

function fieldsOf(group: SettingGroup) {
  return Object.entries(group.fields).filter(([, field]) => fieldApplies(field, config.value));
}

function set(group: SettingGroup, name: string, value: string | number | boolean): void {
  const next = { ...own.value, [name]: value };
  const patch = patchOfConfig(group, completed(next), name, value);
  own.value = patchedConfig(own.value, patch, { ...completed({}), ...system.value?.settings(next) });
}
</script>

<template>
  <div v-if="isOpen && groups.length > 0" class="settings">
    <template v-for="group in groups" :key="group.title">
      <template v-for="[name, field] in fieldsOf(group)" :key="name">
        <ChoiceSetting
          v-if="field.type === 'choice'"
          :label="field.label"
          :meaning="field.meaning"
          :choices="field.choices"
          :model-value="String(config[name])"
          @update:model-value="(next) => set(group, name, next)"
        />
        <NumberSetting
          v-else-if="field.type === 'number'"
          :field="field"
          free
          :model-value="Number(config[name])"
          @update:model-value="(next) => set(group, name, next)"
        />
        <UiSwitch
          v-else
          :label="field.label"
          :meaning="field.meaning"
          :model-value="config[name] === true"
          @update:model-value="(next) => set(group, name, next)"
        />
      </template>
    </template>
  </div>
  <SystemFlags v-if="system" class="wide" :system="system" :config="config" />
</template>

<style scoped>
.wide {
  grid-column: 1 / -1;
}

.settings {
  grid-column: 1 / -1;
  padding: var(--space-2) var(--space-3);
  border: 1px solid var(--line);
  border-radius: var(--radius-2);
}
</style>
