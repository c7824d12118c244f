/** Chooses a run's transport, and logs the events that the router causes by itself. */
import { ENGINE_PEER_CONNECTIONS } from '#protocols/kit/engine.ts';
import { isClient, type NodeId } from '#protocols/kit/protocol.ts';
import { systemOf } from '#protocols/systems.ts';
import { mix } from '#util/random.ts';
import { areConnected } from '../network/connection.ts';
import { DatagramTransport } from '../network/datagram-transport.ts';
import { OrderedTransport } from '../network/ordered-transport.ts';
import { Router, type RouterState } from '../network/router.ts';
import type { TcpRules } from '../network/tcp/rules.ts';
import { TcpTransport } from '../network/tcp/tcp-transport.ts';
import { WHEEL_PERIOD_US } from '../network/tcp/timer-wheel.ts';
import { TwoChannelTransport } from '../network/tcp/two-channels.ts';
import type { TransportFactory } from '../network/transport.ts';
import type { Cluster } from './cluster.ts';

const SEED_NETWORK = 0x4e45;
const SEED_WHEEL = 0x5748;

/** @param state the checkpoint to resume from; omit for a new run */
export function createRouter(cluster: Cluster, actors: readonly NodeId[], state?: RouterState): Router {
  const { header, protocol } = cluster;
  const seed = mix(header.seed, SEED_NETWORK);
  const isTcp = state === undefined ? header.transport === 'tcp' : state.tcp !== undefined;
  const transport = isTcp ? tcpOf(cluster) : ownChannelsOf(cluster);
  const router =
    state === undefined
      ? new Router(actors, seed, header.network, transport)
      : Router.restore(actors, seed, state, transport);
  router.isOnce = protocol.isOnce;
  if (state === undefined) router.setRegions(header.regions ?? []);
  return router;
}

function ownChannelsOf({ protocol }: Cluster): TransportFactory {
  return (network, state) =>
    protocol.channels === 'ordered' ? new OrderedTransport(network, state) : new DatagramTransport(network);
}

function tcpOf(cluster: Cluster): TransportFactory {
  const { header, protocol } = cluster;
  const system = systemOf(header);
  // A user's program has no message for a broken connection.
  const wantsNotice = (node: NodeId, peer: NodeId): boolean =>
    protocol.outputTimer === undefined && (isClient(node) || (protocol.channels === 'ordered' && !isClient(peer)));
  const peers = header.engine >= ENGINE_PEER_CONNECTIONS ? system?.peers : undefined;
  const kindNamed = (wanted: string): number => protocol.messages.findIndex(({ name }) => name === wanted);
  const rules: TcpRules = {
    wantsNotice,
    limits(from, to) {
      if (peers !== undefined && areConnected(from, to)) return peers.limits(cluster.config);
      return system === undefined ? {} : { stallTimeout: system.reconnectAfter(cluster.config) };
    },
    ...(peers && { wheelPhase: (mix(header.seed, SEED_WHEEL) >>> 0) % WHEEL_PERIOD_US }),
    ...(peers?.openedBy !== undefined && { openingKind: kindNamed(peers.openedBy) }),
  };
  if (peers?.second === undefined) return (network, state) => new TcpTransport(network, state, rules);
  const { messages, limits } = peers.second;
  const second = { kinds: messages.map(kindNamed), limits: () => limits };
  return (network, state) => new TwoChannelTransport(network, state, rules, second);
}

/** Continues a TCP run on the protocol's own channels. Hold mode must be on. */
export function endTcp(cluster: Cluster): void {
  const { router, protocol, log, now } = cluster;
  if (router.transport.end === undefined) return;
  const state = router.transport.end(now, protocol.channels === 'ordered');
  logRouterEvents(cluster, now);
  log.write(now, { type: 'tcpEnded' });
  router.transport = ownChannelsOf(cluster)(router, state);
  // In hold mode, break notices arrive without delay.
  router.setHolding(true, now);
}

/** Fires the transport's next timer if it is due by `latest`, µs. @returns whether it was */
export function fireRouterTimer(cluster: Cluster, latest: number): boolean {
  const { timerAt } = cluster.router;
  if (timerAt > latest) return false;
  cluster.router.fireTimer();
  logRouterEvents(cluster, timerAt);
  return true;
}

export function logRouterEvents({ router: { events }, log }: Cluster, at: number): void {
  if (events.length === 0) return;
  for (const event of events.splice(0)) {
    if (event.type === 'lost') log.lost(at, event.packet, event.cause, event.progress);
    else log.write(at, event);
  }
}
