import { createHeader } from '#cluster/setup/run.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { completeNetwork } from '#cluster/network/settings.ts';
import type { MultiPaxosConfig } from '#protocols/multipaxos/machine/config.ts';
import { multipaxos } from '#protocols/multipaxos/machine/multipaxos.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { isQuorum, type QuorumSystem } from '#protocols/kit/votes/quorum.ts';
import { eventsOf } from '../events.ts';

/** A directed graph: for each server from n1 on, a bit set of the servers it reaches, itself included. */
export type Reach = readonly number[];

export interface PartialPartition {
  readonly reach: Reach;
  /** An earlier network, applied for `lasts` µs once there is a leader. @default fully connected */
  readonly before?: { readonly reach: Reach; readonly lasts: number };
  readonly quorum: QuorumSystem;
  readonly seed: number;
  readonly config?: object;
}

/** Times are measured from the cut, in maximum election timeouts. */
export interface PartitionOutcome {
  /** When the last leader first had a value chosen; `null`: never. */
  readonly chosen: number | null;
  /** When leadership last changed; `null`: never. */
  readonly changed: number | null;
  readonly serves: boolean;
  readonly violations: readonly string[];
}

/** The virtual time by which n1 has become the leader. */
const LED_AT_US = 12_000_000;
/** The length of the observation, in maximum election timeouts. */
const TIMEOUTS = 10;

/**
 * Builds the graph of which servers reach which.
 * @param reaches whether one server reaches another; called for the pairs in ascending order
 */
export function reachOf(servers: number, reaches: (from: NodeId, to: NodeId) => boolean): Reach {
  const nodes = nodesOf(servers);
  return nodes.map((from) =>
    nodes.reduce((bits, to) => (from === to || reaches(from, to) ? bits | bitOf(to) : bits), 0),
  );
}

/** The servers that can lead: each has two-way links to quorums of both phases. */
export function eligible(reach: Reach, quorum: QuorumSystem): NodeId[] {
  const nodes = nodesOf(reach.length);
  return nodes.filter((node) => {
    const both = nodes.filter((other) => isJoined(reach, node, other) && isJoined(reach, other, node));
    return isQuorum(quorum, 1, nodes, both) && isQuorum(quorum, 2, nodes, both);
  });
}

const nodesOf = (count: number): NodeId[] => Array.from({ length: count }, (_, i) => i + 1);
const bitOf = (node: NodeId): number => 1 << (node - 1);
const isJoined = (reach: Reach, from: NodeId, to: NodeId): boolean => (reach[from - 1]! & bitOf(to)) !== 0;

function cutTo(cluster: InlineCluster, reach: Reach): void {
  const { cuts } = cluster.scheduler.router.save().reach;
  if (cuts.length > 0) cluster.command({ type: 'mend' });
  const nodes = nodesOf(reach.length);
  const links = nodes.flatMap((from) => nodes.flatMap((to) => (isJoined(reach, from, to) ? [] : [{ from, to }])));
  if (links.length > 0) cluster.command({ type: 'cut', links });
}

export function playPartition({ reach, before, quorum, seed, config }: PartialPartition): PartitionOutcome {
  const header = createHeader(multipaxos, {
    nodes: reach.length,
    clients: 2,
    seed,
    network: completeNetwork({ latency: { distribution: 'uniform', min: 20_000, max: 100_000 } }),
    config: { quorum, checkQuorum: true, preVote: true, load: { pause: 2_000_000, transactions: 0 }, ...config },
    script: [{ at: 1_000, command: { type: 'request', node: 1, request: { type: 'campaign' } } }],
  });
  const cluster = new InlineCluster(header);
  cluster.runUntil(LED_AT_US);
  if (before !== undefined) cutTo(cluster, before.reach);
  const cutAt = LED_AT_US + (before?.lasts ?? 0);
  cluster.runUntil(cutAt);
  cutTo(cluster, reach);
  const given = header.config as MultiPaxosConfig;
  const end = cutAt + TIMEOUTS * given.electionMax;
  cluster.runUntil(end);
  let [chosen, changed, last]: [number | null, number | null, number] = [null, null, 0];
  for (const event of eventsOf(cluster.scheduler.log)) {
    if (event.at <= cutAt) continue;
    const at = (event.at - cutAt) / given.electionMax;
    if (event.type === 'lead') {
      changed = at;
      chosen = null;
    } else if (event.type === 'chosen' && event.quorum.length > 0) {
      chosen ??= at;
      last = event.at;
    }
  }
  const violations = cluster.scheduler.violations.map(({ check, text }) => `${check}: ${text}`);
  return { chosen, changed, serves: end - last < 2 * given.electionMax, violations };
}
