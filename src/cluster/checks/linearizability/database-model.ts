import {
  applyOperation,
  createDatabase,
  forkDatabase,
  readKey,
  type Database,
} from '#protocols/log-service/database/database.ts';
import { KEYS_MAX } from '#protocols/log-service/database/register.ts';
import { sessionOf } from '#protocols/log-service/database/sessions.ts';
import { OPEN_MAX } from '#protocols/log-service/database/transactions.ts';
import { pagedEntries } from '#util/paged.ts';
import type { Call } from './history.ts';
import { hasLocalReads } from './local-reads.ts';
import { changesNothing, type SequentialModel, type OperationOutcome, type AccessedObjects } from './model.ts';
import { sightings, valueName } from './seen.ts';

/** If commits touch more objects than this in total, all operations are treated as conflicting. */
const COMMITTED_MAX = 1_000_000;

interface TransactionFacts {
  /** A `begin` returned this transaction's ID. */
  begun: boolean;
  /** One of its operations was refused. */
  refused: boolean;
  /** A client read a value that this transaction wrote. */
  seen: boolean;
  commits: number;
  /** The object names of the keys that the transaction writes and some operation reads. */
  readonly keys: Set<string>;
}

interface HistoryFacts {
  readonly clients: ReadonlyMap<string, number>;
  readonly transactions: ReadonlyMap<number, TransactionFacts>;
  /** Some operation names a transaction ID that no `begin` returned. */
  readonly guessed: boolean;
  readonly seen: ReadonlyMap<string, unknown>;
  /** Keys that some operation reads. The values of other keys are irrelevant. */
  readonly read: ReadonlySet<string>;
  /** Whether the database could reach a size limit, in which case all operations conflict. */
  readonly crowded: boolean;
}

export function databaseModel(calls: readonly Call[]): SequentialModel<Database> {
  const study = analyzeHistory(calls);
  // A wrong choice shows late if a commit or a stale read depends on it.
  const looksAhead = study.transactions.size > 0 || hasLocalReads(calls);
  return {
    initial: createDatabase(),
    perform: (db, call) => perform(study, db, call),
    keyOf: (db) => keyOf(study, db),
    touched: (call) => touched(study, call),
    kindOf: (call) => kindOf(study, call),
    ...(looksAhead && { values: { held: readKey, leadsTo: (held, read) => held === read } }),
  };
}

function analyzeHistory(calls: readonly Call[]): HistoryFacts {
  const seen = sightings(calls);
  const clients = new Map<string, number>();
  const transactions = new Map<number, TransactionFacts>();
  const keys = new Set<string>();
  const read = new Set<string>();
  for (const { client, operation } of calls) {
    if (!clients.has(client)) clients.set(client, clients.size + 1);
    if ('key' in operation) keys.add(operation.key);
    if (operation.type === 'get' || operation.type === 'cas') read.add(operation.key);
    if (!('transaction' in operation) || transactions.has(operation.transaction)) continue;
    transactions.set(operation.transaction, { begun: false, refused: false, seen: false, commits: 0, keys: new Set() });
  }
  for (const { operation, result } of calls) {
    const begun = result?.type === 'begun' && transactions.get(result.transaction);
    if (begun) begun.begun = true;
    if (!('transaction' in operation)) continue;
    const known = transactions.get(operation.transaction)!;
    if (result?.type === 'refused') known.refused = true;
    if (operation.type === 'commit') known.commits++;
    if (operation.type !== 'write') continue;
    if (read.has(operation.key)) known.keys.add(keyName(operation.key));
    if (seen.has(valueName(operation.key, operation.value))) known.seen = true;
  }
  const all = [...transactions.values()];
  const committed = all.reduce((sum, known) => sum + known.commits * known.keys.size, 0);
  const crowded = mostOpen(calls) > OPEN_MAX || keys.size > KEYS_MAX || committed > COMMITTED_MAX;
  return { clients, transactions, seen, read, crowded, guessed: all.some(({ begun }) => !begun) };
}

/** Returns an upper bound on the transactions that are open at once, in any order that explains the answers. */
function mostOpen(calls: readonly Call[]): number {
  const changes = calls.flatMap(({ operation: { type }, result, invoked, returned }) => {
    if (type === 'begin') return [{ at: invoked, by: 1 }];
    return (type === 'commit' || type === 'abort') && result?.type === 'done' ? [{ at: returned, by: -1 }] : [];
  });
  let [open, most] = [0, 0];
  for (const { by } of changes.sort((a, b) => a.at - b.at || b.by - a.by)) most = Math.max(most, (open += by));
  return most;
}

function perform({ clients }: HistoryFacts, db: Database, { client, operation }: Call): OperationOutcome<Database> {
  if (operation.type === 'get') return { state: db, result: { type: 'value', value: readKey(db, operation.key) } };
  if (operation.type === 'append') throw new RangeError('the database has no append');
  const number = clients.get(client)!;
  const state = forkDatabase(db);
  // The search applies each operation once, so use the next sequence number to bypass deduplication.
  const sequence = (sessionOf(db.sessions, number, 0)?.sequence ?? 0) + 1;
  const result = applyOperation(state, number, 0, sequence, operation);
  const changed = result.type !== 'refused' && !(result.type === 'swapped' && !result.swapped);
  return { state: changed ? state : db, result };
}

/**
 * Returns a string that identifies a database state. It covers only the data that the history's operations can observe.
 */
function keyOf({ transactions: named, read, crowded }: HistoryFacts, { transactions, register }: Database): string {
  const open = [...pagedEntries(transactions.open)]
    .filter(([id]) => crowded || named.has(id))
    .map(([id, { client, writes }]) => [id, client, ...writes.map(({ key, value }) => [key, value])]);
  const entries = [...pagedEntries(register.buckets)]
    .flatMap(([, bucket]) => bucket.map(({ key, value }) => [key, value] as const))
    .filter(([key]) => crowded || read.has(key));
  return JSON.stringify([transactions.next, open, entries.sort(([a], [b]) => (a < b ? -1 : 1))]);
}

function touched(study: HistoryFacts, call: Call): AccessedObjects {
  const all = study.crowded ? ['all'] : objectsOf(study, call);
  return changesNothing(call) ? { reads: all, writes: [] } : { reads: [], writes: all };
}

function objectsOf({ transactions, guessed }: HistoryFacts, { operation, result }: Call): string[] {
  if (operation.type === 'begin') {
    // An unanswered `begin` may have started a transaction whose ID no client received.
    return ['IDs', result?.type === 'begun' ? `#${result.transaction}` : guessed ? 'guessed' : 'IDs'];
  }
  if (!('transaction' in operation)) return [keyName(operation.key)];
  const { begun, keys } = transactions.get(operation.transaction)!;
  const transaction = begun ? `#${operation.transaction}` : 'guessed';
  return operation.type === 'commit' && result?.type !== 'refused' ? [transaction, ...keys] : [transaction];
}

function kindOf({ transactions, guessed, seen, crowded }: HistoryFacts, { client, operation }: Call): string | null {
  if (operation.type === 'get') return null;
  if (operation.type === 'begin') return guessed || crowded ? `begin ${client}` : 'begin';
  const kind = JSON.stringify([operation, 'transaction' in operation ? client : '']);
  if (crowded) return kind;
  if (!('transaction' in operation)) return seen.has(valueName(operation.key, operation.value)) ? kind : null;
  const known = transactions.get(operation.transaction)!;
  if (known.refused) return kind;
  const noticed = operation.type === 'write' ? seen.has(valueName(operation.key, operation.value)) : known.seen;
  return noticed ? kind : null;
}

function keyName(key: string): string {
  return `key ${key}`;
}
