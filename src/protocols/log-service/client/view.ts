import { describeOperation } from '../operation.ts';
import type { Json, NodeView } from '#protocols/kit/protocol.ts';
import { numberOf, sessionOf } from './state.ts';
import type { LogClientState } from './state.ts';

const WAITING_SHOWN = 8;

export function viewClient(state: LogClientState): NodeView {
  const count = state.waiting.length;
  const waiting = state.waiting.slice(0, WAITING_SHOWN).map((n) => {
    const { sequence, pending } = sessionOf(state, n);
    const { operation, server, attempts, pinned } = pending!;
    return { session: numberOf(state, n), sequence, text: describeOperation(operation), server, attempts, pinned };
  });
  return {
    roles: [],
    leading: false,
    status: count === 0 ? 'waits for nothing' : `waits for ${count} ${count === 1 ? 'answer' : 'answers'}`,
    slots: [],
    client: { waiting, waitingCount: count, done: state.done },
  };
}

export function memoryOfClient(state: LogClientState): Json {
  const sessions = [...state.sessions]
    .sort(([a], [b]) => a - b)
    .map(([n, { sequence, pending, plan }]) => [
      numberOf(state, n),
      {
        operations: sequence,
        waiting: pending && {
          operation: describeOperation(pending.operation),
          server: pending.server,
          attempts: pending.attempts,
        },
        transaction: plan && { number: plan.transaction, writes: plan.writes },
      },
    ]);
  return {
    life: state.incarnation,
    servers: state.servers,
    leader: state.leader,
    answered: state.done,
    sessions: Object.fromEntries(sessions) as Json,
  };
}
