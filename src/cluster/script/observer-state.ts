/** What conditions remember of a run. */
import type { Rank } from '#protocols/kit/votes/rank.ts';
import { ENGINE_VOTES } from '#protocols/kit/engine.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import type { RunHeader } from '../setup/run.ts';
import { forkNodeDisk, type NodeDisk } from '../world/node-disk.ts';
import { createSaves, forkSaves, type PendingSaves } from '../disk/saves.ts';
import { createVotes, forkVotes, type VoteCounts } from '../world/votes.ts';
import { createPledged, forkPledged, type Pledged } from './pledges.ts';
import { createArchive, forkPaged, type Paged } from '#util/paged.ts';
import { EMPTY_SORTED, type SortedMap } from '#util/sorted-map.ts';

export type ObservedRun = Omit<RunHeader, 'script'>;

export interface ObservedPacket {
  readonly kind: number;
  readonly from: NodeId;
  readonly to: NodeId;
}

export interface ObserverState {
  readonly packets: Map<number, ObservedPacket>;
  readonly chosen: Paged<readonly string[]>;
  /** Each slot's values that were chosen or that a server believed chosen. */
  readonly taken: Paged<readonly string[]>;
  /** The tally of saved votes; null up to engine 3, where a value counts as chosen once a node learns it. */
  readonly votes: VoteCounts | null;
  readonly saves: PendingSaves;
  /** The nodes whose next start is a restart. */
  readonly started: Set<NodeId>;
  /** The latest membership that any node has learned, and its servers erased since; null if unknown (engine 3). */
  members: { readonly slot: number; readonly nodes: readonly NodeId[]; readonly erased: readonly NodeId[] } | null;
  /** Individually cut directions, by `directionKey`. */
  readonly cuts: Set<number>;
  islands: number;
  /** The node that most recently became leader. */
  leader: NodeId | null;
  /**
   * The rank (such as a term) of each current leader. A protocol without leaders records the last node to ask for
   * votes.
   */
  readonly leading: Map<NodeId, Rank>;
  readonly pledged: Pledged;
  /** The disks, from which `pledged` is rebuilt when a restart loses records. */
  readonly disks: Map<NodeId, NodeDisk>;
  /** The faults that make a disk lie. */
  lies: readonly { readonly node: NodeId; readonly fault: string }[];
  /** The `seq` at which a slot or a node's promise or vote was counted, keyed by condition, slot or node, and pattern. */
  counted: SortedMap<string, number>;
}

export function emptyState(run: ObservedRun, nodes: readonly NodeId[] | null, forgets: boolean): ObserverState {
  return {
    packets: new Map(),
    chosen: createArchive(),
    taken: createArchive(),
    votes: run.engine >= ENGINE_VOTES ? createVotes(run, forgets) : null,
    saves: createSaves(),
    started: new Set(),
    members: nodes && { slot: 0, nodes, erased: [] },
    cuts: new Set(),
    islands: 1,
    leader: null,
    leading: new Map(),
    pledged: createPledged(forgets),
    disks: new Map(),
    lies: [],
    counted: EMPTY_SORTED,
  };
}

export function copyOf(state: ObserverState): ObserverState {
  return {
    ...state,
    packets: new Map(state.packets),
    chosen: forkPaged(state.chosen),
    taken: forkPaged(state.taken),
    votes: state.votes && forkVotes(state.votes),
    saves: forkSaves(state.saves),
    started: new Set(state.started),
    cuts: new Set(state.cuts),
    leading: new Map(state.leading),
    pledged: forkPledged(state.pledged),
    disks: new Map([...state.disks].map(([node, disk]) => [node, forkNodeDisk(disk)])),
  };
}
