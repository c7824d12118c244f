/** The parts of a node's card that fit at one size of the stage. The window and the exports both draw these. */
import { isClient, nameOf } from '#protocols/kit/protocol.ts';
import { graphemesOf } from '#util/graphemes.ts';
import type { Point } from '../layout/geometry.ts';
import { RIBBON, ribbonWidth, TAG, WORD_RADIUS_MIN, type NodeLook } from '../layout/look.ts';
import { plateSize, reachOf } from '../layout/plate.ts';
import { smallTagWidth, widestPlaces, type TagPlaces } from '../layout/tag-places.ts';
import type { NodeCard } from './cards.ts';
import { discText, TICK, withInitials, type DiscText } from './disc-text.ts';
import type { Disc } from './disc.ts';
import { firstLetters, fittedValue, SIZE_MIN, widthOf, wordWidth, wrapped } from './fit-text.ts';
import type { Square } from './ribbon.ts';

/** `proposal` wears the colour of the value that the node proposes or holds in another slot, and `held` that of its disc. */
export type Tone = 'strong' | 'quiet' | 'danger' | 'warn' | 'proposal' | 'held';

interface Line {
  readonly text: string;
  readonly tone: Tone;
}

interface Plate {
  readonly lines: readonly Line[];
  /** Whether the remark of `otherSlotRemark` found room on the plate. */
  readonly hasOtherSlot?: boolean;
  readonly hasRoles?: boolean;
}

/** A few words on the rim. The point is their middle, in px from the disc's centre. */
type Tag = Line & Point;

/** One thing to say about a node, in wordings from longest to shortest. It is left out if the first is empty. */
type Remark = readonly [tone: Tone, ...wordings: string[]];

export function figureOf(card: NodeCard, look: NodeLook, room: TagPlaces = widestPlaces(card.node, look)) {
  // A client takes the plate's place.
  if (card.asker !== undefined) look = { ...look, plateWidth: 0 };
  const { lines, hasOtherSlot = false, hasRoles = false } = plateOf(card, look);
  // Without its slot beside it, a promise would pass for one of the slot in focus.
  const own = discText(card, look, card.disc.state !== 'neutral' || card.otherSlot === '' || hasOtherSlot);
  // Below a small disc, there is room for its value or for its long name. The disc still bears the initials.
  const text = hasValueTag(card, look) ? { ...own, alias: '' } : own;
  return {
    disc: text,
    lines,
    ribbon: ribbonOn(card, look),
    tags: tagsOf(card, look, text, hasRoles, room),
  };
}

export type Figure = ReturnType<typeof figureOf>;

/** Returns the squares with their left edges, in px from the disc's centre. Slots not yet in use are empty squares. */
function ribbonOn(card: NodeCard, look: NodeLook): readonly (Square & { readonly x: number })[] {
  const [{ ribbon }, { square }] = [card, look];
  if (!hasRibbon(card, look)) return [];
  return Array.from({ length: RIBBON.slots }, (_, i) => ({
    ...(ribbon[i] ?? { slot: 0, state: 'empty', ink: '' }),
    x: i * (square + RIBBON.gap) - ribbonWidth(square) / 2,
  }));
}

function hasRibbon({ ribbon, counts }: NodeCard, { square, radius }: NodeLook): boolean {
  return ribbon.length > 0 && square > 0 && (counts || radius >= WORD_RADIUS_MIN);
}

function plateOf(card: NodeCard, look: NodeLook): Plate {
  const { width, height } = plateSize(look, card.node);
  if (width === 0) return { lines: [] };
  if (look.isBare) return { lines: card.showsRoles ? [{ text: card.mainRole || card.roles, tone: 'quiet' }] : [] };
  const fitsAs = (tone: Tone) => (text: string) => widthOf(text, look.fontSize, tone !== 'quiet') <= width;
  const short = (value: string): string => fittedValue(value, card.values ?? '', fitsAs('strong'));
  const otherSlot = otherSlotRemark(card, look, short);
  const remarks = remarksOf(card, look, short, otherSlot).filter(([, text]) => text);
  // Small plates leave the roles to the line under the stage.
  const roles = card.showsRoles && hasRoomForRoles(look) ? wrapped(card.roles, fitsAs('quiet'))! : [];
  // A value that the node gave up or disputes matters more than its roles.
  const reserved = card.instead || card.rival ? 0 : roles.length;
  const lines: Line[] = [];
  const free = (): number => height / look.lineHeight - lines.length;
  let hasOtherSlot = false;
  for (const remark of remarks) {
    const [tone, ...wordings] = remark;
    const room = free() - (lines.length === 0 || tone === 'warn' ? 0 : reserved);
    const texts = wordings.map((text) => wrapped(text, fitsAs(tone))).find((one) => one !== null && one.length <= room);
    lines.push(...(texts ?? []).map((text) => ({ text, tone })));
    hasOtherSlot ||= remark === otherSlot && texts != null;
  }
  const above = roles.length > free() ? [] : roles.map((text): Line => ({ text, tone: 'quiet' }));
  return { lines: [...above, ...lines], hasOtherSlot, hasRoles: above.length > 0 };
}

export function hasRoomForRoles({ form, isBare, plateWidth }: NodeLook): boolean {
  return isBare ? plateWidth > 0 : form === 'full' || form === 'medium';
}

/** A node's lag is a tag below its disc, unless its ribbon or its value has that place. */
const isLagOnPlate = (card: NodeCard, look: NodeLook): boolean => hasRibbon(card, look) || hasValueTag(card, look);

const hasValueTag = ({ disc, counts }: NodeCard, { radius }: NodeLook): boolean =>
  radius < WORD_RADIUS_MIN && disc.word !== '' && !counts;

/** Whether the disc shows a value as learned that no quorum has voted for. */
const isMistaken = ({ mistaken, disc }: NodeCard): boolean => mistaken && disc.hasTick;

/** Whether a small plate must shorten a value and its slot to `red #4`, to fit its two lines. */
const isTight = ({ otherSlot, proposal, otherVote }: NodeCard, { form }: NodeLook): boolean =>
  form === 'small' && otherSlot !== '' && proposal + otherVote !== '';

/** Returns the remark on a node's work in a slot that is not in focus, such as `in instance 4`. It may be empty. */
function otherSlotRemark(card: NodeCard, look: NodeLook, short: (value: string) => string): Remark {
  const { otherSlot, otherVote, proposal, disc } = card;
  const isBusy = proposal !== '' || (disc.state === 'neutral' && disc.rank !== '');
  if (isTight(card, look) || (otherVote === '' && !(isBusy && otherSlot))) return ['quiet', ''];
  const vote = otherVote === '' ? [] : [`${card.voteVerb} ${short(otherVote)} in ${otherSlot}`];
  return ['quiet', ...vote, ...inOtherSlot(card, otherSlot)];
}

/** Returns what a plate has to say about its node, most important first. */
function remarksOf(card: NodeCard, look: NodeLook, short: (value: string) => string, otherSlot: Remark): Remark[] {
  const { proposal, instead, rival, disc } = card;
  const state: Remark = ['strong', !card.up && !card.starting ? 'down' : card.frozen ? 'frozen' : ''];
  if (isClient(card.node)) return [state, ['quiet', ...card.exchange.split('\n')]];
  const about = (tone: Tone, verb: string, value: string): Remark => [tone, value && `${verb} ${short(value)}`];
  const counts = card.tally === '' ? [] : [card.tally];
  return [
    state,
    ['warn', card.diskBrief],
    ['danger', rival && `learned ${short(card.chosenBrief)}`, short(card.chosenBrief)],
    about('danger', 'not', rival),
    ['danger', rival === '' && isMistaken(card) ? 'no quorum' : ''],
    about('warn', 'unsaved:', card.unsaved),
    ['strong', card.memberStatus],
    isTight(card, look)
      ? elsewhere(card, (words) => widthOf(words, look.fontSize, true) <= look.plateWidth)
      : about('proposal', card.isUnsettled ? card.wantVerb : 'proposes', instead || proposal),
    otherSlot,
    ['quiet', instead && `instead of ${short(proposal)}`, `not ${short(proposal)}`],
    ['quiet', ...asidesOf(disc)],
    ['quiet', proposal && card.proposalText, card.proposalBrief, ...(card.isProposalTallied ? counts : [])],
    ['strong', card.campaign, card.trial ? 'pre-vote' : 'candidate'],
    card.votedFor === 0 ? ['quiet', card.campaignTally, ...counts] : ['quiet', `votes for ${nameOf(card.votedFor)}`],
    ['quiet', isLagOnPlate(card, look) ? card.lag : '', `${card.lacks} behind`],
  ];
}

/**
 * Returns the tags below and above a disc, for what neither it nor its plate has room for.
 * @param hasRoles whether its plate names its roles
 */
function tagsOf(card: NodeCard, look: NodeLook, text: DiscText, hasRoles: boolean, { foot, second }: TagPlaces): Tag[] {
  const radius = reachOf(card.node, look.radius);
  const isSmallest = radius < TAG.radiusMin;
  const footWidth = isSmallest ? smallTagWidth(radius) : 2 * radius + (radius >= WORD_RADIUS_MIN ? 56 : 16);
  // A name on the rim takes the foot's place.
  const hasFoot = !hasRibbon(card, look) && text.alias === '';
  const places = [hasFoot && foot ? { ...foot, width: Math.min(foot.width, footWidth) } : [], second ?? []].flat();
  const tags: Tag[] = [];
  for (const news of newsOf(card, look, text)) {
    const place = places[tags.length];
    if (place === undefined) break;
    const fits = (words: string): boolean => wordWidth(words, look.fontMin ?? SIZE_MIN) + 6 <= place.width;
    const [tone, ...wordings] = news(fits);
    const words = wordings[0] === '' ? undefined : wordings.find(fits);
    if (words !== undefined) tags.push({ text: words, tone, x: place.x, y: place.y });
  }
  // A role that would cover a neighbour is left to the line under the stage.
  const { mainRole } = card;
  const isRoleDue = hasFoot && tags.length === 0 && !look.isBare && mainRole !== '' && !hasRoles;
  const fitsRole = widthOf(mainRole, SIZE_MIN, true) + 6 <= Math.min(foot?.width ?? 0, 2 * radius + 35);
  return isRoleDue && fitsRole ? [{ text: mainRole, tone: 'quiet', x: 0, y: foot!.y }] : tags;
}

/** Returns the wordings of a disc's aside. The shortest have an arrow for a promise above its rank. */
function asidesOf({ aside, higher }: Disc): string[] {
  const ranks = higher === '' ? [] : [higher, withInitials(higher), higher.split('.')[0]!, ''];
  return [aside, withInitials(aside), ...ranks.map((rank) => `↑${rank}`)];
}

/** Names the slot of a node's rank or vote. Below *down*, the slot alone would read as the place of the crash. */
function inOtherSlot({ up, otherSlot, otherNumber, otherVote, voteVerb }: NodeCard, brief: string): string[] {
  const verb = otherVote === '' ? 'promised' : voteVerb;
  return up ? [`in ${otherSlot}`, brief] : [`${verb} in ${otherSlot}`, `${verb} #${otherNumber}`, `#${otherNumber}`];
}

/** Says in few words what a node wants or has voted for in a slot other than the one in focus: `red #4`. */
function elsewhere(card: NodeCard, fits: (words: string) => boolean): Remark {
  const { otherVote, otherSlot, disc } = card;
  const [wanted, number] = [card.instead || card.proposal, `#${card.otherNumber}`];
  if (otherSlot === '') return ['quiet', ''];
  if (wanted !== '') return ['proposal', `${card.wantVerb} ${wanted} ${number}`, `${card.wantVerb} ${number}`, number];
  if (otherVote === '')
    return ['quiet', ...(disc.state === 'neutral' && disc.rank !== '' ? inOtherSlot(card, number) : [''])];
  const brief = firstLetters(otherVote, card.values ?? '', (word) => fits(word + number));
  return ['proposal', `${otherVote} ${number}`, brief + number, graphemesOf(otherVote)[0] + number, number];
}

type News = (fits: (words: string) => boolean) => Remark;

/** Returns what a tag may say, most important first. */
function newsOf(card: NodeCard, look: NodeLook, { lines }: DiscText): News[] {
  const { disc } = card;
  const short = (value: string, fits: (words: string) => boolean): string =>
    firstLetters(value, card.values ?? '', fits);
  const has = (kind: string): boolean => lines.some((line) => line.kind === kind);
  const hasPlate = look.plateWidth > 0 && !look.isBare;
  /** A slide leaves these to its step and its table. */
  const isTold = hasPlate || (look.isBare === true && card.up);
  // A ribbon shows the lag too, and leaves room for one tag only.
  const isLagTold = hasPlate ? isLagOnPlate(card, look) : hasRibbon(card, look) && !!elsewhere(card, () => true)[1];
  const wanted = card.instead || card.proposal;
  const withRank = !has('rank') && disc.rank !== '' ? [`${disc.word} ${withInitials(disc.rank)}`] : [];
  const whole = disc.hasTick && !has('tick') ? [`${TICK} ${disc.word}`] : withRank;
  // The crown says that a server leads.
  const word = has('word') || card.counts ? '' : disc.word;
  return [
    (fits) => [
      card.rival === '' && !isMistaken(card) ? 'held' : 'danger',
      word && (whole[0] ?? word),
      short(word, fits),
    ],
    () => ['quiet', ...(hasPlate ? [''] : asidesOf(disc))],
    () => ['quiet', isLagTold ? '' : card.lag, card.lagBrief, `−${card.lacks}`],
    (fits) => (hasPlate ? ['quiet', ''] : elsewhere(card, fits)),
    (fits) => [
      'proposal',
      isTold || card.otherSlot !== '' || wanted === disc.word ? '' : wanted && `${card.wantVerb} ${wanted}`,
      short(wanted, fits),
    ],
    () => ['quiet', isTold || card.campaignTally === '' ? '' : card.tally],
    () => ['quiet', isTold || card.up || card.starting ? '' : 'down'],
    () => ['quiet', isTold ? '' : card.memberStatus],
  ];
}
