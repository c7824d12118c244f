/** The causes that the faults show by themselves, without waiting for a request to stall. */
import { isClient, type NodeId } from '#protocols/kit/protocol.ts';
import { directionOf, joinsTwoOf, type Direction } from '../../network/topology.ts';
import type { Cause } from './cause.ts';
import type { Reach } from './reach.ts';
import { isDiskFull } from '../../events/crash-text.ts';

type Nodes = readonly NodeId[];

/** Returns what keeps a client or a proposer from being answered, or `null`. @param island the asker's */
export function obstacleFor(reach: Reach, asker: NodeId, island: Nodes): Cause | null {
  if (reach.frozen.includes(asker))
    return { kind: 'unreachable', nodes: [asker], from: asker, role: 'server', state: 'frozen', links: [] };
  if (!isClient(asker)) return lackOf(reach, [asker]) ?? untold(reach, [asker]);
  const reached = reach.servers.filter((node) => reach.talks(asker, node, true));
  if (reached.length === 0) return unreachable(reach, asker, 'server', reach.servers);
  return obstacleOn(reach, island) ?? (reached.some((node) => reach.talks(asker, node)) ? null : allLost([asker]));
}

/** Returns what keeps an island from answering anybody, or `null`. */
export function obstacleOn(reach: Reach, island: Nodes): Cause | null {
  const servers = reach.servers.filter((node) => island.includes(node));
  if (servers.length === 0) return unreachable(reach, island[0]!, 'server', reach.servers);
  const all = reach.proposers();
  const proposers = all.filter((node) => island.includes(node) && reach.responds(node));
  if (proposers.length > 0) {
    const able = proposers.filter((node) => reach.hasQuorum(node));
    return lackOf(reach, proposers) ?? untold(reach, able) ?? unheardLeader(reach, island);
  }
  const running = servers.filter((node) => reach.responds(node));
  const others = running.length > 0 ? running : servers;
  // Without quorums, the one proposer is what all others wait for.
  const lack = reach.system === null ? null : lackOf(reach, others);
  return lack ?? fullDisks(reach, all) ?? unreachable(reach, others[0]!, 'proposer', all);
}

/** Returns why none of these servers has a quorum, as the one that is closest to it sees it; `null` if one has. */
export function lackOf(reach: Reach, servers: Nodes): Cause | null {
  if (servers.some((node) => reach.hasQuorum(node))) return null;
  const uncut = servers.filter((node) => reach.hasQuorum(node, reach.answering(node, true)));
  if (uncut.length > 0) return allLost(uncut);
  const countOf = (node: NodeId): number => reach.servers.filter(reach.answering(node, true)).length;
  const from = servers.reduce((best, node) => (countOf(node) > countOf(best) ? node : best));
  const counts = reach.answering(from, true);
  const full = fullDisks(
    reach,
    reach.servers.filter((node) => reach.talks(from, node, true)),
  );
  if (full !== null && reach.hasQuorum(from, (node) => counts(node) || full.nodes.includes(node))) return full;

  const { world } = reach;
  const members = reach.groupsOf(from).find((voters) => !reach.isQuorum(from, voters, counts))!;
  const present = members.filter((node) => world.nodes.has(node));
  const running = present.filter((node) => !reach.down.includes(node));
  const isNew = (node: NodeId): boolean =>
    [members, world.founders, world.nonVoting, world.members?.before ?? []].every((known) => !known.includes(node));
  return {
    kind: 'no-quorum',
    nodes: members.filter(counts),
    from,
    members,
    needed: reach.needed(members, reach.phasesOf(from)),
    down: members.filter((node) => !running.includes(node)),
    frozen: running.filter((node) => reach.frozen.includes(node)),
    cutOff: present.filter((node) => !reach.talks(from, node, true)),
    voteless: present.filter((node) => !reach.hasVote(node)),
    adding: reach.servers.filter(isNew),
    removing: [...world.retiring.keys()].sort((a, b) => a - b),
  };
}

/** A full disk ends its node at the next save, so a restart alone does not help. */
function fullDisks(reach: Reach, among: Nodes): Cause | null {
  const nodes = among.filter(
    (node) => isDiskFull(reach.world.nodes.get(node)?.error ?? '') && reach.conditionsOf(node).diskFull,
  );
  return nodes.length === 0 ? null : { kind: 'disk', nodes, sync: null };
}

function allLost(nodes: Nodes): Cause {
  return { kind: 'loss', nodes, lost: 0, sent: 0, isTotal: true };
}

/** A proposer that is no learner retries for ever, unless a learner hears the votes and can tell it. */
function untold(reach: Reach, proposers: Nodes): Cause | null {
  if (reach.protocol.leaders || reach.face.words.learner === undefined || reach.face.isOpaque) return null;
  const { learners } = reach;
  const running = learners.filter((node) => reach.responds(node));
  const knowing = new Set(
    running.filter((node) => reach.hasQuorum(node, (one) => reach.responds(one) && reach.sends(one, node, true), [2])),
  );
  for (const from of knowing) for (const to of running) if (reach.sends(from, to, true)) knowing.add(to);
  const isTold = proposers.some((to) => [...knowing].some((from) => reach.sends(from, to, true)));
  return isTold ? null : { kind: 'no-learner', nodes: proposers, learners };
}

/** Servers that still hear a leader elect no other, although their answers do not reach it. */
export function unheardLeader(reach: Reach, island: Nodes): Cause | null {
  const leader = reach.leaders().find((node) => island.includes(node) && reach.responds(node));
  if (leader === undefined || reach.face.isOpaque || reach.hasQuorum(leader, reach.answering(leader, true)))
    return null;
  const hears = (node: NodeId): boolean => reach.responds(node) && reach.hasVote(node) && reach.sends(leader, node);
  if (!reach.hasQuorum(leader, hears)) return null;
  const unheard = reach.servers.filter((node) => hears(node) && !reach.sends(node, leader, true));
  if (unheard.length === 0) return null;
  const links = unheard.map((from) => ({ from, to: leader }));
  return { kind: 'unreachable', nodes: [leader], from: unheard[0]!, role: 'leader', state: 'cut off', links, unheard };
}

export function unreachable(reach: Reach, from: NodeId, role: Cause<'unreachable'>['role'], nodes: Nodes): Cause {
  const isApart = nodes.some((node) => !reach.talks(from, node, true) && !reach.down.includes(node));
  const state = isApart ? 'cut off' : nodes.every((node) => reach.down.includes(node)) ? 'down' : 'frozen';
  const links = cutsAmong(reach, [from, ...nodes]).filter((link) => link.from === from || link.to === from);
  return { kind: 'unreachable', nodes, from, role, state, links };
}

export function cutsAmong({ world }: Reach, nodes: Nodes): Direction[] {
  return [...world.cuts]
    .sort((a, b) => a - b)
    .map(directionOf)
    .filter((link) => joinsTwoOf(nodes, link));
}
