/** The parts of a node's card that fit at one size of the stage. The window and the exports both draw these. */
import { outOf } from '#protocols/kit/face/phrases.ts';
import { isClient, nameOf, nodeCalled } from '#protocols/kit/protocol.ts';
import { shortened } from '#util/graphemes.ts';
import { initialsOf } from '#protocols/kit/face/initials.ts';
import { clamp } from '../layout/geometry.ts';
import type { NodeLook } from '../layout/look.ts';
import { plateSize, reachOf } from '../layout/plate.ts';
import type { NodeCard } from './cards.ts';
import { faultBadges } from './fault-badges.ts';
import { fittedValue, widthOf, wrapped } from './fit-text.ts';

/** `proposal` and `held` wear the colour of that value of the card. */
export type Tone = 'strong' | 'quiet' | 'danger' | 'warn' | 'chosen' | 'proposal' | 'held';

interface Line {
  readonly text: string;
  readonly tone: Tone;
}

/** One thing to say about a node, in wordings from longest to shortest. It is left out if the first is empty. */
type Remark = readonly [tone: Tone, ...wordings: string[]];

/** The smallest font, px. Text that would need a smaller one is left out. */
const SIZE_MIN = 12;
/** The width of a disc at its second line, in radii. */
const RANK_WIDTH = 1.62;
const ALIAS_MAX = 12;

/** @param standalone no rows stand below the stage, so a node also says what it holds */
export function figureOf(card: NodeCard, look: NodeLook, standalone = false) {
  const radius = reachOf(card.node, look.radius);
  const lines = linesOf(card, look, standalone);
  const names = namesOn(card, radius, look);
  // Without its slot beside it, the number would pass for one of the slot in focus.
  const isPlaced =
    card.otherSlot === '' ||
    lines
      .map(({ text }) => text)
      .join(' ')
      .includes(card.otherSlot);
  return {
    ...names,
    rank: isPlaced ? rankOn(card, radius, look.fontMin) : null,
    lines,
    /** A slide crowns only the leader of a log: By hand, a mere proposer would keep its crown for ever. */
    hasCrown: card.leading && (card.counts || !look.isBare),
    /** One word on the rim: the news of a disc that has no plate, or else a role that no plate gives. */
    tag:
      (look.form === 'tiny' && !(look.isBare && card.up) ? tagOf(card, radius, standalone) : null) ??
      (look.isBare || names.alias !== '' ? null : roleTagOf(card, radius, lines)),
    faults: faultBadges(card, look.form),
  };
}

export type Figure = ReturnType<typeof figureOf>;

/** A disc bears its node's name if that fits. Otherwise it bears the initials, and the name stands on the rim as `alias`. */
function namesOn({ node, title: name }: NodeCard, radius: number, look: NodeLook) {
  const least = look.fontMin ?? (radius < 16 ? SIZE_MIN : 13);
  const nameSize = Math.round(clamp(radius * (isClient(node) ? 0.7 : 0.52), least, 26));
  const fitted = Math.min(nameSize, Math.floor((RANK_WIDTH * radius) / widthOf(name, 1, true)));
  const initials = initialsOf(node) ?? name;
  if (initials === name) return { name, nameSize, alias: '' };
  return fitted < SIZE_MIN
    ? { name: initials, nameSize, alias: shortened(name, ALIAS_MAX) }
    : { name, nameSize: fitted, alias: '' };
}

function rankOn(
  { promise, promiseName }: NodeCard,
  radius: number,
  fontMin = SIZE_MIN,
): { text: string; size: number } | null {
  if (promise === '' || radius < 16) return null;
  const sizeOf = (text: string): number =>
    Math.floor(
      Math.min(
        clamp(radius * 0.44, radius < 20 ? SIZE_MIN : 13, Math.max(14, radius / 2.8)),
        (RANK_WIDTH * radius) / widthOf(text, 1, true),
      ),
    );
  const brief = promise.replace(/(?<=\.)\D.*/, (owner) => initialsOf(nodeCalled(owner) ?? Infinity) ?? owner);
  const text = sizeOf(promiseName) >= fontMin ? promiseName : brief;
  return sizeOf(text) < fontMin ? null : { text, size: sizeOf(text) };
}

function linesOf(card: NodeCard, look: NodeLook, standalone: boolean): readonly Line[] {
  const { width, height } = plateSize(look, card.node);
  if (width === 0) return [];
  if (look.isBare) return card.showsRoles ? [{ text: card.mainRole || card.roles, tone: 'quiet' }] : [];
  const fitsAs = (tone: Tone) => (text: string) => widthOf(text, look.fontSize, tone !== 'quiet') <= width;
  const short = (value: string): string => fittedValue(value, card.values ?? '', fitsAs('strong'));
  const remarks = remarksOf(card, short, standalone).filter(([, text]) => text);
  // Small plates leave the roles to the line under the stage.
  const roles = card.showsRoles && hasRoomForRoles(look) ? wrapped(card.roles, fitsAs('quiet'))! : [];
  // A value that the node gave up or disputes matters more than its roles.
  const reserved = card.instead || card.rival ? 0 : roles.length;
  const lines: Line[] = [];
  const free = (): number => height / look.lineHeight - lines.length;
  for (const [tone, ...wordings] of remarks) {
    const room = free() - (lines.length === 0 || tone === 'warn' ? 0 : reserved);
    const texts = wordings.map((text) => wrapped(text, fitsAs(tone))).find((one) => one !== null && one.length <= room);
    lines.push(...(texts ?? []).map((text) => ({ text, tone })));
  }
  return roles.length > free() ? lines : [...roles.map((text): Line => ({ text, tone: 'quiet' })), ...lines];
}

export function hasRoomForRoles({ form, isBare, plateWidth }: NodeLook): boolean {
  return isBare ? plateWidth > 0 : form === 'full' || form === 'medium';
}

/** Returns what there is to say about a node, most important first. */
function remarksOf(card: NodeCard, short: (value: string) => string, standalone: boolean): Remark[] {
  const { proposal, instead, chosenBrief, rival, vote, voteRank } = card;
  const state: Remark = ['strong', !card.up && !card.starting ? 'down' : card.frozen ? 'frozen' : ''];
  if (isClient(card.node)) return [state, ['quiet', ...card.exchange.split('\n')]];
  const about = (tone: Tone, verb: string, value: string): Remark => [tone, value && `${verb} ${short(value)}`];
  const count = outOf(card.have, card.goal);
  const held = `${card.voteVerb} ${short(vote)}`;
  const holding: Remark =
    chosenBrief === ''
      ? [card.heldInk ? 'held' : 'quiet', vote && (voteRank === '' ? held : `${held} in ${voteRank}`), held]
      : [card.heldInk ? 'held' : 'chosen', `✓ ${short(chosenBrief)}`, short(chosenBrief)];
  return [
    state,
    ['warn', card.diskBrief],
    ['danger', rival && `learned ${short(chosenBrief)}`, short(chosenBrief)],
    about('danger', 'not', rival),
    ['strong', card.memberStatus],
    about('proposal', card.isUnsettled ? 'wants' : 'proposes', instead || proposal),
    ['quiet', (proposal || card.promise) && card.otherSlot && `in ${card.otherSlot}`, card.otherSlot],
    ['quiet', instead && `instead of ${short(proposal)}`, `not ${short(proposal)}`],
    [
      'quiet',
      proposal && card.proposalText,
      card.proposalBrief,
      ...(card.proposalBrief.includes(count) ? [count] : []),
    ],
    ['strong', card.campaign, card.campaign === 'pre-candidate' ? 'pre-vote' : 'candidate'],
    card.votedFor === 0 ? ['quiet', card.campaignTally, count] : ['quiet', `votes for ${nameOf(card.votedFor)}`],
    ...(standalone && !card.counts && rival === '' ? [holding] : []),
  ];
}

/** On the smallest discs, a role would cover the neighbours, and is left to the line under the stage. */
function roleTagOf({ mainRole }: NodeCard, radius: number, lines: readonly Line[]): Line | null {
  const isOnPlate = lines.some(({ text, tone }) => tone === 'quiet' && text.includes(mainRole));
  const fits = widthOf(mainRole, SIZE_MIN, true) <= 2 * radius + 29;
  return mainRole === '' || isOnPlate || !fits ? null : { text: mainRole, tone: 'quiet' };
}

function tagOf(card: NodeCard, radius: number, standalone: boolean): Line | null {
  const short = (value: string): string =>
    fittedValue(value, card.values ?? '', (text) => widthOf(text, SIZE_MIN, true) <= 2 * radius + 16);
  if (card.rival !== '') return { text: short(card.chosenBrief), tone: 'danger' };
  if (card.proposal !== '') return { text: short(card.instead || card.proposal), tone: 'proposal' };
  if (card.campaignTally !== '') return { text: outOf(card.have, card.goal), tone: 'quiet' };
  if (!card.up && !card.starting) return { text: 'down', tone: 'quiet' };
  return standalone && !card.counts && card.chosen !== '' ? { text: '✓', tone: 'chosen' } : null;
}
