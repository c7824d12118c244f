/** Derives client operations, open transactions and throughput from a world, live or past. */
import { operationKey, type OperationWorld, type World } from '#cluster/world/world.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { isUserSession, type Operation, type OperationResult } from '#protocols/log-service/operation.ts';
import { mostAdvancedServer } from './tables.ts';

export interface ParsedOperation extends Pick<OperationWorld, 'seq' | 'untilSeq'> {
  readonly key: string;
  readonly client: NodeId;
  readonly session: number;
  readonly sequence: number;
  /** Whether the user sent the operation, rather than the load generator. */
  readonly mine: boolean;
  readonly operation: Operation;
  /** `null` until the reply arrives. */
  readonly result: OperationResult | null;
  /** The request and reply times, virtual µs. */
  readonly from: number;
  readonly until: number | null;
  readonly lost: boolean;
}

/** The window over which throughput is measured, virtual µs. */
const THROUGHPUT_WINDOW_US = 10_000_000;

const parsedCache = new WeakMap<OperationWorld, ParsedOperation>();

/** Parses an operation. Caching by identity is safe, because the world replaces an operation when it changes. */
function parseWorldOperation(one: OperationWorld): ParsedOperation {
  let asked = parsedCache.get(one);
  if (asked === undefined) {
    const { client, session, sequence, from, until, lost, seq, untilSeq } = one;
    asked = {
      key: operationKey(one),
      client,
      session,
      sequence,
      mine: isUserSession(session),
      operation: JSON.parse(one.operation) as Operation,
      result: one.result === null ? null : (JSON.parse(one.result) as OperationResult),
      from,
      until,
      lost,
      seq,
      untilSeq,
    };
    parsedCache.set(one, asked);
  }
  return asked;
}

export function operationsOf(world: World): ParsedOperation[] {
  return [...world.operations.values()].map(parseWorldOperation).reverse();
}

export function isWaiting({ result, lost }: Pick<ParsedOperation, 'result' | 'lost'>): boolean {
  return result === null && !lost;
}

/** A transaction that the user has begun and, as far as the client knows, not ended. */
export interface OpenTransaction {
  readonly transaction: number;
  /** The number of confirmed writes. `underWay` counts the pending ones. */
  readonly writes: number;
  readonly underWay: number;
  readonly ending: 'commit' | 'abort' | null;
}

/**
 * Returns the user's open transactions on a client, latest first. Transactions older than the retained operations are
 * read from the most advanced server. They count as the user's, because the load generator never leaves one open that
 * long.
 */
export function openTransactions(world: World, client: NodeId): OpenTransaction[] {
  const open = new Map<number, { -readonly [K in keyof OpenTransaction]: OpenTransaction[K] }>();
  const over = new Set<number>();
  // The lowest transaction ID issued in a retained operation.
  let firstKept = Infinity;
  for (const one of world.operations.values()) {
    const { mine, operation, result, lost } = parseWorldOperation(one);
    if (result?.type === 'begun') firstKept = Math.min(firstKept, result.transaction);
    if (one.client !== client) continue;
    if (result?.type === 'begun' && mine) {
      open.set(result.transaction, { transaction: result.transaction, writes: 0, underWay: 0, ending: null });
    }
    if (!('transaction' in operation) || lost) continue;
    const about = open.get(operation.transaction);
    if (operation.type === 'write') {
      if (result?.type === 'done' && about !== undefined) about.writes++;
      else if (about !== undefined && result === null) about.underWay++;
    } else if (result?.type === 'refused') {
      // After a refusal, only the servers know whether the transaction is still open.
      open.delete(operation.transaction);
    } else if (result !== null) {
      over.add(operation.transaction);
    } else if (about !== undefined) {
      about.ending = operation.type;
    }
  }
  for (const { transaction, client: by, writes } of mostAdvancedServer(world)?.view?.replica?.database?.open ?? []) {
    if (by === client && transaction < firstKept && firstKept < Infinity)
      open.set(transaction, { transaction, writes, underWay: 0, ending: null });
  }
  return [...open.values()]
    .filter(({ transaction }) => !over.has(transaction))
    .sort((a, b) => b.transaction - a.transaction);
}

/** Returns the recent replies per virtual second, and the number of pending operations. */
export function throughput(world: World): { readonly perSecond: number; readonly underWay: number } {
  const { at, counters, operations } = world;
  let underWay = 0;
  let answered = 0;
  let earliest = at;
  for (const { result, lost, until } of operations.values()) {
    if (result === null && !lost) underWay++;
    if (until === null) continue;
    earliest = Math.min(earliest, until);
    if (until > at - THROUGHPUT_WINDOW_US) answered++;
  }
  // The world retains only the latest operations. If it has dropped some from the measuring period, measure over the
  // shorter period that the remaining ones cover.
  const areAll = operations.size === counters.invoked || earliest <= at - THROUGHPUT_WINDOW_US;
  const span = areAll ? Math.min(at, THROUGHPUT_WINDOW_US) : at - earliest;
  return { perSecond: span <= 0 ? 0 : (answered * 1_000_000) / span, underWay };
}
