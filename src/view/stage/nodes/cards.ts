/**
 * Says what the stage shows of each node, for the window and exports alike. A new kind of badge also needs markup in
 * StageNode.vue and svg/draw-node.ts. Beside this folder, strip.ts has the latest decisions, paint/ the links, step/ a
 * step's arrows, and rows/ the table.
 */
import { withVerdict } from '#cluster/events/fault-text.ts';
import { shownIslands } from '#cluster/network/bridges.ts';
import type { ChosenWorld, NodeWorld, Term, World } from '#cluster/world/world.ts';
import type { FaultSettings, NodeFault } from '#cluster/network/faults/fault.ts';
import { regionOf } from '#cluster/network/regions.ts';
import { withTrace } from '#protocols/program/exception.ts';
import { inRank, type Face, type LabelledValue } from '#protocols/kit/face/face.ts';
import { outOf } from '#protocols/kit/face/phrases.ts';
import { isClient, nameOf, type NodeId, type SlotView } from '#protocols/kit/protocol.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { isDecided } from '../../model/headline/chosen.ts';
import { clusterOf, faceIn } from '../../model/cluster.ts';
import { activeFaults, isFrozen } from '../../model/freeze.ts';
import type { Causes } from '../../model/headline/stall.ts';
import { heldBy, learnedBy } from '../../model/holdings.ts';
import { islandText } from '../../model/network/islands.ts';
import { leaderOf, leadingOf, successorOf, termOf } from '../../model/leader.ts';
import { isSlotRecent, tallyAt } from '../../model/slots.ts';
import { hasRoles, rolesOf } from '../../model/voters.ts';
import { bareCommand, fateOf, isMembershipChange, readable, slotWord } from '../../model/words.ts';
import type { CardRow, CardRows, NodeCard } from './card.ts';
import { exchangeOf, waitsOf } from './client-text.ts';
import { hasCrown } from './crown.ts';
import { discOf, NEUTRAL_DISC, unsavedVote, voteText } from './disc.ts';
import { campaignOf, electionOf } from './election.ts';
import { lagOf, progressOf, ribbonOf } from './ribbon.ts';
import { hasOwnRoles, mainRoleOf } from './roles.ts';
import { waitsForDisk } from '#cluster/disk/saves.ts';
import { namedText } from '#protocols/kit/named-text.ts';
import { valueInk } from '#view/picture/inks.ts';
import { plural } from '#util/plural.ts';
import { timeText } from '#util/format.ts';
import type { Hidden } from '#scenario/teaching/step-show.ts';
import { askerOf, showsAskers } from './asker.ts';
import { introducedCard } from '../introduced.ts';

export type { NodeCard };

const SAVING = 'waits for its disk';

/** At most this many of a slot's latest values are compared to keep their abbreviations different. */
const RIVALS_MAX = 16;

export interface Focus {
  /** 0 before the first slot. */
  readonly slot: number;
  /** The user selected the slot. */
  readonly picked: boolean;
  /** The run plays too fast to follow single slots of a log. */
  readonly fast?: boolean;
  /** It plays so fast that discs and ribbons would flash if they followed each slot. */
  readonly blurs?: boolean;
  /** A question is open, so only facts are shown (model/withheld.ts). */
  readonly withholds?: boolean;
  /** What a lesson has not introduced. */
  readonly hidden?: Hidden;
  /** Why islands decide nothing. @default no cause is told */
  readonly causes?: Causes;
  /** Virtual time, µs. */
  readonly now: number;
  /** The departing servers, each with what it waits for. */
  readonly leaving: ReadonlyMap<NodeId, string>;
}

/** The cards of all actors, in order. @param previous the cards last shown for the same slot */
export function cardsOf(world: World, focus: Focus, previous: readonly NodeCard[]): readonly NodeCard[] {
  const actors = [...world.nodes.values()].sort((a, b) => a.node - b.node);
  const progress = progressOf(world);
  const cards = actors.map((actor) => cardOf(world, actor, focus, progress));
  return withValues(cards, previous[0]?.values);
}

export function cardOf(world: World, node: NodeWorld, focus: Focus, progress = progressOf(world)): NodeCard {
  const { slot, picked, fast, withholds = false, hidden = [], now, leaving } = focus;
  const view = node.view?.slots.find((candidate) => candidate.slot === slot);
  const face = faceIn(world);
  const roles = rolesOf(world, node.node);
  const showsRoles = hasRoles(node) && hasOwnRoles(world, node);
  const replica = node.view?.replica;
  const term = node.up ? termOf(world, node.node) : null;
  const showsSlot = replica === undefined || picked || withholds || (fast !== true && isSlotRecent(world, slot));
  const isWhole = replica !== undefined && face.logRows !== undefined;
  const tally = showsSlot && replica !== undefined ? tallyAt(world, node, slot) : null;
  const election = electionOf(world, face, node);
  const own = picked || replica !== undefined ? view : ownSlot(face, node, view);
  const known = (showsSlot && learnedBy(world, node, slot)) || '';
  const chosen = readable(face, known);
  const saving = waitsForDisk(world.saves, node.node);
  const promiseSlot = own?.slot ?? slot;
  const blurs = focus.blurs === true && progress.slots.length > 0;
  const rival = withholds ? '' : briefOf(world, rivalOf(world.chosen.get(slot), known));
  const followsSlot = replica !== undefined || picked || rival !== '' || !blurs;
  const lacks = withholds ? 0 : lagOf(world, node, progress);
  const protocol = protocolNamed(world.protocol);
  // A server of a log may hold an entry, and lack only the news that it is decided.
  const noun = protocol.leaders || face.outcome !== undefined ? 'decision' : 'value';
  const ownVote = voteText(world, node, promiseSlot === slot || !followsSlot ? 0 : promiseSlot);
  const rows = rowsOf(
    isClient(node.node) ? [] : isWhole ? face.logRows!(replica, node.up) : (face.slotRows?.(roles, view) ?? []),
  );
  const [diskText, diskBrief] = diskTextsOf(node);
  const card = {
    node: node.node,
    title: nameOf(node.node),
    up: node.up,
    // A node that crashed before its first step still has a view, read from its disk.
    starting: !node.up && node.incarnation === 0 && node.view === null,
    leading: leadingOf(world, node.node) !== null,
    term: term === null ? '' : face.rank(term.rank).text,
    outdated: term === null || withholds ? '' : outdatedText(world, term),
    memberStatus: memberStatusOf(node, leaving),
    leaving: namedText(leaving.get(node.node) ?? ''),
    waits: waitsOf(node),
    exchange: exchangeOf(world, node).join('\n'),
    roles: hasRoles(node) ? roles.join(', ') : '',
    showsRoles,
    mainRole: showsRoles ? mainRoleOf(face, roles) : '',
    status: saving ? SAVING : node.up ? namedText(node.view?.status ?? '') : '',
    rows,
    disc: followsSlot ? discOf(world, node, slot, promiseSlot, hidden) : NEUTRAL_DISC,
    ...(showsAskers(hidden) && { asker: askerOf(world, node.node) }),
    hasCrown: hasCrown(world, node, withholds),
    ribbon: blurs ? [] : ribbonOf(world, node, progress),
    lacks,
    lag: lacks === 0 ? '' : `lacks ${plural(lacks, noun)}`,
    lagBrief: lacks === 0 ? '' : `lacks ${lacks}`,
    otherSlot: promiseSlot === slot ? '' : `${slotWord(protocol)} ${promiseSlot}`,
    otherNumber: promiseSlot,
    otherVote: ownVote.value,
    voteVerb: ownVote.verb,
    wantVerb: 'wants',
    unsaved: followsSlot ? unsavedVote(world, node, slot) : '',
    ...proposalFieldsOf(world, face, replica === undefined ? own : undefined, node.up, withholds),
    ...election,
    ...campaignOf(world, node, election, withholds),
    ...(tally !== null && {
      have: tally.have,
      goal: tally.goal,
      proposalText: `has ${withholds ? tally.withoutGoal : tally.text}`,
    }),
    decider: showsSlot && !withholds && world.chosen.get(slot)?.quorum.includes(node.node) === true,
    counts: isWhole,
    chosen,
    chosenBrief: briefOf(world, known),
    rival,
    values: '',
    proposalInk: '',
    tally: '',
    mistaken: !withholds && isMistaken(world.chosen.get(slot)),
    restarts: Math.max(0, node.incarnation - 1),
    error: withTrace({ error: node.error ?? '', exception: node.exception }),
    diskText: diskText === '' || withholds ? diskText : `${diskText}, unsafe`,
    diskBrief,
    frozen: isFrozen(node, now),
    saving,
    faults: activeFaults(node, now)
      .filter(({ fault }) => fault.freeze === undefined)
      .map(({ fault, settings }) => {
        const unsafe = Boolean(fault.unsafe) && !withholds;
        return {
          badge: badgeOf(fault, settings),
          text: withVerdict(fault.describe(settings, timeText), unsafe),
          unsafe,
        };
      }),
  };
  // By hand, a proposer may have no value yet, and its card then has words in place of one.
  const isValue = world.attempts === null || world.attempts.slots.get(promiseSlot)?.values.includes(card.proposal);
  const proposed = card.instead || (isValue ? card.proposal : '') || card.otherVote;
  if (proposed !== '' && face.outcome === undefined)
    card.proposalInk = valueInk(world, { slot: promiseSlot, value: proposed });
  if (!withholds) card.tally = outOf(card.have, card.goal);
  const entry = isWhole && showsSlot && chosen === '' ? heldBy(world, node, slot) : null;
  const holds = entry === null ? '' : `${face.words.held} ${badgeText(world, entry.value)}`;
  const vote = hidden.length === 0 || isWhole ? '' : voteText(world, node, slot).value;
  const shown = introducedCard(card, hidden, vote);
  return { ...shown, name: accessibleName(world, shown, shown.rows === rows ? holds : '') };
}

/**
 * Sets `values` on each card, so that long values can be abbreviated without looking alike.
 * @param earlier the slot's previous `values`
 */
export function withValues(cards: readonly NodeCard[], earlier = ''): readonly NodeCard[] {
  const shownValues = cards.flatMap(({ proposal, instead, disc, chosenBrief }) => [
    proposal,
    instead,
    disc.word,
    chosenBrief,
  ]);
  const all = new Set([...earlier.split('\n'), ...shownValues].filter((value) => value !== ''));
  const values = [...all].slice(-RIVALS_MAX).join('\n');
  return all.size < 2 ? cards : cards.map((card) => ({ ...card, values }));
}

export const otherSlotText = ({ up, otherSlot }: Pick<NodeCard, 'up' | 'otherSlot'>): string =>
  otherSlot && `${up ? 'busy' : 'was last busy'} with ${otherSlot}`;

/** Returns the slot that a node is busy with. A node that is cut off may be stuck before the slot in focus. */
function ownSlot(face: Face, { view }: NodeWorld, focused: SlotView | undefined): SlotView | undefined {
  if (focused !== undefined && face.trying(focused) !== null) return focused;
  const slots = view?.slots ?? [];
  const begun = focused !== undefined && face.isBegun(focused) ? focused : undefined;
  return (
    slots.findLast((one) => face.trying(one) !== null) ??
    begun ??
    slots.findLast((one) => face.isBegun(one) && one.chosen === null)
  );
}

function outdatedText(world: World, own: Term): string {
  const leader = leaderOf(world);
  const successor = successorOf(world, own);
  const other = successor === null || leader?.node === own.node ? successor : leader;
  return other === null
    ? ''
    : `${nameOf(other.node)} ${other === leader ? 'leads' : 'has led'} ${inRank(faceIn(world), other.rank)}`;
}

function memberStatusOf({ node, view }: NodeWorld, leaving: Focus['leaving']): NodeCard['memberStatus'] {
  if (leaving.has(node)) return 'leaving';
  const memberStatus = view?.replica?.memberStatus ?? 'member';
  return memberStatus === 'member' ? '' : memberStatus;
}

const diskTexts: Record<NodeWorld['disk'], readonly [full: string, brief: string]> = {
  new: ['', ''],
  kept: ['', ''],
  'last-lost': ['without its last save', 'save lost'],
  'last-torn': ['with its last save torn', 'save torn'],
  erased: ['with an erased disk', 'disk erased'],
};

function diskTextsOf({ disk, up, lost }: NodeWorld): readonly [full: string, brief: string] {
  const hasLied = disk === 'kept' && up && lost !== undefined && lost.synced > 0;
  return hasLied ? ['without saves that its disk had reported as synced', 'saves lost'] : diskTexts[disk];
}

function badgeOf(fault: NodeFault, settings: FaultSettings): string {
  const factor = Object.entries(fault.fields).find(([, field]) => field.type === 'number' && field.unit === '×')?.[0];
  return factor === undefined ? fault.letter : `×${Number((settings[factor] as number).toPrecision(2))}`;
}

function rowsOf([first, second]: readonly (Partial<LabelledValue> | undefined)[]): CardRows {
  return [rowOf(first), rowOf(second)];
}

function rowOf({ what = '', rank, text = '' }: Partial<LabelledValue> = {}): CardRow {
  return { label: what, rank: rank?.text ?? '', rankParts: rank?.parts ?? '', value: text };
}

type ProposalFields = Pick<
  NodeCard,
  | 'proposal'
  | 'instead'
  | 'isUnsettled'
  | 'proposalText'
  | 'proposalBrief'
  | 'isProposalTallied'
  | 'boundBy'
  | 'have'
  | 'goal'
>;

function proposalFieldsOf(
  world: World,
  face: Face,
  view: SlotView | undefined,
  up: boolean,
  hidesGoal: boolean,
): ProposalFields {
  const proposal =
    !up || view === undefined || face.pendingProposal === undefined || face.trying(view) === null
      ? null
      : face.pendingProposal(clusterOf(world), view, hidesGoal);
  return {
    proposal: proposal?.value ?? '',
    instead: proposal?.instead ?? '',
    // By hand, the step that proposes is still to be taken.
    isUnsettled: world.byHand && proposal?.isUnsettled === true,
    proposalText: proposal?.text ?? '',
    proposalBrief: proposal?.brief ?? '',
    isProposalTallied: proposal?.isTallied ?? false,
    boundBy: proposal?.bound?.node ?? 0,
    have: proposal?.have ?? 0,
    goal: proposal?.goal ?? 0,
  };
}

/** Returns a command's distinguishing part. A member list becomes `members`, since a truncated list would mislead. */
function badgeText(world: World, value: string): string {
  return isMembershipChange(world, value) ? 'members' : bareCommand(faceIn(world), value);
}

function briefOf(world: World, value: string): string {
  return faceIn(world).outcome === undefined ? badgeText(world, value) : faceIn(world).outcome!(value).verb;
}

function rivalOf(chosen: ChosenWorld | undefined, known: string): string {
  if (known === '' || chosen?.conflict == null) return '';
  return known === chosen.value ? chosen.conflict.value : chosen.value;
}

function isMistaken(chosen: ChosenWorld | undefined): boolean {
  return chosen !== undefined && !isDecided(chosen);
}

/** @param holds the server's entry in the slot in focus, in words */
function accessibleName(world: World, card: Omit<NodeCard, 'name'>, holds: string): string {
  const term = card.term === '' ? null : termOf(world, card.node);
  const known = fateOf(faceIn(world), card.chosen);
  const region = regionOf(world.regions, card.node);
  const parts = [
    nameOf(card.node),
    isClient(card.node) ? 'client' : card.roles.replaceAll(',', ''),
    card.up ? 'up' : card.starting ? 'starting' : 'crashed',
    ...(card.error === '' ? [] : [card.error]),
    ...(card.leading ? [term === null ? 'leading' : `leading ${inRank(faceIn(world), term.rank)}`] : []),
    ...(card.outdated === '' ? [] : [`outdated: ${card.outdated}`]),
    region === undefined ? '' : `in ${region.name}`,
    card.memberStatus,
    card.leaving,
    ...(card.restarts > 0 ? [`restarted ${card.restarts === 1 ? 'once' : `${card.restarts} times`}`] : []),
    card.diskText,
    ...(card.frozen ? ['frozen'] : []),
    ...(card.saving ? [SAVING] : []),
    ...card.faults.map(({ text }) => text),
    ...(isClient(card.node)
      ? card.waits.split('\n').map((text) => (text === '' ? card.exchange.split('\n')[0]! : `waits for ${text}`))
      : rowTexts(card)),
    holds,
    card.disc.follows && `follows ${card.disc.follows}`,
    card.lag,
    card.asker ? `client ${card.asker.name} ${card.asker.text}` : '',
    proposalSentence(card),
    card.proposalText,
    otherSlotText(card),
    card.otherVote && `${card.voteVerb} ${card.otherVote} there`,
    ...(card.chosen === ''
      ? []
      : [card.mistaken ? `wrongly believes ${known.value} is ${known.fate}` : `knows ${known.value} is ${known.fate}`]),
    card.rival && `in conflict with ${card.rival}`,
    islandText(shownIslands(world), card.node),
  ];
  return parts.filter((part) => part !== '').join(', ');
}

/** Says what the node proposes; empty if nothing. */
export function proposalSentence({ proposal, instead, wantVerb }: Omit<NodeCard, 'name'>): string {
  return proposal && `${wantVerb} ${proposal}${instead && ` but must ask for ${instead}`}`;
}

/** The rows in words, without the empty ones: `promised 3.1`, `accepted 2.3 red`. */
export function rowTexts({ rows }: Pick<NodeCard, 'rows'>, inFull = false): string[] {
  return rows
    .filter(({ rank, value }) => rank !== '' || value !== '')
    .map(({ label, rank, rankParts, value }) =>
      [label, rank, inFull && rankParts && `(${rankParts})`, value].filter(Boolean).join(' '),
    );
}
