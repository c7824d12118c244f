/** The leader or candidate for which clicks in the logs act, By hand. */
import { defineStore } from 'pinia';
import { computed, shallowRef, watch } from 'vue';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { actingServer, hasLogSteps, isContender, type PickedServer } from '#view/model/by-hand/acting-server.ts';
import { useRun } from '../run.ts';
import { useSelection } from '../selection.ts';

export const useActing = defineStore('acting', () => {
  const run = useRun();
  const selection = useSelection();
  const picked = shallowRef<PickedServer | null>(null);
  const hasLogs = computed(() => run.world !== null && hasLogSteps(run.world));
  const node = computed(() => (hasLogs.value ? actingServer(run.world!, picked.value) : null));

  /** Ignores a server that neither leads nor stands. */
  function pick(one: NodeId | null): void {
    if (one !== null && hasLogs.value && isContender(run.world!, one))
      picked.value = { node: one, seq: run.world!.seq };
  }

  watch(() => selection.node, pick);
  watch(
    () => picked.value !== null && run.world !== null && run.world.seq < picked.value.seq,
    (isAhead) => isAhead && (picked.value = null),
  );

  return { picked, hasLogs, node, pick };
});
