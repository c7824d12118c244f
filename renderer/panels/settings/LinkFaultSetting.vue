<script setup lang="ts">
import type { CommandPlace } from '#contract/index.ts';
import type { FaultSettings, LinkFault } from '#engine/network/faults/fault.ts';
import type { Direction } from '#engine/network/topology.ts';
import { nameOf } from '#kit/protocol.ts';
import { settingsOf } from '#view/model/links.ts';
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

async function send(value: FaultSettings): Promise<CommandPlace | null> {
  let place: CommandPlace | null = null;
  for (const { from, to } of props.ways) {
    const what = `Change ${props.fault.label.toLowerCase()} from ${nameOf(from)} to ${nameOf(to)}`;
    place = await run.command({ type: 'link', from, to, settings: { [props.fault.name]: value } }, what);
    if (place === null) return null;
  }
  return place;
}
</script>

<template>
  <FaultFields v-model="settings" :fault="fault" />
</template>
