/** The packet kinds hidden on the stage and in the story. Gossip is hidden by default. */
import { defineStore } from 'pinia';
import { computed, shallowRef, watch } from 'vue';
import { gossipIn } from '#protocols/kit/protocol.ts';
import { useRun } from './run.ts';
import { useUi } from './ui.ts';

export const usePacketKinds = defineStore('kinds', () => {
  const run = useRun();
  const ui = useUi();
  /** The hidden kinds, as indices into the protocol's messages. */
  const chosen = shallowRef<ReadonlySet<number>>(new Set());
  const isByHand = computed(() => run.world?.byHand === true);
  /** The kinds that the user hid, plus refusals during a presentation in time. */
  const hidden = computed<ReadonlySet<number>>(() =>
    ui.presenting && !isByHand.value ? new Set([...chosen.value, ...of('refuse')]) : chosen.value,
  );

  /** The gossip timer, while gossip is hidden. */
  const hiddenTimer = computed(() => {
    const { gossip } = run.face;
    return hidden.value.has(run.protocol.messages.findIndex(({ name }) => name === gossip?.kind))
      ? gossip?.timer
      : undefined;
  });

  function of(wanted: string): number[] {
    return run.protocol.messages.flatMap(({ family }, kind) => (family === wanted ? [kind] : []));
  }

  function toggle(kind: number): void {
    const next = new Set(chosen.value);
    if (!next.delete(kind)) next.add(kind);
    chosen.value = next;
  }

  watch(
    () => run.protocol,
    ({ messages }) => (chosen.value = gossipIn(messages)),
    { immediate: true },
  );

  return { hidden, hiddenTimer, toggle };
});
