import { actorsOf, type RunHeader } from '#cluster/setup/run.ts';
import { NODES_MAX, type NodeId } from '#protocols/kit/protocol.ts';
import { nextFloat, nextInteger, nextItem, type Random } from '#util/random.ts';
import { protocolNamed } from '#protocols/kits.ts';

export function hasMembership({ protocol }: RunHeader): boolean {
  return protocolNamed(protocol).membership;
}

export function randomServer(random: Random, header: RunHeader): NodeId {
  if (!hasMembership(header) || nextFloat(random) < 0.7) return nextItem(random, header.nodes);
  return nextInteger(random, 1, Math.min(NODES_MAX, header.nodes.length + 2));
}

export function randomActor(random: Random, header: RunHeader): NodeId {
  return nextFloat(random) < 0.3 ? nextItem(random, actorsOf(header)) : randomServer(random, header);
}

export function randomChange(random: Random, header: RunHeader): { readonly add: NodeId[]; readonly remove: NodeId[] } {
  const some = (): NodeId[] => (nextFloat(random) < 0.5 ? [randomServer(random, header)] : []);
  return { add: some(), remove: some() };
}

export function randomGroups(random: Random, header: RunHeader): NodeId[][] {
  const count = header.nodes.length + (nextFloat(random) < 0.5 ? 0 : 1);
  const servers = Array.from({ length: Math.min(NODES_MAX, count) }, (_, index) => index + 1);
  const clients = actorsOf(header).filter((node) => node > NODES_MAX && nextFloat(random) < 0.5);
  const groups: NodeId[][] = [[], [], []];
  for (const node of [...servers, ...clients]) nextItem(random, groups).push(node);
  return groups;
}
