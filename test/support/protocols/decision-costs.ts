/**
 * Measures a decision's cost in server messages and message delays, on a lossless network with constant latency.
 * Heartbeats and client messages are excluded.
 */
import type { RunEvent } from '#cluster/events/events.ts';
import { isStep } from '#cluster/events/events.ts';
import { createHeader } from '#cluster/setup/run.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { completeNetwork } from '#cluster/network/settings.ts';
import { CLIENT_FIRST, isClient, type NodeId } from '#protocols/kit/protocol.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { eventsOf } from '../events.ts';

export interface Cost {
  readonly messages: number;
  /** The message delays until the server that received the request knows the decision. */
  readonly delays: number;
  /**
   * The message delays until all servers know the decision; `null` if they learn it from a later message, such as a
   * heartbeat.
   */
  readonly all: number | null;
}

const LATENCY_US = 10_000;
/** By this time every server knows the leader. */
const SETTLED_US = 30_000_000;
const AFTERWARDS_US = 10_000_000;
/** The settings of the protocols as their papers describe them, without PreVote and CheckQuorum. */
const CLASSIC = { preVote: false, checkQuorum: false };

export const SERVERS = [3, 5, 7] as const;
export const PROTOCOLS = {
  paxos: 'Single-decree Paxos',
  multipaxos: 'Multi-Paxos',
  raft: 'Raft',
  zab: 'ZAB',
  twophase: 'Two-phase commit',
} as const;
export const LEADER_PROTOCOLS = ['multipaxos', 'raft', 'zab'] as const;

function clusterOf(protocol: string, nodes: number, config: object): InlineCluster {
  const machine = protocolNamed(protocol);
  const own = machine.clients > 0 ? { load: { sessions: 0 }, ...config } : config;
  return new InlineCluster(
    createHeader(machine, {
      nodes,
      seed: 1,
      network: completeNetwork({ latency: { distribution: 'constant', min: LATENCY_US } }),
      config: own,
      ...(machine.clients > 0 ? { clients: 1 } : { client: { enabled: false } }),
    }),
  );
}

/** The cost of one request under an established leader, or of the first request if the protocol has no leader. */
export function decisionCost(protocol: string, nodes: number): Cost {
  const cluster = clusterOf(protocol, nodes, {});
  cluster.runUntil(SETTLED_US);
  const { log } = cluster.scheduler;
  const before = eventsOf(log);
  const mark = log.mark();
  const leader = before.findLast((event) => event.type === 'lead' && event.on);
  const server = leader?.type === 'lead' ? leader.node : 1;
  if (protocolNamed(protocol).propose !== null) cluster.command({ type: 'propose', node: server, value: 'red' });
  else
    cluster.command({
      type: 'request',
      node: CLIENT_FIRST,
      request: { type: 'operate', operation: { type: 'put', key: 'x', value: 'red' }, server },
    });
  cluster.runUntil(SETTLED_US + AFTERWARDS_US);
  return costOf(eventsOf(log, mark), server, nodes);
}

/** Follows the causal chain of messages that starts at the request. */
function costOf(events: readonly RunEvent[], server: NodeId, nodes: number): Cost {
  const caused = new Set<number>();
  const knows = new Map<NodeId, number>();
  let from: number | null = null;
  let messages = 0;
  /** Whether the current step was caused by the request. */
  let follows = false;
  const fromClient = new Set(
    events.flatMap((event) => (event.type === 'send' && isClient(event.node) ? [event.packet] : [])),
  );
  for (const event of events) {
    if (isStep(event.type)) {
      const asked =
        'node' in event &&
        event.node === server &&
        (event.type === 'request' || (event.type === 'deliver' && fromClient.has(event.packet)));
      if (asked) from ??= event.at;
      follows = asked || (event.type === 'deliver' && caused.has(event.packet));
    } else if (follows && event.type === 'send' && !isClient(event.to)) {
      caused.add(event.packet);
      if (event.to !== event.node) messages++;
    } else if (follows && (event.type === 'chosen' || event.type === 'decided') && !knows.has(event.node))
      knows.set(event.node, event.at);
  }
  const delaysTo = (at: number): number => (at - from!) / LATENCY_US;
  return {
    messages,
    delays: delaysTo(knows.get(server)!),
    all: knows.size < nodes ? null : delaysTo(Math.max(...knows.values())),
  };
}

/** The cost of the first election, from its first message until a server leads. */
export function electionCost(protocol: string, nodes: number, classic = true): Pick<Cost, 'messages' | 'delays'> {
  const cluster = clusterOf(protocol, nodes, protocol === 'zab' || !classic ? {} : CLASSIC);
  cluster.runUntil(SETTLED_US);
  const events = eventsOf(cluster.scheduler.log);
  const led = events.find((event) => event.type === 'lead')!;
  const sends = events.filter(
    (event) =>
      event.type === 'send' &&
      event.at < led.at &&
      event.to !== event.node &&
      !isClient(event.node) &&
      !isClient(event.to),
  );
  return { messages: sends.length, delays: (led.at - sends[0]!.at) / LATENCY_US };
}
