<script setup lang="ts">
/** A fault's form, generated from its field descriptions. A new fault needs no change here. */
import { computed } from 'vue';
import type { Fault, FaultSettings, FieldValue } from '#cluster/network/faults/fault.ts';
import ChoiceSetting from './ChoiceSetting.vue';
import { patchOfFault, shownFields } from './fault-fields.ts';
import LatencyCurve from './LatencyCurve.vue';
import ListSetting from './ListSetting.vue';
import NumberSetting from './NumberSetting.vue';
import RunFieldset from './RunFieldset.vue';

const props = defineProps<{ fault: Fault; move: 'network' | 'link' | 'fault' }>();
const settings = defineModel<FaultSettings>({ required: true });

const fields = computed(() => shownFields(props.fault, settings.value));
const lastChoice = computed(() => fields.value.findLastIndex(([, { type }]) => type === 'choice'));

function set(name: string, value: FieldValue): void {
  settings.value = { ...settings.value, ...patchOfFault(props.fault, settings.value, name, value) };
}
</script>

<template>
  <RunFieldset class="fault" :move="move" :data-fault="fault.name" :data-setting="fault.label">
    <template v-for="([name, field], i) in fields" :key="name">
      <template v-if="field.type === 'choice'">
        <ChoiceSetting
          :label="field.label"
          :meaning="field.meaning"
          :choices="field.choices"
          :model-value="String(settings[name])"
          @update:model-value="(next) => set(name, next)"
        />
        <LatencyCurve v-if="fault.name === 'latency' && i === lastChoice" :settings="settings" />
      </template>
      <NumberSetting
        v-else-if="field.type === 'number'"
        :field="field"
        :model-value="Number(settings[name])"
        @update:model-value="(next) => set(name, next)"
      />
      <ListSetting
        v-else
        :field="field"
        :model-value="settings[name] as readonly number[]"
        @update:model-value="(next) => set(name, next)"
      />
    </template>
  </RunFieldset>
</template>
