<script setup lang="ts">
/** A setting whose number stands for a server, which is chosen by its name. */
import { computed } from 'vue';
import { nameOf } from '#protocols/kit/protocol.ts';
import type { NumberRange } from '#protocols/kit/settings.ts';
import { rolesOf } from '#view/model/voters.ts';
import UiSelect from '../../components/UiSelect.vue';
import UiTip from '../../components/UiTip.vue';
import { useRun } from '../../stores/run.ts';

const { field } = defineProps<{ field: NumberRange }>();
const server = defineModel<number>({ required: true });

const run = useRun();
const servers = computed(() => run.nodes.filter((node) => rolesOf(run.world!, node).includes(field.role!)));
const choices = computed(() => [
  { value: '0', label: 'Nobody' },
  ...servers.value.map((node) => ({ value: String(node), label: nameOf(node) })),
]);
</script>

<template>
  <UiTip :text="field.meaning" side="right">
    <h3 class="flex-row muted-text">{{ field.label }}</h3>
  </UiTip>
  <UiSelect
    :label="field.label"
    :choices="choices"
    :model-value="String(servers.includes(server) ? server : 0)"
    @update:model-value="(next) => (server = Number(next))"
  />
</template>

<style scoped>
h3 {
  height: 26px;
}
</style>
