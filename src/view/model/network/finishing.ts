/** Finds what an island without a quorum can still decide, because enough votes or promises were given earlier. */
import { arrivalsOf, isArriving, isResponsive } from '#cluster/world/arrivals.ts';
import { chanceOf, heldBids, mayStillVote, unsyncedVotes } from '#cluster/world/chances.ts';
import { latestTallies, talliesAt } from '#cluster/world/votes.ts';
import type { World } from '#cluster/world/world.ts';
import type { Bid } from '#protocols/kit/face/chance.ts';
import { phrase, type Finishing } from '#protocols/kit/face/claim.ts';
import type { AnyProtocol, NodeId } from '#protocols/kit/protocol.ts';
import { faceOf, protocolNamed } from '#protocols/kits.ts';
import { capital } from '#util/format.ts';
import { messagesIn } from '#cluster/world/by-hand/world-messages.ts';
import { lowestOpenRound } from '#cluster/world/open-rounds.ts';
import { clusterOf, faceIn } from '../cluster.ts';
import { slotWord } from '../words.ts';

/** Later slots of a rank seldom have votes that these lack, and a leader that is cut off can have hundreds. */
const SLOTS_PER_RANK_MAX = 32;
/** A duel has any number of ranks. An older one can win only if a node holds it or its requests are in flight. */
const RANKS_MAX = 16;

/** @param only the slot to look at; by default, all */
export function finishingOn(world: World, island: readonly NodeId[], only?: number): Finishing | undefined {
  if (world.votes === null || faceIn(world).isOpaque) return undefined;
  const tried = new Map<string, Set<number>>();
  // In a log, whoever has voted for an entry has voted for the earlier ones of its rank.
  const most = world.votes.log === null ? SLOTS_PER_RANK_MAX : 2;
  for (const bid of undecidedBids(world, island)) {
    const { rank, slot } = bid;
    const key = `${rank.round} ${rank.node}`;
    const slots = tried.get(key) ?? new Set<number>();
    if (slot !== (only ?? slot) || slots.has(slot) || slots.size >= most) continue;
    tried.set(key, slots.add(slot));
    if (!island.some((node) => mayStillVote(world, node, bid))) continue;
    const { state, nodes } = chanceOf(world, bid);
    if (state === 'open' && nodes.some((node) => island.includes(node))) return { slot, rank };
  }
  return undefined;
}

function undecidedBids(world: World, island: readonly NodeId[]): Bid[] {
  const { phases, bids } = faceIn(world);
  const { slots, log } = world.votes!;
  const isOpen = (slot: number): boolean => slot === 0 || (slot > world.forgottenUpTo && !world.chosen.has(slot));
  const roundMin = (proposer: NodeId, slot: number): number =>
    isOpen(slot) ? lowestOpenRound(world, island, proposer, slot) : Infinity;
  const all = [...world.nodes.keys()].flatMap((node) => [
    ...heldBids(world, node, (slot) => roundMin(node, slot)),
    ...unsyncedVotes(world, node),
  ]);
  if (phases !== undefined) {
    all.push(...bids!(clusterOf(world)));
    const machine = protocolNamed(world.protocol);
    const name = phases.requests[1];
    const accepts = world.byHand
      ? messagesIn(world)
          .aboutOpenSlots(name, isOpen, roundMin)
          .filter(({ to, packet }) => isResponsive(world, to) && isArriving(world, packet))
      : arrivalsOf(world, ({ kind }) => machine.messages[kind]!.name === name);
    for (const { message } of accepts) all.push(phases.read(message) as Bid);
  }
  const led = world.terms.flatMap(({ rank, until }) => (until === null ? rank : []));
  for (const slot of [...slots.keys()].filter(isOpen)) {
    const tallies = [
      ...latestTallies(world.votes!, slot, RANKS_MAX),
      ...led.flatMap((rank) => talliesAt(world.votes!, slot, rank)),
    ];
    all.push(...tallies.map(({ rank }) => ({ slot, rank })));
  }
  for (const [slot, entries] of log?.slots ?? [])
    if (isOpen(slot)) all.push(...entries.map(({ rank }) => ({ slot, rank })));
  const takeover = log?.takeovers.at(-1);
  if (takeover && log!.slots.get(world.chosenCount + 1)?.some(({ holders }) => holders & (1 << takeover.rank.node)))
    all.push({ slot: world.chosenCount + 1, rank: takeover.rank });
  return all.filter(({ slot }) => isOpen(slot)).sort((a, b) => a.slot - b.slot);
}

/** Names the rank or, where a rank has many slots, the slot. */
export function finishingText({ slot, rank }: Finishing, protocol: AnyProtocol): string {
  const face = faceOf(protocol);
  const isRank = rank !== null && (!protocol.leaders || slot === 0);
  return isRank ? `${face.words.rank} ${face.rank(rank).text}` : `${slotWord(protocol)} ${slot}`;
}

export const canStill = phrase('finishing', (claim, protocol: AnyProtocol) => {
  const { slot, rank } = claim;
  const end = rank === null ? 'commit' : protocol.leaders && slot > 0 ? `be ${faceOf(protocol).words.chosen}` : 'win';
  return `${capital(finishingText(claim, protocol))} can still ${end}`;
});
