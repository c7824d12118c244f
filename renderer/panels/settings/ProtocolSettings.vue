<script setup lang="ts">
import { ChevronRight, TriangleAlert } from '@lucide/vue';
import { computed, ref, useId } from 'vue';
import { effectiveConfig } from '#protocols/kit/config/engines.ts';
import type { Setting, SettingGroup } from '#protocols/kit/settings.ts';
import UiSwitch from '../../components/UiSwitch.vue';
import { useRun } from '../../stores/run.ts';
import ChoiceSetting from './ChoiceSetting.vue';
import { fieldApplies } from './fault-fields.ts';
import NumberSetting from './NumberSetting.vue';
import { groupSummaryText, choiceOf, patchOfConfig, type ProtocolConfigValues } from './protocol-settings.ts';
import RunFieldset from './RunFieldset.vue';
import ServerSetting from './ServerSetting.vue';
import { useDraft } from './use-draft.ts';

const props = defineProps<{ group: SettingGroup }>();

const run = useRun();
const id = useId();
const isOpen = ref(false);
/** Only the fields that the user changed are sent, because other controls may be changing the rest. */
let changed: ProtocolConfigValues = {};
const stored = computed(() => run.world!.config);
const effective = computed(() => effectiveConfig(run.protocol.settingTable, stored.value));
const config = useDraft<ProtocolConfigValues>(
  () => effective.value,
  () => {
    const sent = changed;
    changed = {};
    return run.command(
      { type: 'configure', config: sent },
      `Change ${props.group.title === '' ? 'the protocol' : props.group.title.toLowerCase()}`,
    );
  },
);
const fields = computed(() =>
  Object.entries(props.group.fields).filter(([, field]) => fieldApplies(field, config.value)),
);
const shown = computed(() => props.group.title === '' || isOpen.value);

function set(name: string, value: string | number | boolean): void {
  const patch = patchOfConfig(props.group, config.value, name, value);
  changed = { ...changed, ...patch };
  config.value = { ...config.value, ...patch };
}

/** The protocol's warning about the configuration, shown below the field that it names. */
const caution = computed(() => run.protocol.caution?.(config.value) ?? null);

function warning(field: Setting, name: string): string | undefined {
  return field.type === 'choice' ? choiceOf(field, config.value[name])?.unsafe : undefined;
}
</script>

<template>
  <div class="group">
    <button
      v-if="group.title !== ''"
      type="button"
      class="more disclosure"
      :aria-expanded="isOpen"
      :aria-controls="id"
      @click="isOpen = !isOpen"
    >
      <ChevronRight class="icon" aria-hidden="true" />{{ group.title }}
      <span v-if="!isOpen" class="which">{{ groupSummaryText(group, config) }}</span>
    </button>
    <RunFieldset v-if="shown" :id="id" class="fields" :class="{ below: group.title !== '' }">
      <template v-for="[name, field] in fields" :key="name">
        <template v-if="field.type === 'choice'">
          <ChoiceSetting
            :label="field.label"
            :meaning="field.meaning"
            :choices="field.choices"
            :model-value="String(config[name])"
            @update:model-value="(next) => set(name, next)"
          />
          <p v-if="warning(field, name)" class="warning">
            <TriangleAlert class="icon" aria-hidden="true" />{{ warning(field, name) }}
          </p>
        </template>
        <ServerSetting
          v-else-if="field.type === 'number' && field.role !== undefined"
          :field="field"
          :model-value="Number(config[name])"
          @update:model-value="(next) => set(name, next)"
        />
        <template v-else-if="field.type === 'number'">
          <NumberSetting
            :field="field"
            :model-value="Number(config[name])"
            @update:model-value="(next) => set(name, next)"
          />
          <p v-if="caution?.field === name" class="warning">
            <TriangleAlert class="icon" aria-hidden="true" />{{ field.label }} {{ caution.text }}.
          </p>
        </template>
        <UiSwitch
          v-else
          :label="field.label"
          :meaning="field.meaning"
          :model-value="config[name] === true"
          @update:model-value="(next) => set(name, next)"
        />
      </template>
    </RunFieldset>
  </div>
</template>

<style scoped>
.more[aria-expanded='true'] {
  color: var(--text);
  font-weight: 500;
}

.which {
  flex: 1;
  margin-left: var(--space-2);
  color: var(--text-3);
  font-size: var(--size-s);
  text-align: right;
}

.below {
  padding: 0 0 var(--space-2) 15px;
}

.warning {
  display: flex;
  gap: 6px;
  margin: 6px 0;
  color: var(--warn);
  font-size: var(--size-s);
}

.warning .icon {
  margin-top: 1px;
}
</style>
