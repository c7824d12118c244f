/** Collects everything that can influence a cluster's future: memory, disks, and messages wherever they wait. */
import { nodeSetup, INCARNATION_FIRST } from '#cluster/state/node-state.ts';
import { isBreakNotice } from '#cluster/network/connection.ts';
import { waitingPackets } from '#cluster/network/transport.ts';
import type { Packet } from '#cluster/network/packet.ts';
import type { InlineCluster } from '#cluster/inline/inline.ts';
import type { RunnerData } from '#cluster/runner/data.ts';
import type { Outside, ClusterState, PacketInFlight } from '#protocols/kit/proofs/exact.ts';
import { nameOf, type AnyProtocol, type NodeId } from '#protocols/kit/protocol.ts';
import { Reader } from '#util/codec.ts';
import { deliverablePackets, isIntact } from '../../explore/replay-path.ts';

export type AnyClusterState = ClusterState<unknown, unknown>;

/** Each server that waits for its disk doubles the number of cluster states. */
const SAVING_MAX = 9;

interface ServerVariant {
  readonly node: NodeId;
  readonly state: unknown;
  readonly isUp: boolean;
  /** The messages that wait in the server's memory, to be handled or sent. */
  readonly packets: readonly PacketInFlight<unknown>[];
}

/**
 * Returns cluster states that together cover every future. There are several only while a server waits for a slow disk, because
 * its save may complete or be lost in a crash. In the first cluster state, every save completes.
 */
export function clusterStatesOf(cluster: InlineCluster): readonly AnyClusterState[] | Outside {
  const { router, protocol, servers } = cluster.scheduler;
  const queued = waitingPackets(router.save());
  const inFlight = messagesOf([...deliverablePackets(cluster), ...queued], protocol);
  let combinations: (readonly ServerVariant[])[] = [[]];
  for (const node of servers) {
    const variants = variantsOf(cluster, node);
    if (variants === null || combinations.length * variants.length > 2 ** SAVING_MAX)
      return { outside: `${nameOf(node)} is in the middle of saving` };
    combinations = combinations.flatMap((others) => variants.map((variant) => [...others, variant]));
  }
  return combinations.map((variants) => ({
    servers: variants.toSorted((a, b) => Number(b.isUp) - Number(a.isUp)).map(({ state }) => state),
    packets: [...inFlight, ...variants.flatMap(({ packets }) => packets)],
  }));
}

/** Null if the server has several saves to come, any of which a crash could lose. */
function variantsOf(cluster: InlineCluster, node: NodeId): readonly ServerVariant[] | null {
  const { scheduler } = cluster;
  const runner = cluster.runnerOf(node);
  const { given, inputs } = scheduler.stateOf(node);
  const waiting = [...given, ...inputs];
  const arrived = messagesOf(
    waiting.filter((input) => 'packet' in input),
    scheduler.protocol,
  );
  const restarted = (): ServerVariant => ({ node, state: recovered(cluster, node), isUp: false, packets: arrived });
  if (runner === null || waiting.some((input) => 'type' in input && input.type === 'start')) return [restarted()];
  const running = { node, state: runner.state, isUp: true, packets: [...arrived, ...unsent(runner)] };
  const { held, queue } = runner;
  if (queue.saves.length > 0) return queue.saves.length === 1 && held === null ? [running, restarted()] : null;
  if (held === null) return [running];
  return held.effects.slice(held.next).some(({ type }) => type === 'save') ? null : [running, restarted()];
}

function unsent({ setup: { node }, self, held, queue }: RunnerData): PacketInFlight<unknown>[] {
  const waiting = [...queue.saves.flatMap(({ effects }) => effects), ...(held?.effects.slice(held.next) ?? [])];
  const sends = waiting.filter((effect) => effect.type === 'send');
  return [
    ...self.map((message) => ({ from: node, to: node, message })),
    ...sends.map(({ to, message }) => ({ from: node, to, message })),
  ];
}

function recovered(cluster: InlineCluster, node: NodeId): unknown {
  const { protocol, header, config } = cluster.scheduler;
  // No disk was erased, so an empty one belongs to a server that has yet to take its first step.
  const state = protocol.init(nodeSetup(header, config, node, INCARNATION_FIRST));
  protocol.step(state, { type: 'start', stored: cluster.stored(node) });
  return state;
}

export function messagesOf(
  packets: readonly Packet[],
  protocol: AnyProtocol,
): (PacketInFlight<unknown> & { readonly id: number })[] {
  return packets
    .filter((packet) => !isBreakNotice(packet) && isIntact(packet))
    .map(({ packet, from, to, kind, bytes, start, end }) => ({
      id: packet,
      from,
      to,
      message: protocol.decode(kind, new Reader(bytes.subarray(start, end))) as unknown,
    }));
}
