<script setup lang="ts">
import { linkList } from '#cluster/events/fault-text.ts';
import type { FaultSettings, LinkFault } from '#cluster/network/faults/fault.ts';
import type { Direction } from '#cluster/network/topology.ts';
import { changeLink } from '../../actions/link-actions.ts';
import { useRun } from '../../stores/run.ts';
import FaultFields from './FaultFields.vue';
import { useDraft } from './use-draft.ts';

/** `ways`: the directions of a link to change; `null` for the whole network. */
const { fault, current, ways } = defineProps<{
  fault: LinkFault;
  current: FaultSettings;
  ways: readonly Direction[] | null;
}>();
const run = useRun();

const settings = useDraft<FaultSettings>(
  () => current,
  (value) => {
    const change = { [fault.name]: value };
    const what = `Change ${fault.label.toLowerCase()}`;
    return ways === null
      ? run.command({ type: 'network', settings: change }, what)
      : changeLink(run, ways, change, `${what} on ${linkList(ways)}`);
  },
);
</script>

<template>
  <FaultFields v-model="settings" :fault="fault" :move="ways === null ? 'network' : 'link'" />
</template>
