import { defineStore } from 'pinia';
import { computed, ref, watch } from 'vue';
import type { CommandPlace } from '#session/contract/contract.ts';
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import type { Operation, ReadMode } from '#protocols/log-service/operation.ts';
import { canSendOperation } from './can-send-operation.ts';
import { useRun } from './run.ts';

export type DatabaseFormName = 'get' | 'put' | 'cas' | 'transaction';
/** The servers' copies, the form with the user's requests, or the requests of all clients. */
export type DatabaseViewName = 'tables' | 'mine' | 'all';
/** The server that the client contacts first: the presumed leader, or a given one. */
export type TargetServer = 'leader' | NodeId;

export const useDatabase = defineStore('database', () => {
  const run = useRun();
  const wanted = ref<NodeId | null>(null);
  const wantedServer = ref<TargetServer>('leader');
  /** The read mode of a get; `config` uses the protocol's setting. */
  const reads = ref<ReadMode | 'config'>('config');
  const wantedForm = ref<DatabaseFormName>('transaction');
  /** The selected form. A user's program has no transactions, so it gets the put form instead. */
  const form = computed<DatabaseFormName>({
    get: () => (run.program !== null && wantedForm.value === 'transaction' ? 'put' : wantedForm.value),
    set: (next) => (wantedForm.value = next),
  });
  /** The selected transaction; `null` means the latest open one. */
  const transaction = ref<number | null>(null);
  const view = ref<DatabaseViewName>('tables');
  const wantsFocus = ref(false);

  /** The client that sends requests; `null` if the protocol has none. */
  const client = computed({
    get: () => (wanted.value !== null && run.clients.includes(wanted.value) ? wanted.value : (run.clients[0] ?? null)),
    set: (next) => {
      wanted.value = next;
      transaction.value = null;
    },
  });
  const server = computed<TargetServer>({
    get: () =>
      wantedServer.value === 'leader' || run.nodes.includes(wantedServer.value) ? wantedServer.value : 'leader',
    set: (next) => (wantedServer.value = next),
  });

  /** Makes a client send the operation over the simulated network. */
  async function operate(operation: Operation, by = client.value): Promise<CommandPlace | null> {
    if (by === null || !canSendOperation(run, operation)) return null;
    const request = {
      type: 'operate',
      operation,
      ...(server.value !== 'leader' && { server: server.value }),
      ...(operation.type === 'get' && run.program === null && reads.value !== 'config' && { reads: reads.value }),
    };
    return run.command({ type: 'request', node: by, request }, `Send the request through ${nameOf(by)}`);
  }

  function focusForm(): void {
    view.value = 'mine';
    wantsFocus.value = true;
  }

  // By hand, the step picks a free client, whose answers and transactions the panel then shows.
  watch(
    () => run.world?.byHand && run.world.userRequests.at(-1)?.seq,
    (seq) => {
      const node = run.world?.userRequests.at(-1)?.node;
      if (seq && run.clients.includes(node!)) wanted.value = node!;
    },
  );
  watch(
    () => run.session?.run,
    () => {
      wanted.value = transaction.value = null;
      wantedServer.value = 'leader';
    },
  );

  return { client, server, reads, form, transaction, view, wantsFocus, focusForm, operate };
});
