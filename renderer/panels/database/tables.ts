import type { NodeWorld, World } from '#cluster/world/world.ts';
import { isClient, type DatabaseView, type NodeId, type MemberStatus } from '#protocols/kit/protocol.ts';
import { plural } from '#util/plural.ts';
import { leadingOf } from '#view/model/leader.ts';

export interface ReplicaStatus {
  readonly node: NodeId;
  readonly up: boolean;
  /** Whether the server has reported its state. */
  readonly seen: boolean;
  readonly leads: boolean;
  /** The server still claims to lead, but another leader has a higher rank. */
  readonly deposed: boolean;
  readonly memberStatus: MemberStatus;
  readonly applied: number;
  /** The number of applied slots by which the server trails the most advanced one. */
  readonly lag: number;
  /** Whether the first missing slot was chosen long enough ago that the server should have it. */
  readonly late: boolean;
}

export interface DatabaseCell {
  readonly text: string;
  /** Compared with the most advanced server. `unseen` if this server's view does not include the value. */
  readonly state: 'same' | 'different' | 'unseen';
  readonly title: string;
}

export interface DatabaseColumn {
  readonly label: string;
  readonly cells: readonly DatabaseCell[];
}

export interface DatabaseTables {
  readonly servers: readonly ReplicaStatus[];
  readonly counters: readonly DatabaseColumn[];
  readonly keys: readonly DatabaseColumn[];
  /** The number of keys in no server's view. A view holds only the most recently written keys. */
  readonly hidden: number;
}

const LATE_AFTER_HEARTBEATS = 2;
/** The interval assumed for a protocol without heartbeats, µs. */
const DEFAULT_HEARTBEAT_US = 1_000_000;

const NOTHING = '(none)';
const UNSEEN = '(not shown)';

export function serversOf(world: World): NodeWorld[] {
  return [...world.nodes.values()].filter(({ node }) => !isClient(node)).sort((a, b) => a.node - b.node);
}

/** Returns the server that has applied the most slots, preferring running ones; `undefined` if none has reported. */
export function mostAdvancedServer(world: World): NodeWorld | undefined {
  const seen = serversOf(world).filter(({ view }) => view?.replica !== undefined);
  const running = seen.filter(({ up }) => up);
  return (running.length > 0 ? running : seen).reduce<NodeWorld | undefined>(
    (best, server) => (best === undefined || appliedOf(server) > appliedOf(best) ? server : best),
    undefined,
  );
}

/** Returns the last applied slot. For a crashed server, this is the slot of the snapshot on its disk. */
function appliedOf({ view }: NodeWorld): number {
  return view?.replica?.applied ?? 0;
}

export function tablesOf(world: World, withholds = false): DatabaseTables {
  const servers = serversOf(world);
  const reference = mostAdvancedServer(world);
  const top = reference === undefined ? 0 : appliedOf(reference);
  const databases = servers.map(({ view }) => view?.replica?.database ?? null);
  const ours = reference?.view?.replica?.database ?? null;
  const states = servers.map((server): ReplicaStatus => {
    const { node, up, view } = server;
    const leading = leadingOf(world, node);
    return {
      node,
      up,
      seen: view?.replica !== undefined,
      leads: withholds ? leading !== null : leading === 'leader',
      deposed: !withholds && leading === 'deposed',
      memberStatus: view?.replica?.memberStatus ?? 'member',
      applied: appliedOf(server),
      lag: Math.max(0, top - appliedOf(server)),
      late: top > appliedOf(server) && isLate(world, appliedOf(server) + 1),
    };
  });
  const keys = keysOf(databases);
  const count = Math.max(0, ...databases.map((database) => database?.entryCount ?? 0));
  return {
    servers: states,
    counters: countersOf(databases, ours),
    keys: keys.map((key) => keyColumn(key, databases, ours)),
    hidden: Math.max(0, count - keys.length),
  };
}

/** Whether the slot was chosen more than `LATE_AFTER_HEARTBEATS` ago, or is too old to be retained. */
function isLate(world: World, slot: number): boolean {
  const chosen = world.chosen.get(slot);
  const { heartbeat = DEFAULT_HEARTBEAT_US } = world.config as { readonly heartbeat?: number };
  return chosen === undefined || world.at - chosen.at > LATE_AFTER_HEARTBEATS * heartbeat;
}

function countersOf(databases: readonly (DatabaseView | null)[], ours: DatabaseView | null): DatabaseColumn[] {
  const field = (
    label: string,
    text: (database: DatabaseView) => string,
    title: (database: DatabaseView) => string,
  ): DatabaseColumn => ({
    label,
    cells: databases.map((database) => {
      if (database === null) return { text: '', state: 'unseen', title: '' };
      const state = ours === null || text(database) === text(ours) ? 'same' : 'different';
      return { text: text(database), state, title: title(database) };
    }),
  });
  return [
    field(
      'Next transaction\u00a0ID',
      ({ next }) => `#${next}`,
      ({ next }) => `The next transaction gets ID #${next}.`,
    ),
    field('IDs in progress', ({ openCount }) => String(openCount), openText),
    field(
      'IDs committed',
      ({ committed }) => String(committed),
      ({ committed }) => `${plural(committed, 'transaction')} committed.`,
    ),
  ];
}

function openText({ open, openCount }: DatabaseView): string {
  if (openCount === 0) return 'No transaction is in progress.';
  const some = open.map(({ transaction, writes }) => `#${transaction} with ${plural(writes, 'write')}`);
  return `${some.join(', ')}${openCount > open.length ? ` and ${openCount - open.length} more` : ''}`;
}

function keysOf(databases: readonly (DatabaseView | null)[]): string[] {
  const keys = new Set(databases.flatMap((database) => database?.entries.map(({ key }) => key) ?? []));
  return [...keys].sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));
}

function keyColumn(
  key: string,
  databases: readonly (DatabaseView | null)[],
  ours: DatabaseView | null,
): DatabaseColumn {
  const reference = ours === null ? null : valueIn(ours, key);
  return {
    label: `Key\u00a0${key}`,
    cells: databases.map((database): DatabaseCell => {
      if (database === null) return { text: '', state: 'unseen', title: '' };
      const found = valueIn(database, key);
      if (found === undefined)
        return {
          text: UNSEEN,
          state: 'unseen',
          title: `${key} is not among the most recently written keys on this server.`,
        };
      const state = reference === undefined || found?.value === reference?.value ? 'same' : 'different';
      if (found === null) return { text: NOTHING, state, title: `${key} has no value here.` };
      const by = found.transaction === 0 ? 'outside a transaction' : `by transaction #${found.transaction}`;
      return { text: found.value, state, title: `${key} = ${found.value}, written ${by}` };
    }),
  };
}

/** Returns the key's entry, `null` if the key has no value, or `undefined` if the truncated view may omit it. */
function valueIn(database: DatabaseView, key: string): DatabaseView['entries'][number] | null | undefined {
  const found = database.entries.find((entry) => entry.key === key);
  if (found !== undefined) return found;
  return database.entryCount > database.entries.length ? undefined : null;
}
