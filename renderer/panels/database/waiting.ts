/** Explains, in terms that a beginner knows, why an operation has no reply yet. */
import type { World } from '#cluster/world/world.ts';
import { connected, directionKey } from '#cluster/network/topology.ts';
import { stepText } from '#cluster/step-syntax/step-text.ts';
import { nodeList } from '#protocols/kit/face/listing.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { isQuorum } from '#protocols/kit/votes/quorum.ts';
import { faceIn } from '#view/model/cluster.ts';
import { leaderOf } from '#view/model/leader.ts';
import { quorumsOf, votersOf } from '#view/model/voters.ts';
import type { ParsedOperation } from './operations.ts';
import { serversOf } from './tables.ts';

export interface WaitExplanation {
  /** The number of attempts so far. `server` is the latest target, or `null` if the client does not report it. */
  readonly attempts: number;
  readonly server: NodeId | null;
  readonly why: string;
  /** Whether the operation cannot finish until the network or a server recovers. */
  readonly stuck: boolean;
}

export function explainWait(world: World, asked: ParsedOperation): WaitExplanation {
  const { client, session, sequence } = asked;
  const shown = world.nodes
    .get(client)
    ?.view?.client?.waiting.find((one) => one.session === session && one.sequence === sequence);
  const attempts = shown?.attempts ?? 1;
  const server = shown?.server ?? null;
  return { attempts, server, ...reasonOf(world, client, server, attempts, shown?.pinned ?? false) };
}

function reasonOf(
  world: World,
  client: NodeId,
  server: NodeId | null,
  attempts: number,
  isPinned: boolean,
): Pick<WaitExplanation, 'why' | 'stuck'> {
  const name = nodeList([client]);
  const reached = reachableServers(world, client);
  // By hand, no time passes, so no timer fires by itself.
  const timed = (sentence: string): string => (world.byHand ? '' : ` ${sentence}`);
  const retries = timed('It keeps retrying.');
  if (faceIn(world).isOpaque) {
    const stuck = server !== null && !reached.includes(server);
    return {
      stuck,
      why: stuck ? `${name} cannot reach ${nodeList([server])}.${timed('It gives up after its timeout.')}` : '',
    };
  }
  if (reached.length === 0) return { stuck: true, why: `${name} cannot reach a running server.${retries}` };
  // A pinned request is never sent to another server.
  if (server !== null && isPinned && !reached.includes(server))
    return { stuck: true, why: unreachableServerText(world, client, server) };
  const members = votersOf(world);
  const quorums = quorumsOf(world);
  const here = reached.filter((node) => members.includes(node));
  if (!isQuorum(quorums, 1, members, here) && !isQuorum(quorums, 2, members, here)) {
    const who = here.length === 0 ? 'no member of the cluster' : `only ${nodeList(here)}`;
    return {
      stuck: true,
      why: `${name} reaches ${who}: no quorum, so nothing new can be ${faceIn(world).words.chosen} on this side.${retries}`,
    };
  }
  const leader = leaderOf(world)?.node ?? null;
  if (leader === null || !reached.includes(leader)) {
    const next = world.byHand
      ? `Start an election with a step such as “${stepText({ type: 'ask-votes', node: here.at(-1)! })}”.`
      : 'One of them starts an election after its timeout.';
    return { stuck: false, why: `No leader among ${nodeList(here)} yet. ${next}` };
  }
  const followers = [leader, ...reachableServers(world, leader)].filter((node) => members.includes(node));
  if (!isQuorum(quorums, 2, members, followers)) {
    return {
      stuck: true,
      why: `${nodeList([leader])} leads, but cannot reach a quorum, so nothing new can be ${faceIn(world).words.chosen}.`,
    };
  }
  if (attempts > 1)
    return {
      stuck: false,
      why: 'The request timed out and was sent again with the same number: it takes effect only once.',
    };
  return { stuck: false, why: '' };
}

function unreachableServerText(world: World, client: NodeId, server: NodeId): string {
  const [by, asked] = [nodeList([client]), nodeList([server])];
  const only = `${asked} was selected, so ${by} asks no other server.`;
  const shown = world.nodes.get(server);
  if (shown === undefined) return `${only} ${asked} was removed: ask the leader instead.`;
  if (!shown.up) return `${only} ${asked} has crashed: restart it, or ask the leader instead.`;
  return `${only} ${by} cannot reach ${asked}: move them to one island, or ask the leader instead.`;
}

function reachableServers(world: World, node: NodeId): NodeId[] {
  return serversOf(world)
    .filter((server) => server.up && server.node !== node && isOpen(world, node, server.node))
    .map((server) => server.node);
}

function isOpen({ groups, cuts }: World, a: NodeId, b: NodeId): boolean {
  return connected(groups, a, b) && !cuts.has(directionKey(a, b)) && !cuts.has(directionKey(b, a));
}
