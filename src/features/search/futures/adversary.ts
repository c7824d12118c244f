/**
 * The adversary of Fischer, Lynch and Paterson (*Impossibility of Distributed Consensus with One Faulty Process*): it
 * delivers packets in an order that keeps more than one outcome possible.
 * An outcome is shown to be possible by delivering only one proposer's packets until a value is chosen. If that finds
 * only one outcome, a state search looks for two.
 */
import { readEvents } from '#cluster/events/event-log.ts';
import type { RunEvent } from '#cluster/events/events.ts';
import { InlineCluster, type ClusterCheckpoint } from '#cluster/inline/inline.ts';
import { isBreakNotice } from '#cluster/network/connection.ts';
import { Reader } from '#util/codec.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { faceOf, protocolOf } from '#protocols/kits.ts';
import { Refusal } from '#util/refusal.ts';
import { futureFinding } from './future-finding.ts';
import type { AdversaryRequest, Job } from '../job.ts';
import { futureFrom, shortestPath, quickPath, stateBudget, type OutcomePath } from './outlook.ts';
import type { OutlookOptions } from '../explore/outlook.ts';
import { deliverablePackets, settleConnections, takeOverNetwork } from '../explore/replay-path.ts';

/** Virtual time between steps, too short for a timer to expire. */
const STEP_GAP_US = 4;
/**
 * Limits on the virtual time and the number of packets when the adversary simulates delivering only one proposer's
 * packets.
 */
const PATIENCE_US = 30_000_000;
const TURN_US = 250_000;
const PACKETS_MAX = 500;
/** State limit of the search; an outcome not found within it is treated as impossible. */
const STATES_MAX = 6000;

/**
 * Returns whether more than one outcome is possible.
 * @param past events before the start of the cluster's log
 */
type IsOpen = (cluster: InlineCluster, past: readonly RunEvent[]) => boolean;

interface PendingPacket {
  readonly packet: number;
  /** The proposer whose round the packet belongs to, or 0. */
  readonly owner: NodeId;
}

function deliverPacket(cluster: InlineCluster, packet: number): void {
  cluster.command({ type: 'packet', packet, action: 'deliver', by: 1 });
  cluster.runUntil(cluster.now + STEP_GAP_US);
}

function pendingPackets(cluster: InlineCluster): readonly PendingPacket[] {
  const { scheduler } = cluster;
  const protocol = protocolOf(scheduler.header);
  const { owner } = faceOf(protocol);
  const messages = deliverablePackets(cluster).filter((one) => !isBreakNotice(one));
  return messages.map(({ packet, kind, from, to, bytes, start, end }) => ({
    packet,
    owner: owner(protocol.decode(kind, new Reader(bytes.subarray(start, end))), from, to) ?? 0,
  }));
}

/** Returns the value chosen in the slot if only this proposer's packets are delivered, or an empty string. */
function outcomeFavouring(from: InlineCluster, checkpoint: ClusterCheckpoint, slot: number, proposer: NodeId): string {
  const cluster = InlineCluster.resume(from.run(), checkpoint, { checks: false });
  const { log } = cluster.scheduler;
  const limit = cluster.now + PATIENCE_US;
  let mark = log.mark();
  for (let brought = 0; brought < PACKETS_MAX && cluster.now < limit;) {
    const next = pendingPackets(cluster).find(({ owner }) => owner === proposer);
    if (next === undefined) cluster.runUntil(cluster.now + TURN_US);
    else {
      deliverPacket(cluster, next.packet);
      brought++;
    }
    for (const event of readEvents(log.since(mark)!)) {
      if ((event.type === 'chosen' || event.type === 'decided') && event.slot === slot) return event.value;
    }
    mark = log.mark();
  }
  return '';
}

function outcomesOf(cluster: InlineCluster, slot: number, enough: number): ReadonlySet<string> {
  const { scheduler } = cluster;
  const checkpoint = cluster.checkpoint();
  const values = new Set<string>();
  const proposers = new Set(pendingPackets(cluster).map(({ owner }) => owner));
  for (const node of scheduler.protocol.proposers(scheduler.config, scheduler.servers)) proposers.add(node);
  for (const proposer of proposers) {
    if (proposer === 0 || values.size >= enough) continue;
    const value = outcomeFavouring(cluster, checkpoint, slot, proposer);
    if (value !== '') values.add(value);
  }
  return values;
}

/** Searches for two paths with different outcomes. Slower than favouring proposers, but works for every protocol. */
function hasTwoOutcomes(cluster: InlineCluster, slot: number, events: readonly RunEvent[]): boolean {
  const future = InlineCluster.resume(cluster.run(), cluster.checkpoint(), { checks: false });
  if (future.scheduler.protocol.channels === 'ordered') settleConnections(future);
  const budget = stateBudget(STATES_MAX);
  const besides: string[] = [];
  try {
    while (besides.length < 2) {
      const way = quickPath(future, slot, { besides, events }) ?? searched({ besides, events });
      if (way === null) return false;
      besides.push(way.value);
    }
    return true;
  } catch (error) {
    if (error instanceof Refusal) return false;
    throw error;
  }

  function searched(scope: OutlookOptions): OutcomePath | null {
    const looking = shortestPath(future, slot, scope, budget, () => ({ done: null, counts: [] }));
    for (;;) {
      const news = looking.next();
      if (news.done === true) return news.value;
    }
  }
}

/** Runs the adversary until only one outcome is left, or for `steps` steps. */
export function* adversaryJob({ from, slot, steps }: AdversaryRequest): Job {
  const { cluster, events } = futureFrom(from);
  const { log } = cluster.scheduler;
  const begun = log.mark();
  const eventsSoFar = (): RunEvent[] => [...events, ...readEvents(log.since(begun)!)];
  takeOverNetwork(cluster);
  const byProposers: IsOpen = (future) => outcomesOf(future, slot, 2).size > 1;
  const bySearch: IsOpen = (future, past) => hasTwoOutcomes(future, slot, past);
  const isOpenIn = [byProposers, bySearch].find((one) => one(cluster, eventsSoFar()));
  let taken = 0;
  let isOpen = isOpenIn !== undefined;
  while (isOpen && taken < steps) {
    const next = stepThatKeepsItOpen(cluster, eventsSoFar(), isOpenIn!);
    if (next === 'none') isOpen = false;
    else if (next === 'time') cluster.runUntil(cluster.now + TURN_US);
    else deliverPacket(cluster, next);
    if (isOpen) taken++;
    yield { type: 'progress', progress: { done: taken / steps, counts: [{ name: 'steps', value: taken }] } };
  }
  if (taken > 0) yield { type: 'finding', finding: futureFinding(cluster, 'open', slot, '') };
  // In this job's result, `complete` means that more than one outcome is still possible.
  return { progress: { done: 1, counts: [{ name: 'steps', value: taken }] }, complete: isOpen, sometimes: [] };
}

/** Returns the oldest packet whose delivery keeps the outcome open, `time` if only waiting does, or `none`. */
function stepThatKeepsItOpen(
  cluster: InlineCluster,
  past: readonly RunEvent[],
  isOpenIn: IsOpen,
): number | 'time' | 'none' {
  const checkpoint = cluster.checkpoint();
  const tried = (act: (future: InlineCluster) => void): boolean => {
    const future = InlineCluster.resume(cluster.run(), checkpoint, { checks: false });
    const mark = future.scheduler.log.mark();
    act(future);
    return isOpenIn(future, [...past, ...readEvents(future.scheduler.log.since(mark)!)]);
  };
  const packets = pendingPackets(cluster).filter(({ owner }) => owner !== 0);
  for (const { packet } of packets) if (tried((future) => deliverPacket(future, packet))) return packet;
  return tried((future) => future.runUntil(future.now + TURN_US)) ? 'time' : 'none';
}
