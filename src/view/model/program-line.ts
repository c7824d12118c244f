/** The headline for a user's program, from its own reports and the state of its processes, network and clients. */
import type { World } from '#cluster/world/world.ts';
import { joined, phrase, say, type Statement } from '#protocols/kit/face/claim.ts';
import type { FaceHeadline } from '#protocols/kit/face/face.ts';
import { isClient, nameOf } from '#protocols/kit/protocol.ts';
import { capital } from '#util/format.ts';
import { clusterOf, faceIn } from './cluster.ts';
import { islandStatus } from './islands.ts';
import { leaderOf } from './leader.ts';
import { shortened } from './words.ts';

const CAUSE_MAX = 120;

const hasFailed = phrase('status', ({ nodes }) => `${nameOf(nodes[0]!)} has failed.`);
const islandHas = phrase('island', ({ status }, which: string) => `${which} has ${status.count} running.`);

/** Tells of a process that has ended by itself; `null` if none has. */
export function failureLine(world: World): FaceHeadline | null {
  const failed = [...world.nodes.values()].find(({ error }) => error !== null);
  if (failed === undefined) return null;
  const cause = shortened(failed.error!.split('\n')[0]!.replace(/\.$/, ''), CAUSE_MAX);
  return { what: hasFailed({ nodes: [failed.node], status: 'down' }), why: say`${capital(cause)}.` };
}

export function programLine(world: World, slot: number): FaceHeadline {
  const failure = failureLine(world);
  if (failure !== null) return failure;
  const { what, why } = faceIn(world).now(clusterOf(world), slot)!;
  const parts = [islandLine(world), why.text === '' ? repliesLine(world) : why];
  return {
    what,
    why: joined(
      parts.filter((part) => part !== null),
      ' ',
    ),
  };
}

/** The size of the leader's island, or else of the largest; `null` if the network is whole. */
function islandLine(world: World): Statement | null {
  if (world.groups.length === 1) return null;
  const islands = world.groups.map((nodes) => ({ nodes, status: islandStatus(world, nodes) }));
  const led = islands.find(({ nodes }) => nodes.includes(leaderOf(world)?.node ?? 0));
  if (led !== undefined) return islandHas(led, 'Its island');
  return islandHas(islands.sort((a, b) => b.status.strength - a.status.strength)[0]!, 'The largest island');
}

function repliesLine({ counters: { invoked, returned }, nodes }: World): string | null {
  if (![...nodes.keys()].some(isClient)) return null;
  if (invoked === 0) return 'No client has sent a request yet.';
  return `Clients know the outcome of ${returned} of ${invoked} ${invoked === 1 ? 'request' : 'requests'}.`;
}
