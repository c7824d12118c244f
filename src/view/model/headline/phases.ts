/** Sentences about the two phases of a rank, for the headline: who is in which phase, and whose vote forces a value. */
import { onePhaseOf } from '#cluster/world/one-phase.ts';
import type { ChosenWorld, World } from '#cluster/world/world.ts';
import { coloured, phrase, say, type Statement } from '#protocols/kit/face/claim.ts';
import { inRank, type Face } from '#protocols/kit/face/face.ts';
import { wantedValue } from '#protocols/kit/face/phrases.ts';
import { nameOf } from '#protocols/kit/protocol.ts';
import { sameRank } from '#protocols/kit/votes/rank.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { capital } from '#util/format.ts';
import { adoptionsSince, type Adoption } from './adoption.ts';
import { AttemptList } from '../attempt-list.ts';
import { isDecided } from './chosen.ts';
import { clusterOf, faceIn } from '../cluster.ts';
import { hasteHint, unlabelledLine } from './deciding-line.ts';
import { failureLine } from './program-line.ts';
import { leaderOf } from '../leader.ts';
import { isSlotRecent, latestDecision, latestSlot, slotInFocus } from '../slots.ts';
import { abridged, isBrief, slotWord, bareCommand } from '../words.ts';

const HEADLINE_VALUE_MAX = 12;
const STORY_VALUE_MAX = 40;

/** Returns ` in instance 3`, or nothing while the run has only one slot. */
export function slotSuffix(world: World, slot: number, before: 'in' | 'of' = 'in'): string {
  const protocol = protocolNamed(world.protocol);
  return protocol.leaders || slot > 1 || latestSlot(world) > 1 ? ` ${before} ${slotWord(protocol)} ${slot}` : '';
}

/** A value as it stands in a sentence: `red`, `x = 5`. */
export function valueInSentence(face: Face, value: string, most = STORY_VALUE_MAX): string {
  return abridged(bareCommand(face, value), most);
}

export const mustPropose = phrase(
  'forced',
  ({ rank, value }, face: Face) => `${nameOf(rank.node)} must propose ${valueInSentence(face, value)}`,
);
export const adopted = phrase(
  'forced',
  ({ rank }, what: Statement | string) => say`${nameOf(rank.node)} adopted ${what}`,
);
export const ownValue = phrase('wanted', ({ value }, slot: number) => coloured(value, { slot, value }));
export const reportedItsVote = phrase('forced', ({ node, rank, value, vote }, face: Face) =>
  node === rank.node
    ? `${nameOf(node)} itself had voted for ${valueInSentence(face, value)} ${inRank(face, vote)}`
    : `${nameOf(node)} reported its vote for ${valueInSentence(face, value)} ${inRank(face, vote)}`,
);

/** `n5 wanted blue, but n3 reported its vote for red in ballot 1.1.` */
export function adoptionReason({ forcing, wanted }: Adoption, face: Face): Statement {
  const { node } = forcing.rank;
  const report = reportedItsVote(forcing, face);
  if (wanted === null) return say`${report}.`;
  return say`${nameOf(node)} wanted ${wantedValue({ node, value: wanted }, (one) => valueInSentence(face, one))}, but ${report}.`;
}

const phaseName = phrase('phase', ({ phase }, { words }: Face) => words.phases[phase - 1]!);
const inPhase = phrase('phase', ({ slot, phase, rank, value }, face: Face, verb: string) =>
  phase === 1
    ? `${nameOf(rank.node)} ${verb} ${face.words.rank} ${face.rank(rank).text}`
    : say`${nameOf(rank.node)} ${verb} ${coloured(abridged(value!, HEADLINE_VALUE_MAX), { slot, value: value! })}`,
);
const isUnderWay = phrase(
  'undecided',
  ({ slot }, { words }: Face, noun: string) => `${words.phases[1]} of ${noun} ${slot} is open.`,
);
const choseSlot = phrase('chosen', ({ slot }, { words }: Face, noun: string, isShort: boolean) =>
  isShort ? `${capital(noun)} ${slot} is ${words.chosen}.` : `${words.phases[1]} has ${words.chosen} ${noun} ${slot}.`,
);

/** Says which phase the slot's foremost proposer is in, in wordings from longest to shortest. */
export function phaseSentences(world: World, slot: number): Statement[] {
  const face = faceIn(world);
  const chosen = world.chosen.get(slot);
  const now = face.phaseNow?.(clusterOf(world), slot) ?? null;
  if (now === null) return [];
  const { phase, rank, value, wanted } = now;
  const claim = { slot, phase, rank, value };
  // The winner stays in phase 2 until it hears of its success.
  if (chosen !== undefined)
    return chosen.rank !== null && sameRank(chosen.rank, rank)
      ? []
      : [say`${inPhase(claim, face, phase === 1 ? 'still prepares' : 'still proposes')}.`];
  if (onePhaseOf(world)) return [say`${inPhase(claim, face, 'proposes')}${slotSuffix(world, slot)}.`];
  const name = say`${phaseName(claim, face)}${face.phases!.isShared ? '' : slotSuffix(world, slot, 'of')}`;
  const verb = phase === 1 ? 'prepares' : value === wanted ? 'proposes' : 'must propose';
  return [say`${name}: ${inPhase(claim, face, verb)}.`, say`${name}.`];
}

/** Returns the latest command that the leader has adopted, until it has had one of its own chosen. */
export function leadersAdoption(world: World): Adoption | undefined {
  const [leader, { sortOf }] = [leaderOf(world), protocolNamed(world.protocol)];
  if (leader === null) return undefined;
  const all = adoptionsSince(world, 0).filter(({ forcing }) => sameRank(forcing.rank, leader.rank));
  const latest = all.find(({ forcing }) => sortOf?.(forcing.value) === 'command');
  if (latest === undefined) return undefined;
  const end = Math.max(...all.map(({ forcing }) => forcing.slot));
  return [...world.chosen.values()].some(({ slot, sort }) => slot > end && sort === 'command') ? undefined : latest;
}

/**
 * Names what a new leader has adopted, or the latest slot that a stable leader has had chosen or, if that is not recent, the first that it waits for. The
 * wordings are from longest to shortest.
 */
export function leaderProgress(world: World): Statement[] {
  const leader = leaderOf(world);
  if (leader === null) return [];
  const face = faceIn(world);
  const noun = slotWord(protocolNamed(world.protocol));
  const forcing = leadersAdoption(world)?.forcing;
  if (forcing !== undefined) {
    const action = adopted(forcing, valueInSentence(face, forcing.value, HEADLINE_VALUE_MAX));
    return [say`${action} in ${noun} ${String(forcing.slot)}.`, say`${action}.`];
  }
  const last = [...world.chosen.values()].at(-1);
  const own = last?.rank && isDecided(last) && sameRank(last.rank, leader.rank) ? last : null;
  const slots = own !== null && isSlotRecent(world, own.slot) ? [] : (world.nodes.get(leader.node)?.view?.slots ?? []);
  const open = slots.find((one) => one.slot > world.forgottenUpTo && !world.chosen.has(one.slot) && face.trying(one));
  if (open !== undefined) return [isUnderWay({ slot: open.slot }, face, noun)];
  return own === null
    ? []
    : [false, true].map((isShort) => choseSlot({ slot: own.slot, value: own.value }, face, noun, isShort));
}

const hasProposed = phrase(
  'proposed',
  ({ rank, value }) => `${nameOf(rank.node)} proposed ${abridged(value, HEADLINE_VALUE_MAX)}`,
);
const quorumHeld = phrase('chosen', (_, { words }: Face) => `a quorum ${words.held} it`);

/**
 * Returns the line that advances below the headline while time passes; empty in a protocol without phases.
 * @param isPhaseTooShort a phase passes too quickly to be read
 */
export function phaseProgress(world: World, isPhaseTooShort = false): Statement {
  const face = faceIn(world);
  if (face.phases === undefined) return say``;
  const slot = face.phases.isShared ? 0 : slotInFocus(world, null);
  const haste = hasteHint(world, slot);
  if (haste !== null) return haste;
  const [phase] = isPhaseTooShort ? [] : phaseSentences(world, slot);
  if (phase !== undefined) return phase;
  if (face.phases.isShared) return leaderProgress(world)[0] ?? say``;
  const chosen = isPhaseTooShort ? latestDecision(world) : world.chosen.get(slot);
  if (chosen === undefined && face.isOpaque) return failureLine(world)?.why ?? unlabelledLine(world)?.what ?? say``;
  if (!chosen?.rank || chosen.isGiven || !isDecided(chosen)) return say``;
  // Phase 2 succeeds within one latency. Its sentence is completed rather than removed, so that it can be read.
  const decision = { slot: chosen.slot, value: chosen.value };
  const won = say`${hasProposed({ rank: chosen.rank, ...decision })}, and ${quorumHeld(decision, face)}`;
  if (onePhaseOf(world)) return say`${won}${slotSuffix(world, chosen.slot)}.`;
  return say`${face.words.phases[1]!}${slotSuffix(world, chosen.slot, 'of')}: ${won}.`;
}

/** Returns `, although n1 wanted kiwi` if the winning proposer had to give up its own value. */
export function althoughWanted(world: World, { slot, value }: ChosenWorld): Statement | null {
  const attempts = new AttemptList(world, slot);
  const winner = attempts
    .deciding()
    .map((index) => attempts.at(index)!)
    .findLast(({ verdict }) => verdict === 'chosen');
  if (winner?.wanted == null || winner.wanted === value || !isBrief(winner.wanted)) return null;
  const { node } = winner.rank;
  return say`, although ${nameOf(node)} wanted ${ownValue({ node, value: winner.wanted }, slot)}`;
}
