<script setup lang="ts">
import type { FaultSettings, LinkFault } from '#engine/network/faults/fault.ts';
import { everyFault } from '#engine/network/settings.ts';
import { useRun } from '../../stores/run.ts';
import FaultFields from './FaultFields.vue';
import { useDraft } from './use-draft.ts';

const props = defineProps<{ fault: LinkFault }>();
const run = useRun();

const settings = useDraft<FaultSettings>(
  () => everyFault(run.world!.network)[props.fault.name]!,
  (value) =>
    run.command(
      { type: 'network', settings: { [props.fault.name]: value } },
      `Change ${props.fault.label.toLowerCase()}`,
    ),
);
</script>

<template>
  <FaultFields v-model="settings" :fault="fault" />
</template>
