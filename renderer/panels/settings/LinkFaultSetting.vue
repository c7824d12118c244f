<script setup lang="ts">
import type { CommandPlace } from '#contract/index.ts';
import { linkList } from '#engine/cluster/events/fault-text.ts';
import type { FaultSettings, LinkFault } from '#engine/network/faults/fault.ts';
import type { Direction } from '#engine/network/topology.ts';
import { settingsOf } from '#view/model/links.ts';
import { changeLink } from '../../actions/link-actions.ts';
import { useRun } from '../../stores/run.ts';
import FaultFields from './FaultFields.vue';
import { useDraft } from './use-draft.ts';

/** `ways`: the directions to change. The first one's settings are displayed. */
const props = defineProps<{ fault: LinkFault; ways: readonly Direction[] }>();
const run = useRun();

const settings = useDraft<FaultSettings>(
  () => settingsOf(run.world!, props.ways[0]!.from, props.ways[0]!.to)[props.fault.name]!,
  send,
);

function send(value: FaultSettings): Promise<CommandPlace | null> {
  const what = `Change ${props.fault.label.toLowerCase()} on ${linkList(props.ways)}`;
  return changeLink(run, props.ways, { [props.fault.name]: value }, what);
}
</script>

<template>
  <FaultFields v-model="settings" :fault="fault" />
</template>
