import { appended } from '#util/appended.ts';
import { createArchive, forkPaged, getPaged, setPaged, type Paged } from '#util/paged.ts';
import { EMPTY_SORTED, getSorted, withSorted, type SortedMap } from '#util/sorted-map.ts';
import { createBounded, forkBounded, getBounded, setBounded, type Bounded } from '#util/bounded.ts';
import type { Check, Violation } from '#protocols/kit/proofs/checker.ts';
import { nameOf, type Effect, type Json, type NodeId } from '#protocols/kit/protocol.ts';
import { both, NO_EVENT, violationOf } from '#protocols/kit/proofs/violation.ts';
import { textOf, type LogCommand } from '../command.ts';
import { createDatabase, forkDatabase, resultOf, type Database } from '../database/database.ts';
import { describeOperation, describeResult, type Operation, type OperationResult } from '../operation.ts';
import { sessionKey } from '../database/sessions.ts';

/** Number of sessions and transaction IDs that an engine which `forgets` remembers. */
const NAMES_MAX = 20_000;
/** Number of slots whose first snapshot is kept whole. Of an earlier one, only a hash is kept. */
const SNAPSHOTS_MAX = 8;

interface InvokedOperation {
  readonly sequence: number;
  readonly operation: Operation;
  /** The highest transaction ID that the client had received before this operation. */
  readonly highestId: number;
  readonly seq: number;
}

/** Immutable, so that forks can share it. */
interface SessionFacts {
  /** The latest operations, oldest first. */
  readonly asked: readonly InvokedOperation[];
  readonly waiting: InvokedOperation | null;
  /** The key in `operations` of the latest operation before `asked`; 0 if there is none. */
  readonly earlier: number;
}

/** An operation that has left `asked`. `earlier` leads to the one before it in the session. */
interface EarlierOperation extends Pick<InvokedOperation, 'sequence' | 'operation'> {
  readonly earlier: number;
}

interface SnapshotFact {
  readonly upTo: number;
  readonly node: NodeId;
  readonly database: Json;
  readonly seq: number;
}

export interface ClientFacts {
  readonly forgets: boolean;
  /** The operations that have left their session's `asked`, numbered from 1 to `operationCount`. */
  readonly operations: Paged<EarlierOperation>;
  operationCount: number;
  /** The key is `sessionKey`. */
  readonly sessions: Bounded<SessionFacts>;
  readonly ids: Bounded<{ readonly name: string; readonly seq: number }>;
  readonly highestId: Map<NodeId, { readonly id: number; readonly seq: number }>;
  /** The first snapshot seen of each recent slot, oldest first. */
  snapshots: readonly SnapshotFact[];
  /** The first snapshot of each earlier slot, by slot. */
  snapshotHashes: SortedMap<number, { readonly hash: number; readonly node: NodeId; readonly seq: number }>;
  /** The result of applying the log in order. Every replica must agree with it. */
  readonly reference: { readonly database: Database };
}

type Of<Type extends Effect<unknown>['type']> = Extract<Effect<unknown>, { type: Type }>;

/** Number of operations that a session has at hand. A duplicate of an earlier one may still be chosen. */
const ASKED_MAX = 8;

export const clientChecks: readonly Check[] = [
  {
    name: 'OnceInEffect',
    meaning: 'A client is answered what its operation came to when it took effect, once, in the order of the log.',
  },
  { name: 'IdsUnique', meaning: 'No two transactions share an ID.' },
  { name: 'IdsNeverFall', meaning: 'A client that has been given an ID is given a higher one when it asks again.' },
];

export function createClientFacts(forgets: boolean): ClientFacts {
  const max = forgets ? NAMES_MAX : Infinity;
  return {
    forgets,
    operations: createArchive(),
    operationCount: 0,
    sessions: createBounded(max),
    ids: createBounded(max),
    highestId: new Map(),
    snapshots: [],
    snapshotHashes: EMPTY_SORTED,
    reference: { database: createDatabase() },
  };
}

export function forkClientFacts(facts: ClientFacts): ClientFacts {
  const { forgets, operations, operationCount, sessions, ids, highestId, snapshots, snapshotHashes, reference } = facts;
  return {
    forgets,
    operations: forkPaged(operations),
    operationCount,
    sessions: forkBounded(sessions),
    ids: forkBounded(ids),
    highestId: new Map(highestId),
    snapshots,
    snapshotHashes,
    reference: { database: forkDatabase(reference.database) },
  };
}

/**
 * Whether a client requested the command. Also true if an earlier engine may have forgotten the request.
 * @param text a command text to look for in the session, instead of the command itself
 */
export function wasRequested(facts: ClientFacts, command: LogCommand, text?: string): boolean {
  const { sessions, operations, forgets } = facts;
  if (command.type !== 'operation') return false;
  const { client, session, sequence } = command;
  const known = getBounded(sessions, sessionKey(client, session));
  if (known === undefined) return sessions.first > 0;
  const { asked } = known;
  if (sequence < asked[0]!.sequence) {
    if (forgets) return true;
    let one = getPaged(operations, known.earlier);
    while (one !== undefined && one.sequence > sequence) one = getPaged(operations, one.earlier);
    if (one?.sequence !== sequence) return false;
    const { operation } = one;
    return text === undefined
      ? isSameOperation(operation, command.operation)
      : textOf({ ...command, operation }) === text;
  }
  if (text !== undefined)
    return asked.some((one) => textOf({ ...command, sequence: one.sequence, operation: one.operation }) === text);
  for (let i = asked.length - 1; i >= 0; i--)
    if (asked[i]!.sequence === sequence && isSameOperation(asked[i]!.operation, command.operation)) return true;
  return false;
}

/** Equivalent to comparing the commands' texts, but avoids formatting operations. */
export function isSameCommand(one: LogCommand, other: LogCommand): boolean {
  if (one.type !== 'operation' || other.type !== 'operation')
    return one.type === other.type && textOf(one) === textOf(other);
  const { client, session, sequence } = one;
  return (
    client === other.client &&
    session === other.session &&
    sequence === other.sequence &&
    isSameOperation(one.operation, other.operation)
  );
}

interface OperationFields extends Pick<Operation, 'type'> {
  readonly transaction?: number;
  readonly key?: string;
  readonly expected?: string | null;
  readonly value?: string;
}

/** The result must match a comparison of the operations' texts, which would be slower. */
function isSameOperation(one: OperationFields, other: OperationFields): boolean {
  return (
    one.type === other.type &&
    one.key === other.key &&
    one.value === other.value &&
    one.transaction === other.transaction &&
    one.expected === other.expected
  );
}

export function onInvoke(
  facts: ClientFacts,
  seq: number,
  node: NodeId,
  { session, sequence, operation }: Of<'invoke'>,
): null {
  const waiting = {
    sequence,
    operation: JSON.parse(operation) as Operation,
    highestId: facts.highestId.get(node)?.id ?? 0,
    seq,
  };
  const key = sessionKey(node, session);
  const known = getBounded(facts.sessions, key);
  let earlier = known?.earlier ?? 0;
  if (known?.asked.length === ASKED_MAX && !facts.forgets) {
    const oldest = known.asked[0]!;
    setPaged(facts.operations, ++facts.operationCount, {
      sequence: oldest.sequence,
      operation: oldest.operation,
      earlier,
    });
    earlier = facts.operationCount;
  }
  setBounded(facts.sessions, key, {
    asked: appended(known?.asked.slice(1 - ASKED_MAX) ?? [], waiting),
    waiting,
    earlier,
  });
  return null;
}

/**
 * Checks OnceInEffect, IdsUnique and IdsNeverFall. Reads may bypass the log, so the linearizability check covers them.
 */
export function onReturn(facts: ClientFacts, seq: number, node: NodeId, effect: Of<'return'>): Violation | null {
  const { session, sequence } = effect;
  const key = sessionKey(node, session);
  const known = getBounded(facts.sessions, key);
  const waiting = known?.waiting ?? null;
  const expected = resultOf(facts.reference.database, node, session, sequence);
  if (
    known !== undefined &&
    waiting?.sequence === sequence &&
    expected !== null &&
    expected.type !== 'begun' &&
    jsonOf(expected) === effect.result
  ) {
    setBounded(facts.sessions, key, { asked: known.asked, waiting: null, earlier: known.earlier });
    return null;
  }
  const result = JSON.parse(effect.result) as OperationResult;
  const name = `${nameOf(node)}.${session}#${sequence}`;
  const wrong = (text: string, ofEngine3: string): Violation =>
    violationOf('OnceInEffect', 0, text, [waiting?.seq ?? NO_EVENT, seq], ofEngine3);
  // An earlier engine may have forgotten the session.
  if (known === undefined && facts.sessions.first > 0) return null;
  if (known === undefined || waiting?.sequence !== sequence) {
    const answer = describeResult(result);
    return wrong(
      `${nameOf(node)} was not waiting for the response to ${name}: ${answer}`,
      `${name} was answered ${answer}, but was not waited for`,
    );
  }
  setBounded(facts.sessions, key, { asked: known.asked, waiting: null, earlier: known.earlier });
  const { operation } = waiting;
  const violation =
    result.type === 'begun' ? checkId(facts, seq, node, name, result.transaction, waiting.highestId) : null;
  if (operation.type === 'get') return violation;
  if (expected !== null && describeResult(expected) === describeResult(result)) return violation;
  const asked = `${name} ${describeOperation(operation)}`;
  const [got, before] = [
    `the response to ${asked} was ${describeResult(result)}`,
    `${asked} was answered ${describeResult(result)}`,
  ];
  if (expected === null)
    return both(
      violation,
      wrong(`${got}, but the operation had not taken effect`, `${before}, but had not been chosen`),
    );
  return both(
    violation,
    wrong(
      `${got}, but its result is ${describeResult(expected)}`,
      `${before}, but came to ${describeResult(expected)}`,
    ),
  );
}

function jsonOf(result: OperationResult): string {
  return result.type === 'done' ? '{"type":"done"}' : JSON.stringify(result);
}

function checkId(
  facts: ClientFacts,
  seq: number,
  node: NodeId,
  name: string,
  id: number,
  before: number,
): Violation | null {
  const earlier = getBounded(facts.ids, id);
  if (earlier !== undefined) {
    const given = `${name} was given transaction #${id}, which`;
    return violationOf(
      'IdsUnique',
      0,
      `${given} ${earlier.name} already had`,
      [earlier.seq, seq],
      `${given} ${earlier.name} had been given`,
    );
  }
  setBounded(facts.ids, id, { name, seq });
  const highest = facts.highestId.get(node);
  if (highest === undefined || id > highest.id) facts.highestId.set(node, { id, seq });
  if (id > before) return null;
  const given = `${name} was given transaction #${id}, but ${nameOf(node)}`;
  const events = [getBounded(facts.ids, before)?.seq ?? NO_EVENT, seq];
  return violationOf(
    'IdsNeverFall',
    0,
    `${given} already had #${before} when it asked`,
    events,
    `${given} had been given #${before} before it asked`,
  );
}

/** Two multiplicative hashes in the manner of FNV-1a, joined to 53 bits. */
function hashOf(database: Json): number {
  const text = JSON.stringify(database);
  let [low, high] = [0x811c9dc5 | 0, text.length];
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i);
    low = Math.imul(low ^ code, 0x01000193);
    high = Math.imul(high ^ code ^ (low >>> 15), 0x5bd1e995);
  }
  return (high >>> 11) * 2 ** 32 + (low >>> 0);
}

function keepSnapshot(facts: ClientFacts, snapshot: SnapshotFact): void {
  if (facts.snapshots.length === SNAPSHOTS_MAX && !facts.forgets) {
    const { upTo, node, database, seq } = facts.snapshots[0]!;
    facts.snapshotHashes = withSorted(facts.snapshotHashes, upTo, { hash: hashOf(database), node, seq });
  }
  facts.snapshots = [...facts.snapshots, snapshot].slice(-SNAPSHOTS_MAX);
}

/** SameState: a snapshot must equal the first snapshot of the same slot. */
export function checkSnapshot(
  facts: ClientFacts,
  seq: number,
  node: NodeId,
  { upTo, database }: { readonly upTo: number; readonly database: Json },
): Violation | null {
  const first = facts.snapshots.find((snapshot) => snapshot.upTo === upTo);
  if (first === undefined) {
    const earlier = getSorted(facts.snapshotHashes, upTo);
    if (earlier === undefined) keepSnapshot(facts, { upTo, node, database, seq });
    if (earlier === undefined || earlier.hash === hashOf(database)) return null;
    const saved = `saved ${JSON.stringify(database)}, but ${nameOf(earlier.node)} saved another state`;
    return violationOf('SameState', upTo, `with the log applied up to ${upTo}, ${nameOf(node)} ${saved}`, [
      earlier.seq,
      seq,
    ]);
  }
  // The monitor decodes identical bytes to the same object.
  if (first.database === database) return null;
  const [own, other] = [JSON.stringify(database), JSON.stringify(first.database)];
  if (own === other) return null;
  const saved = `saved ${own}, but ${nameOf(first.node)} saved ${other}`;
  const text = `with the log applied up to ${upTo}, ${nameOf(node)} ${saved}`;
  return violationOf(
    'SameState',
    upTo,
    text,
    [first.seq, seq],
    `${nameOf(node)} has applied the slots up to ${upTo} and ${saved}`,
  );
}
