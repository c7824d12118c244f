import type { NodeId } from '#protocols/kit/protocol.ts';
import { NO_EVENT } from '#protocols/kit/proofs/violation.ts';
import { createBounded, forkBounded, getBounded, setBounded, type Bounded } from '#util/bounded.ts';
import { createArchive, forkPaged, getPaged, type Paged } from '#util/paged.ts';
import { forkServers } from '../../log-family/checks/facts.ts';
import type { Config, Zxid } from '../machine/messages.ts';
import type { StoredFact } from '../machine/records.ts';
import type { HistoryRecency } from '../spec/rules.ts';

/** Number of epochs that an engine which `forgets` remembers. It does not check steps in older epochs. */
const EPOCHS_MAX = 64;
/** Upper bound on a zxid's counter, used to pack a zxid into one number. */
const COUNTERS = 2 ** 30;

/** The votes, leader and history of one epoch. Copied on write: only the `owner` may change it in place. */
export interface EpochState {
  readonly owner: object;
  /**
   * The servers that accepted this epoch, keyed by node and disk ID. Each vote names the candidate that proposed the
   * epoch, and how recent the voter's history was at the time.
   */
  readonly votes: Map<
    string,
    {
      readonly voter: NodeId;
      readonly candidate: NodeId;
      readonly disk: number;
      readonly recency: HistoryRecency;
      readonly seq: number;
    }
  >;
  /** The leader that began this epoch; 0 if none has yet. */
  leader: NodeId;
  beganSeq: number;
  /** The last index of the epoch's initial history. `sent` holds the leader's packed zxids by index. */
  base: number;
  sent: Paged<number>;
  /** The last index that each server has acknowledged, keyed by node and disk ID. */
  readonly acknowledged: Map<string, { readonly upTo: number; readonly disk: number }>;
}

export interface ZabConformanceServer {
  /** ID of the server's disk: the incarnation in which the disk was first used. */
  disk: number;
  /** The last configuration that the server knows to be committed, followed by the uncommitted ones. */
  configs: readonly Config[];
  accepted: number;
  current: number;
  /** The packed zxid of each saved transaction, by index. The snapshot covers those up to `compacted`. */
  log: Paged<number>;
  compacted: number;
  compactedNumber: number;
  last: number;
  seq: number;
}

export interface ZabConformance {
  readonly engine: number;
  readonly epochs: Bounded<EpochState>;
  /** The epochs up to this one are forgotten. */
  forgotten: number;
  readonly servers: Map<NodeId, ZabConformanceServer>;
  readonly nodes: readonly NodeId[];
}

export function createConformance(
  nodes: readonly NodeId[],
  _config: unknown,
  engine: number,
  forgets = false,
): ZabConformance {
  const epochs = createBounded<EpochState>(forgets ? EPOCHS_MAX : Infinity);
  return { engine, epochs, forgotten: 0, servers: new Map(), nodes };
}

export function forkConformance(all: ZabConformance): ZabConformance {
  return { ...all, epochs: forkBounded(all.epochs), servers: forkServers(all.servers) };
}

/** Returns an epoch's state for writing, or `null` if the epoch has been forgotten. */
export function epochAt(all: ZabConformance, epoch: number): EpochState | null {
  const { owner } = all.epochs.records;
  const known = getBounded(all.epochs, epoch);
  if (known?.owner === owner) return known;
  if (known === undefined && epoch <= all.forgotten) return null;
  const own: EpochState =
    known === undefined
      ? {
          owner,
          votes: new Map(),
          leader: 0,
          beganSeq: NO_EVENT,
          base: 0,
          sent: createArchive(),
          acknowledged: new Map(),
        }
      : {
          ...known,
          owner,
          votes: new Map(known.votes),
          sent: forkPaged(known.sent),
          acknowledged: new Map(known.acknowledged),
        };
  all.forgotten = Math.max(all.forgotten, setBounded(all.epochs, epoch, own));
  return own;
}

export function serverOf({ servers, nodes }: ZabConformance, node: NodeId): ZabConformanceServer {
  let server = servers.get(node);
  if (server === undefined) {
    server = emptyServer(nodes, 1);
    servers.set(node, server);
  }
  return server;
}

export function emptyServer(founders: readonly NodeId[], disk: number): ZabConformanceServer {
  const configs = [{ index: 0, members: founders.map((node) => ({ node, diskId: 1 })) }];
  return {
    disk,
    configs,
    accepted: 0,
    current: 0,
    log: createArchive(),
    compacted: 0,
    compactedNumber: 0,
    last: 0,
    seq: NO_EVENT,
  };
}

export function updateConfigs(server: ZabConformanceServer, fact: StoredFact | null): void {
  const { configs } = server;
  const [active] = configs;
  const settled = fact?.type === 'members' ? fact.config : fact?.type === 'snapshot' ? fact.snapshot.config : null;
  if (settled !== null && settled.index >= active!.index)
    server.configs = [settled, ...configs.filter(({ index }) => index > settled.index)];
  if (fact?.type !== 'entry' || fact.index <= active!.index) return;
  const {
    index,
    entry: { command },
  } = fact;
  const others = configs.filter((config) => config.index !== index);
  server.configs =
    command.type === 'members'
      ? [...others, { index, members: command.members }].sort((a, b) => a.index - b.index)
      : others;
}

/** Packs a zxid into one number, preserving the order. */
export function numberOf({ epoch, counter }: Zxid): number {
  return epoch * COUNTERS + counter;
}

export function nameOfNumber(number: number): string {
  return `(${Math.floor(number / COUNTERS)}, ${number % COUNTERS})`;
}

export function historyRecencyOf({
  current,
  log,
  compacted,
  compactedNumber,
  last,
}: ZabConformanceServer): HistoryRecency {
  const number = last === compacted ? compactedNumber : (getPaged(log, last) ?? 0);
  return { current, epoch: Math.floor(number / COUNTERS), length: last };
}
