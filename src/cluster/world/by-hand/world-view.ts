/** Answers questions about steps from a world, without the engine: for the window, also in the past. */
import { ENGINE_LINK_STEPS } from '#protocols/kit/engine.ts';
import { isObstacle } from '#protocols/kit/obstacle.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { namer, STEP_SLOT_DEFAULT } from '#protocols/kit/trace.ts';
import type { MessageStep, OutcomeView, TraceStep, VoterState } from '#protocols/kit/trace.ts';
import { isRank } from '#protocols/kit/votes/rank.ts';
import { kitNamed, protocolNamed } from '#protocols/kits.ts';
import { withNames } from '#util/names.ts';
import { beliefsIn } from '#protocols/kit/mutants/belief.ts';
import { connected, directionKey } from '../../network/topology.ts';
import { isResponsive } from '../arrivals.ts';
import { chanceOf } from '../chances.ts';
import { chosenValues } from '../credits.ts';
import { durableRecordAt } from '../node-disk.ts';
import { votersIn } from '../votes.ts';
import type { PacketWorld, World } from '../world-types.ts';
import { obstacleText } from '../../by-hand/obstacles.ts';
import { NOT_BY_HAND, planStep } from '../../by-hand/plan-step.ts';
import { standingOf } from '../../by-hand/standings.ts';
import { decoded, filterOf, isNamedBy, placeOf } from '../../by-hand/waiting.ts';
import { messagesIn } from './world-messages.ts';
import { isProgram } from '#protocols/program/config.ts';

/** Returns the rule that makes a step impossible now, as the engine would; `null` if it can be played. */
export function whyNotStep(world: World, step: TraceStep): string | null {
  if (!world.byHand) return NOT_BY_HAND;
  const protocol = protocolNamed(world.protocol);
  const plan = planStep(protocol, handViewOf(world), step);
  return isObstacle(plan) ? withNames(world.names, () => obstacleText(protocol, plan)) : null;
}

/** Returns the step that acts on exactly this waiting packet. */
export function stepForPacket(world: World, packet: PacketWorld, type: MessageStep['type']): MessageStep {
  const protocol = protocolNamed(world.protocol);
  const own = decoded(protocol, packet);
  const { rank } = placeOf(protocol, own);
  const { from, to } = packet;
  const plain: MessageStep = { type, message: own.label, ...(rank && { rank }), from: [from], to: [to] };
  const alike = handViewOf(world)
    .waiting(from, to, filterOf(protocol, plain))
    .filter((one) => isNamedBy(protocol, one, plain));
  const nth = alike.findIndex((one) => one.packet === packet.packet) + 1;
  return nth > 1 ? { ...plain, nth } : plain;
}

/** Returns a round that the node may begin, and that is higher than any other that the slot has seen. */
export function nextRound(world: World, node: NodeId, slot = STEP_SLOT_DEFAULT): number {
  const { hand } = kitNamed(world.protocol);
  const view = handViewOf(world);
  const promised = view.voters(slot).map((voter) => voter.promised?.round ?? 0);
  return (
    1 + messagesIn(world).highestRound(slot, Math.max(hand?.phases?.lastRound(view.standing(node)) ?? 0, ...promised))
  );
}

export function handViewOf(world: World): OutcomeView {
  const actors = [...world.nodes.keys()].sort((a, b) => a - b);
  const isCut = (from: NodeId, to: NodeId): boolean => world.cuts.has(directionKey(from, to));
  const needsBoth = world.transport === 'tcp' && world.engine >= ENGINE_LINK_STEPS;
  return {
    engine: world.engine,
    config: world.config,
    isTcp: world.transport === 'tcp',
    groups: world.groups,
    answers: world.answers,
    actors,
    name: namer(world.names),
    isUp: (node) => world.nodes.get(node)!.up,
    isFrozen: (node) => world.nodes.get(node)!.up && !isResponsive(world, node),
    previous: world.closedStep && world.steps.at(-1)!.step,
    isOpen: (from, to) => connected(world.groups, from, to) && !isCut(from, to) && !(needsBoth && isCut(to, from)),
    isCut,
    timers: (node) => [...world.nodes.get(node)!.timers.keys()],
    standing: (node) => standingOf(world.standings, node).held,
    forgotten: (node) => standingOf(world.standings, node).forgotten,
    waiting: (from, to, filter) =>
      messagesIn(world)
        .select(from, to, filter)
        .filter(({ packet }) => world.packets.get(packet)!.held),
    voters: (slot) => voterStates(world, slot),
    learned(node, slot) {
      const chosen = world.chosen.get(slot);
      return chosen?.knownTo.has(node) && !chosen.mistaken?.includes(node) ? chosen.value : null;
    },
    isMistaken: (slot, value) => world.chosen.has(slot) && !chosenValues(world.chosen.get(slot)!).includes(value),
    chance: (bid) => (world.votes === null || isProgram(world.protocol) ? null : chanceOf(world, bid)),
    votedIn(slot, rank) {
      const voters = world.votes === null ? 0 : votersIn(world.votes, slot, rank);
      return actors.filter((node) => (voters & (1 << node)) !== 0);
    },
  };
}

/** Returns what each voter holds for a slot. Empty unless the protocol keeps a promise and a vote per slot. */
export function voterStates(world: World, slot: number): VoterState[] {
  const { machine, hand } = kitNamed(world.protocol);
  const { votes } = machine;
  if (hand?.labels !== undefined) return hand.labels.voters(handViewOf(world), slot);
  if (votes === undefined || hand?.phases === undefined) return [];
  return votes.voters(world.config, world.founders).map((node) => {
    const { up, storage } = world.nodes.get(node)!;
    // A running mutant acts on its memory, whatever its disk has.
    const { held } = standingOf(world.standings, node);
    const promises = beliefsIn(held, 'promise');
    if (promises !== undefined) {
      const own = beliefsIn(held, 'vote')!.find((one) => one.slot === slot);
      const promised = promises.find((one) => one.slot === slot)?.rank ?? null;
      return { node, up, promised, vote: own ? { rank: own.rank, value: own.value } : null };
    }
    const record = durableRecordAt(storage, votes.slotOf, slot);
    const [promised, vote] = record === undefined ? [] : [votes.promiseOf?.(record), votes.voteOf(record)];
    return {
      node,
      up,
      promised: promised && isRank(promised) ? promised : null,
      vote: vote ? { rank: vote.rank, value: votes.valueOf(vote.command) } : null,
    };
  });
}
