/** Says how a proposed value ended: chosen, lost to which value and why, or waiting and for what. */
import { chosenValues } from '#cluster/world/credits.ts';
import type { ChosenWorld, UserRequest, World } from '#cluster/world/world.ts';
import { connected } from '#cluster/network/topology.ts';
import { phrase, say, type Statement } from '#protocols/kit/face/claim.ts';
import { inRank, type Face } from '#protocols/kit/face/face.ts';
import { haveStatus, shortList } from '#protocols/kit/face/phrases.ts';
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { namedText } from '#protocols/kit/named-text.ts';
import { AttemptList } from './attempt-list.ts';
import { isDecided } from './headline/chosen.ts';
import { clusterOf, faceIn } from './cluster.ts';
import { canStill, finishingOn } from './network/finishing.ts';
import { isFrozen } from './freeze.ts';
import { groundsOf } from './grounds.ts';
import { quorumStatus } from './network/islands.ts';
import { forcingOf } from './headline/adoption.ts';
import { reportedItsVote, slotSuffix } from './headline/phases.ts';
import { slotOf } from './slots.ts';
import { votersOf } from './voters.ts';
import { abridged, fateOf, slotWord } from './words.ts';

export interface Ending {
  readonly fate: 'open' | 'chosen' | 'lost';
  /** The slot that holds the value, or for which it was proposed. */
  readonly slot: number | null;
  /** What follows the value's name: `lost instance 1 to blue`. */
  readonly predicate: Statement;
  /** Why the value lost, or what it waits for, in sentences. */
  readonly reason?: Statement | undefined;
  /** Whether the value is not chosen, and only a new request can change that. */
  readonly isOver?: boolean;
  /** Whether another value has won its slot. */
  readonly hasRival?: boolean;
}

export const VALUE_MAX = 24;

const brief = (value: string): string => abridged(value, VALUE_MAX);

const isChosenIn = phrase('chosen', (_, fate: string, place: string) => `is ${fate} in ${place}`);
const hasFate = phrase('chosen', ({ value }, face: Face) => fateOf(face, value).fate);
const lostTo = phrase('chosen', ({ value }, face: Face, place: string) => {
  return `lost ${place} to ${brief(fateOf(face, value).value)}`;
});
const isOpenIn = phrase('undecided', (_, { words }: Face, rest: string) => `is not ${words.chosen}${rest}`);
const cameLate = phrase(
  'chosenBefore',
  ({ node }, { words }: Face) => `That was ${words.chosen} before ${nameOf(node)} was asked.`,
);
const cameFirst = phrase(
  'quorum',
  ({ nodes, rank }, face: Face, value: string) =>
    `${shortList(nodes)} ${face.words.held} ${value} first, ${inRank(face, rank)}.`,
);
const forgot = phrase('forgot', ({ node }) => `${nameOf(node)} crashed`);
const cutOffFrom = phrase('cutOff', ({ from }) => `, and is cut off from ${shortList(from)}`);
const pursues = phrase('wanted', ({ node }) => nameOf(node));

export function decisionFor(world: World, { slot, evicted }: UserRequest): ChosenWorld | null {
  return world.chosen.get(slot!) ?? evicted;
}

/** @param own a proposal, not a client's operation */
export function proposalEnding(world: World, own: UserRequest): Ending {
  const face = faceIn(world);
  const { node, request, wanted, reply, seq } = own;
  const slot = own.slot!;
  const place = `${slotWord(protocolNamed(world.protocol))} ${slot}`;
  const chosen = decisionFor(world, own);
  // The world may have evicted the slot before the request. Then only the node's reply tells its value.
  const told = slot <= world.forgottenUpTo && reply?.value !== undefined ? [reply.value] : [];
  const values = chosen === null ? told : chosenValues(chosen);
  const [won, alsoWon] = values.filter((value) => fateOf(face, value).value === wanted);
  if (alsoWon !== undefined) {
    const [first, second] = [won!, alsoWon].map((value) => hasFate({ slot, value }, face));
    return { fate: 'lost', slot, predicate: say`is both ${first!} and ${second!} in ${place}` };
  }
  if (won !== undefined) {
    const { fate } = fateOf(face, won);
    const isOver = fate === 'aborted';
    return { fate: isOver ? 'lost' : 'chosen', slot, predicate: isChosenIn({ slot, value: won }, fate, place), isOver };
  }
  if (reply?.outcome === 'refused')
    return { fate: 'lost', slot: null, predicate: say`was refused: ${namedText(reply.text)}`, isOver: true };
  if (values.length > 0) {
    const predicate = lostTo({ slot, value: values[0]! }, face, place);
    return { fate: 'lost', slot, predicate, reason: whyLost(world, own, chosen), isOver: true, hasRival: true };
  }
  if (world.requests.has(request))
    return {
      fate: 'open',
      slot,
      predicate: isOpenIn({ slot }, face, ` yet in ${place}`),
      reason: awaited(world, node, slot, wanted as string),
    };
  if (reply !== null)
    return {
      fate: 'open',
      slot,
      // A coordinator only replies that it has begun.
      predicate:
        reply.outcome === 'done'
          ? isOpenIn({ slot }, face, ` yet in ${place}`)
          : say`${isOpenIn({ slot }, face, '')}: ${namedText(reply.text)}`,
      isOver: true,
    };
  // Its requests outlive the proposer.
  const finishing = finishingOn(world, [...world.nodes.keys()], slot);
  if (finishing?.rank?.node === node) {
    const predicate = say`${isOpenIn({ slot }, face, ' yet')}: ${forgot({ node, since: seq })}`;
    return { fate: 'open', slot, predicate, reason: say`${canStill(finishing, protocolNamed(world.protocol))}.` };
  }
  return {
    fate: 'open',
    slot,
    predicate: say`${isOpenIn({ slot }, face, '')}: ${forgot({ node, since: seq })}`,
    reason: face.isOpaque ? undefined : face.reported && say`It waits for another proposal in ${place}.`,
    isOver: true,
  };
}

function whyLost(world: World, own: UserRequest, chosen: ChosenWorld | null): Statement | undefined {
  const face = faceIn(world);
  const { node, seq, wanted } = own;
  const slot = own.slot!;
  if (chosen === null || chosen.seq < seq) return cameLate({ slot, node, before: seq }, face);
  const { rank, value } = chosen;
  if (rank === null || !isDecided(chosen)) return undefined;
  const attempt = new AttemptList(world, slot).lastProposal(
    (one) => one.rank.node === node && one.wanted === wanted && one.value === value,
    rank,
  );
  const forcing = attempt && forcingOf(slot, attempt);
  return forcing
    ? say`${reportedItsVote(forcing, face)}, so ${nameOf(node)} had to propose that.`
    : cameFirst(groundsOf(chosen, null), face, brief(value));
}

/** Says what the proposer of an unanswered request has, and what keeps it from more. */
function awaited(world: World, node: NodeId, slot: number, wanted: string): Statement | undefined {
  const face = faceIn(world);
  const state = world.nodes.get(node)!;
  if (isFrozen(state, world.at)) return say`${haveStatus({ nodes: [node], status: 'frozen' })}.`;
  const view = slotOf(state, slot);
  const cluster = clusterOf(world);
  const attempt = view && face.attempt(cluster, view, node);
  if (!attempt) return undefined;
  const proposal = face.pendingProposal?.(cluster, view);
  // The node works on an earlier request, and is about to refuse this one.
  if (proposal && proposal.value !== wanted) return undefined;
  const name = pursues({ node, value: wanted });
  const subject = proposal?.instead ? ` for ${brief(proposal.instead)}, not for ${brief(wanted)}` : '';
  const place = face.phases === undefined ? '' : slotSuffix(world, slot);
  return say`${name} ${attempt.tally ? say`has ${attempt.isBehind ? 'heard ' : ''}${attempt.tally}${subject}` : attempt}${place}${obstacle(world, node)}.`;
}

function obstacle(world: World, node: NodeId): Statement {
  const island = world.groups.find((group) => group.includes(node))!;
  if (quorumStatus(world, island).able) return say``;
  const voters = votersOf(world);
  const from = voters.filter((other) => !connected(world.groups, node, other));
  if (from.length > 0) return cutOffFrom({ nodes: [node], from });
  const nodes = voters.filter((other) => world.nodes.get(other)?.up === false);
  return nodes.length === 0 ? say`` : say`, and ${haveStatus({ nodes, status: 'down' }, shortList)}`;
}
