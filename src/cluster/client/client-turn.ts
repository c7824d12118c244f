import type { NodeId } from '#protocols/kit/protocol.ts';
import { linkedGroups, type Groups } from '../network/topology.ts';
import type { Cluster } from '../state/cluster.ts';
import type { Reservation } from './client.ts';

/** The longest rest on a majority's island, in mean intervals. Cut links can keep a proposal open there for ever. */
const REST_INTERVALS = 3;

/** Lets the automatic client propose at `at` (µs). @returns whether it sent a request */
export function runClientTurn(cluster: Cluster, at: number): boolean {
  const { client, protocol, servers } = cluster;
  const open = openReservations(cluster);
  const isFree = (id: NodeId): boolean => {
    const state = cluster.stateOf(id);
    return state.up && state.asked.size === 0 && open.every((reservation) => mayPass(cluster, reservation, id, at));
  };
  const nodes = client.tick(at, protocol.proposers(cluster.config, servers), isFree, islandsOf(cluster));
  if (nodes.length === 0 || protocol.propose === null) return false;
  let slot = cluster.slotNext;
  while (open.some((reservation) => reservation.slot === slot)) slot++;
  if (slot > (protocol.lastSlot?.(cluster.config) ?? Infinity)) return false;
  for (const node of nodes) {
    const state = cluster.stateOf(node);
    state.asked.set(slot, cluster.ask(state, 'client', protocol.propose(slot, client.nextWord(slot))));
  }
  return true;
}

/** Returns the servers' islands, whether a partition or single cuts made them. */
export function islandsOf({ servers, router }: Cluster): Groups {
  return linkedGroups(servers, (from, to) => router.reach.open(from, to));
}

/** Keeps the automatic client out of a slot until the node has answered the proposal in it, or has crashed. */
export function reserve(cluster: Cluster, node: NodeId, slot: number): void {
  cluster.client.reservations = [...openReservations(cluster), { node, slot, at: cluster.now }];
}

/** Whether only proposals without priority are open in the slot. Two with priority may still duel. */
export function isContested(cluster: Cluster, slot: number): boolean {
  return (
    cluster.nodeList.some(({ asked }) => asked.has(slot)) &&
    !openReservations(cluster).some((open) => open.slot === slot)
  );
}

function openReservations({ client, nodes }: Cluster): Reservation[] {
  return client.reservations.filter(({ node, slot }) => nodes.get(node)?.asked.has(slot));
}

/** The client rests while a proposal with priority is open. If that is stuck, a majority continues in later slots. */
function mayPass({ router, servers, client }: Cluster, open: Reservation, node: NodeId, at: number): boolean {
  const island = router.groups.find((group) => group.includes(node))!;
  const isStuck = !island.includes(open.node) || at - open.at > REST_INTERVALS * client.settings.interval;
  return isStuck && 2 * island.length > servers.length;
}
