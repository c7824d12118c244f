<script setup lang="ts">
import { computed } from 'vue';
import type { LossCause } from '#cluster/events/events.ts';
import { lossCauses } from '#cluster/network/packet.ts';
import { useRun } from '../../stores/run.ts';

const words: Record<LossCause, string> = {
  loss: 'at random on a link',
  cut: 'at a cut',
  dead: 'because the receiver was down',
  corrupt: 'because of a wrong checksum',
  queue: 'because a queue was full',
  dropped: 'dropped by hand',
  broken: 'when a connection broke',
};

const run = useRun();
const causes = computed(() => {
  const lost = run.world?.counters.lost;
  return lost === undefined
    ? []
    : lossCauses.filter((cause) => lost[cause] > 0).map((cause) => ({ cause, count: lost[cause] }));
});
const text = computed(() => `Lost ${causes.value.map(({ cause, count }) => `${count} ${words[cause]}`).join(', ')}.`);
const tcp = computed(() => {
  const { world } = run;
  if (world?.transport !== 'tcp') return null;
  let waiting = 0;
  for (const { waits } of world.packets.values()) if (waits !== undefined) waiting++;
  return `TCP: ${world.counters.resent ?? 0} resent, ${waiting} waiting`;
});
</script>

<template>
  <p v-if="causes.length > 0" class="lost">{{ text }}</p>
  <p v-if="tcp !== null" class="lost">
    {{ tcp }}. A number on a packet counts those that wait there for a resend. ↻ marks a resent packet.
  </p>
</template>
