import type { NodeId } from '#protocols/kit/protocol.ts';
import { NO_EVENT } from '#protocols/kit/proofs/violation.ts';
import { createBounded, forkBounded, type Bounded } from '#util/bounded.ts';
import {
  forkLogFacts,
  createLogFacts,
  createServerFacts,
  type FirstSeen,
  type LogFacts,
  type LogServerFacts,
} from '../../log-family/checks/facts.ts';
import type { Zxid } from '../machine/messages.ts';
import { zxidText } from '../machine/zxid.ts';

/** Number of epochs that an engine which `forgets` remembers. */
const EPOCHS_MAX = 5_000;

export interface ZabServerFacts extends LogServerFacts<Zxid> {
  /** The accepted and current epochs on disk, each with the event that saved it. */
  accepted: number;
  acceptedSeq: number;
  current: number;
  currentSeq: number;
  /** The server's latest acknowledgement: to the leader of `epoch`, up to index `upTo`, whose zxid is `entry`. */
  acknowledged: { readonly epoch: number; readonly upTo: number; readonly entry: Zxid | null; readonly seq: number };
}

export type ZabKnownEntry = FirstSeen<Zxid>;

interface EpochFact {
  readonly node: NodeId;
  readonly base: number;
  /** The last zxid of the initial history; `null` if the history is empty or compacted. */
  readonly last: Zxid | null;
  readonly seq: number;
}

export interface ZabFacts extends LogFacts<Zxid, ZabServerFacts, ZabKnownEntry> {
  readonly epochs: Bounded<EpochFact>;
}

export function createFacts(nodes: readonly NodeId[], _config: unknown, engine: number, forgets = false): ZabFacts {
  // A field comes before the spread, so that all runs share a hidden class (util/extended.ts).
  return { epochs: createBounded(forgets ? EPOCHS_MAX : Infinity), ...createLogFacts(nodes, engine, forgets) };
}

export function forkFacts(facts: ZabFacts): ZabFacts {
  return { ...forkLogFacts(facts), epochs: forkBounded(facts.epochs) };
}

export function serverOf(facts: ZabFacts, node: NodeId): ZabServerFacts {
  const known = facts.servers.get(node);
  if (known !== undefined) return known;
  const fresh: ZabServerFacts = {
    accepted: 0,
    ...createServerFacts(),
    acceptedSeq: NO_EVENT,
    current: 0,
    currentSeq: NO_EVENT,
    acknowledged: NOTHING_ACKNOWLEDGED,
  };
  facts.servers.set(node, fresh);
  return fresh;
}

export const NOTHING_ACKNOWLEDGED: ZabServerFacts['acknowledged'] = { epoch: 0, upTo: 0, entry: null, seq: NO_EVENT };

export function isSameZxid(a: Zxid, b: Zxid): boolean {
  return a.epoch === b.epoch && a.counter === b.counter;
}

export function nameEntry(entry: Zxid & { readonly text: string }): string {
  return `${zxidText(entry)} ${JSON.stringify(entry.text)}`;
}
