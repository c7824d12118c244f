import type { ChosenWorld, World } from '#cluster/world/world.ts';
import { phrase, say, type Statement } from '#protocols/kit/face/claim.ts';
import { inRank, type Face } from '#protocols/kit/face/face.ts';
import { shortList } from '#protocols/kit/face/phrases.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { capital } from '#util/format.ts';
import { isDecided, onlyBelieved } from '#view/model/chosen.ts';
import { clusterOf, faceIn } from '#view/model/cluster.ts';
import { carrierOf } from '#view/model/entries.ts';
import { groundsOf, quorumVoted } from '#view/model/grounds.ts';
import { slotSuffix } from '#view/model/phases.ts';
import { fateOf, isAborted, isPlainWord, slotWord, withoutClient } from '#view/model/words.ts';
import type { StoryEntry } from './entries.ts';

/** Without a log, this many of the latest decisions keep their own entries. */
const NAMED_LATEST = 2;

const haveVoted = phrase(
  'quorum',
  ({ nodes, rank }, face: Face) =>
    `${shortList(nodes)} ${face.words.held} it${face.phases ? ` ${inRank(face, rank)}` : ''}`,
);

/** Says what decided a slot. */
export function decisionStatement(world: World, chosen: ChosenWorld): Statement {
  const face = faceIn(world);
  if (!isDecided(chosen)) return onlyBelieved({ slot: chosen.slot, value: chosen.value }, face);
  if (chosen.rank === null) return face.whyDecided?.(clusterOf(world), chosen) ?? say``;
  const grounds = groundsOf(chosen, carrierOf(world, chosen));
  const isDirect = grounds.carrier === null && !grounds.isTakeover;
  if (!isDirect) return say`${quorumVoted(grounds, protocolNamed(world.protocol), shortList)}.`;
  return say`${haveVoted(grounds, face)}${face.phases ? slotSuffix(world, chosen.slot, 'of') : ''}.`;
}

/**
 * Returns the decisions' entries. Routine decisions fold into one entry until something else happens, or the
 * outcome changes.
 * @param stretchOf gives two events the same number if nothing else is told between them
 * @param isAsked whether the user or a script asked for the decision, which then never folds
 */
export function decisionEntries(
  world: World,
  stretchOf: (seq: number) => number,
  isAsked: (chosen: ChosenWorld) => boolean,
): StoryEntry[] {
  const isLog = protocolNamed(world.protocol).propose === null;
  const all = [...world.chosen.values()].sort((a, b) => a.seq - b.seq || a.slot - b.slot);
  const hasAborted = ({ value }: ChosenWorld): boolean => isAborted(faceIn(world), value);
  const stretches: { place: number | null; members: ChosenWorld[] }[] = [];
  for (const [i, one] of all.entries()) {
    const isNamed =
      !isDecided(one) || one.sort === 'members' || isAsked(one) || (!isLog && i >= all.length - NAMED_LATEST);
    const place = isNamed ? null : stretchOf(one.seq);
    if (place !== null && stretches.at(-1)?.place === place && hasAborted(one) === hasAborted(all[i - 1]!))
      stretches.at(-1)!.members.push(one);
    else stretches.push({ place, members: [one] });
  }
  return stretches.map(({ place, members }) => {
    const last = members.at(-1)!;
    const isFolded = place !== null && (isLog || members.length > 1);
    const hasDetail = !isFolded && (last === all.at(-1) || !isDecided(last) || isAsked(last));
    return {
      seq: last.seq,
      at: last.at,
      ...(members.length > 1 && { span: [members[0]!, last] as const }),
      title: isFolded ? foldedTitle(world, members, isLog) : titleOf(world, last),
      detail: hasDetail ? decisionStatement(world, last).text : undefined,
      node: null,
      tone: !isDecided(last) ? 'broken' : hasAborted(last) ? 'aborted' : 'chosen',
    };
  });
}

function foldedTitle(world: World, members: readonly ChosenWorld[], isLog: boolean): string {
  const slots = members.map(({ slot }) => slot);
  const [first, last] = [Math.min(...slots), Math.max(...slots)];
  const noun = slotWord(protocolNamed(world.protocol), slots.length);
  const { fate } = fateOf(faceIn(world), members[0]!.value);
  if (first === last) return `${capital(noun)} ${first} is ${fate}`;
  if (last - first >= slots.length) return `${slots.length} more ${noun} are ${fate}`;
  return `${isLog ? '' : `${capital(noun)} `}${first} ${slots.length === 2 ? 'and' : 'to'} ${last} are ${fate}`;
}

function titleOf(world: World, chosen: ChosenWorld): string {
  const face = faceIn(world);
  const text = withoutClient(face, chosen.value);
  const { value, fate } = fateOf(face, text === chosen.value ? text : text.replace(/^put /, ''));
  const name = isPlainWord(value) ? capital(value) : value;
  if (!isDecided(chosen)) return `${name} is only believed to be ${fate}`;
  return chosen.sort === 'members' ? `${capital(name)} are ${fate}` : `${name} is ${fate}`;
}
