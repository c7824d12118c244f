/** Formats a log and a database as trees for the inspector. */
import { viewDatabase } from '#protocols/log-service/database/database.ts';
import type { Database } from '#protocols/log-service/database/tables.ts';
import type { Json } from '#util/json.ts';
import { getPaged, latestPaged, type Paged } from '#util/paged.ts';

/** Maximum number of log entries in the inspector, which shows the latest. */
const TREE_ENTRIES_MAX = 100;

export type Tree = { [key: string]: Json };

export function logTree<Entry>(log: Paged<Entry>, format: (entry: Entry) => string): Tree {
  return Object.fromEntries(latestPaged(log, TREE_ENTRIES_MAX).map((index) => [index, format(getPaged(log, index)!)]));
}

export function storedLogTree<Entry>(log: ReadonlyMap<number, Entry>, format: (entry: Entry) => string): Tree {
  const latest = [...log].sort(([a], [b]) => b - a).slice(0, TREE_ENTRIES_MAX);
  return Object.fromEntries(latest.map(([index, entry]) => [index, format(entry)]));
}

export function databaseTree(database: Database): Json {
  const { next, openCount, committed, entryCount, entries } = viewDatabase(database);
  const latest: Tree = {};
  for (const { key, value } of entries) latest[key] = value;
  return { next, open: openCount, committed, entries: entryCount, latest };
}
