import {
  connected,
  isClient,
  nameOf,
  regionOf,
  type ChosenWorld,
  type Face,
  type LabelledValue,
  type FaultSettings,
  type NodeFault,
  type NodeId,
  type NodeWorld,
  type SlotView,
  type Term,
  type World,
} from '../../../contract/index.ts';
import { isDecided } from '../../model/chosen.ts';
import { clusterOf, faceIn, rankOf } from '../../model/cluster.ts';
import { activeFaults, isFrozen } from '../../model/freeze.ts';
import { islandText } from '../../model/islands.ts';
import { leaderOf, leadingOf, successorOf, termOf } from '../../model/leader.ts';
import { isSlotRecent, tallyAt } from '../../model/slots.ts';
import { hasRoles, rolesOf } from '../../model/voters.ts';
import { shownText } from '../../model/withheld.ts';
import { fateOf, isMembershipChange, rankPhrase, readable, withoutClient } from '../../model/words.ts';

/** With more servers than this, only leaders, candidates and proposers are coloured. */
const COLOURED_MAX = 9;
const SAVING = 'waits for its disk';

/** A row beside a node, such as `accepted 2.3 red`. Missing parts are empty. */
export interface CardRow {
  readonly label: string;
  readonly rank: string;
  /** The node whose term or proposal the row shows, or 0. */
  readonly owner: NodeId;
  readonly value: string;
  /** Whether the value says how far the log is known to be chosen. */
  readonly progress: boolean;
}

type CardRows = readonly [CardRow, CardRow];

/** Everything that a node shows. Plain values only, so that unchanged cards can skip redrawing. */
export interface NodeCard {
  readonly node: NodeId;
  readonly up: boolean;
  readonly starting: boolean;
  readonly leading: boolean;
  /** The term that the node leads, as text; empty if none. */
  readonly term: string;
  /** A sentence naming the leader of a later term; empty if there is none. */
  readonly outdated: string;
  /** The membership status; empty for an ordinary member. */
  readonly standing: '' | 'joining' | 'rebuilding' | 'removed' | 'leaving' | 'non-voting';
  /** What a departing server waits for; empty for other nodes. */
  readonly leaving: string;
  /** A client's pending operations, one per line, oldest first; empty for a server. */
  readonly waits: string;
  /** The letters of the node's roles, such as `PAL`. */
  readonly roles: string;
  readonly status: string;
  /**
   * For a server, its state in the focused slot or its progress in the log; for a client, its pending request and
   * server.
   */
  readonly rows: CardRows;
  /**
   * The term or proposal number below which the node rejects requests, and its label; empty before the first promise.
   */
  readonly promise: string;
  readonly promiseLabel: string;
  /** The value that the node wants in the slot in focus, and the value it must propose instead; empty if none. */
  readonly wish: string;
  readonly instead: string;
  readonly wishText: string;
  readonly wishBrief: string;
  /**
   * `boundBy` is the node whose earlier vote dictates the value that this node proposes. `boundOf` is the node that
   * requested that vote. Both are 0 if there is none.
   */
  readonly boundBy: NodeId;
  readonly boundOf: NodeId;
  /** Replies received and needed; both 0 if there is no tally. */
  readonly have: number;
  readonly goal: number;
  /** The tally is for a non-binding pre-vote. */
  readonly trial: boolean;
  readonly stands: boolean;
  /** The other node that this one voted for in an open election; 0 if none. */
  readonly votedFor: NodeId;
  /**
   * The value that the node voted for in the focused slot, the vote's term or proposal number, and its proposer; empty
   * if none.
   */
  readonly vote: string;
  readonly voteRank: string;
  readonly voteOf: NodeId;
  /** The node's vote was part of the deciding quorum. */
  readonly decider: boolean;
  /** Whether the node is drawn grey (see COLOURED_MAX). */
  readonly calm: boolean;
  /** Whether the plate shows `rows` instead of the proposal. */
  readonly showsRows: boolean;
  /** The second row's value is a count, such as `3` or `3 of 4`. */
  readonly counts: boolean;
  /** The value that the node knows to be chosen in the slot in focus; empty if none. */
  readonly chosen: string;
  /** The badge text for `chosen`; if the decision has an outcome, only the outcome. */
  readonly chosenBrief: string;
  /**
   * The slot's long values, one per line. They are needed to abbreviate each value so that it differs from the others.
   */
  readonly values?: string;
  /** The slot's value was learned although no quorum chose it. */
  readonly mistaken: boolean;
  readonly incarnation: number;
  /** The exception that ended the node's thread, or empty. */
  readonly error: string;
  /** Describes the damaged disk that the node restarted with, or is empty. */
  readonly diskText: string;
  readonly frozen: boolean;
  readonly saving: boolean;
  /** Active faults other than a freeze, one per line: badge text, then description. */
  readonly faults: string;
  readonly name: string;
}

/** The least number of a value's letters that a badge shows. */
export const BADGE_LETTERS = 8;
/** At most this many of a slot's latest values are compared to keep their abbreviations different. */
const RIVALS_MAX = 16;

export interface Focus {
  /** 0 before the first slot. */
  readonly slot: number;
  /** The user selected the slot. */
  readonly picked: boolean;
  /** The run plays too fast to follow single slots of a log. */
  readonly fast?: boolean;
  /** A question is open, so only facts are shown (model/withheld.ts). */
  readonly withholds?: boolean;
  /** Virtual time, µs. */
  readonly now: number;
  /** The departing servers, each with what it waits for. */
  readonly leaving: ReadonlyMap<NodeId, string>;
}

/** The cards of all actors, in order. @param previous the cards last shown for the same slot */
export function cardsOf(world: World, focus: Focus, previous: readonly NodeCard[]): readonly NodeCard[] {
  const actors = [...world.nodes.values()].sort((a, b) => a.node - b.node);
  const cards = actors.map((actor) => cardOf(world, actor, focus));
  return withValues(cards, previous[0]?.values);
}

export function cardOf(world: World, node: NodeWorld, focus: Focus): NodeCard {
  const { slot, picked, fast, withholds = false, now, leaving } = focus;
  const view = node.view?.slots.find((candidate) => candidate.slot === slot);
  const face = faceIn(world);
  const roles = rolesOf(world, node.node);
  const replica = node.view?.replica;
  const term = node.up ? termOf(world, node.node) : null;
  const showsSlot = replica === undefined || picked || withholds || (fast !== true && isSlotRecent(world, slot));
  const isWhole = replica !== undefined && face.logRows !== undefined;
  const tally = showsSlot && replica !== undefined ? tallyAt(world, node, slot) : null;
  const election = electionOf(world, face, node);
  const wants =
    leadingOf(world, node.node) !== null || election.stands || (view !== undefined && face.trying(view) !== null);
  const known = showsSlot ? (knownTo(world, node, slot) ?? view?.chosen?.value ?? '') : '';
  const chosen = readable(face, known);
  const saving = world.saves.waiting.has(node.node);
  const promise = node.view === null || isClient(node.node) ? undefined : face.promised?.(node.view, slot);
  const card = {
    node: node.node,
    up: node.up,
    // A node that crashed before its first step still has a view, read from its disk.
    starting: !node.up && node.incarnation === 0 && node.view === null,
    leading: leadingOf(world, node.node) !== null,
    term: term === null ? '' : face.rank(term.rank).text,
    outdated: term === null || withholds ? '' : outdatedText(world, term),
    standing: standingOf(node, leaving),
    leaving: leaving.get(node.node) ?? '',
    waits: waitsOf(node),
    roles: replica === undefined ? roles.map((role) => face.roles[role]!.letter).join('') : '',
    status: saving ? SAVING : node.up ? (node.view?.status ?? '') : '',
    rows: isClient(node.node)
      ? clientRows(node)
      : rowsOf(isWhole ? face.logRows!(replica, node.up) : (face.slotRows?.(roles, view) ?? [])),
    promise: promise?.rank?.order ? promise.rank.text : '',
    promiseLabel: promise?.what ?? '',
    ...proposalFieldsOf(world, face, replica === undefined ? view : undefined, node.up),
    ...voteOf(
      world,
      face,
      showsSlot && (replica !== undefined || face.pendingProposal !== undefined) ? view : undefined,
    ),
    ...election,
    ...(tally !== null && { have: tally.have, goal: tally.goal, wishText: `has ${tally.text}` }),
    decider: showsSlot && !withholds && world.chosen.get(slot)?.quorum.includes(node.node) === true,
    calm:
      !wants && !isClient(node.node) && [...world.nodes.keys()].filter((one) => !isClient(one)).length > COLOURED_MAX,
    showsRows: isClient(node.node) || replica !== undefined || (face.pendingProposal === undefined && !face.isOpaque),
    counts: isWhole,
    chosen,
    chosenBrief:
      face.outcome === undefined
        ? badgeText(world, known)
        : chosen.slice(0, chosen.length - face.outcome(chosen).value.length).trim(),
    values: '',
    mistaken: !withholds && isMistaken(world.chosen.get(slot)),
    incarnation: node.incarnation,
    error: node.error ?? '',
    diskText: shownText(diskTexts[node.disk], withholds),
    frozen: isFrozen(node, now),
    saving,
    faults: activeFaults(node, now)
      .filter(({ fault }) => fault.freeze === undefined)
      .map(
        ({ fault, settings }) =>
          `${badgeOf(fault, settings)} ${fault.describe(settings)}${fault.unsafe && !withholds ? ': unsafe' : ''}`,
      )
      .join('\n'),
  };
  return { ...card, name: accessibleName(world, card, hasRoles(node) ? roles : []) };
}

/**
 * Sets `values` on each card, so that long values can be abbreviated without looking alike.
 * @param earlier the slot's previous `values`
 */
export function withValues(cards: readonly NodeCard[], earlier = ''): readonly NodeCard[] {
  const shownValues = cards.flatMap(({ wish, instead, vote, chosenBrief }) => [wish, instead, vote, chosenBrief]);
  const long = new Set([...earlier.split('\n'), ...shownValues].filter(({ length }) => length > BADGE_LETTERS));
  const values = [...long].slice(-RIVALS_MAX).join('\n');
  return long.size < 2 ? cards : cards.map((card) => ({ ...card, values }));
}

function outdatedText(world: World, own: Term): string {
  const leader = leaderOf(world);
  const other = leader?.node === own.node ? successorOf(world, own) : leader;
  return other === null
    ? ''
    : `${nameOf(other.node)} ${other === leader ? 'leads' : 'has led'} ${rankPhrase(faceIn(world).rank(other.rank), 'with')}`;
}

function standingOf({ node, view }: NodeWorld, leaving: Focus['leaving']): NodeCard['standing'] {
  if (leaving.has(node)) return 'leaving';
  const standing = view?.replica?.standing ?? 'member';
  return standing === 'member' ? '' : standing;
}

function clientRows({ up, view }: NodeWorld): CardRows {
  const client = view?.client;
  const first = client?.waiting[0];
  if (!up || client === undefined) return rowsOf([]);
  if (first === undefined) return rowsOf([{}, { text: `${client.done} done` }]);
  const more = client.waitingCount > 1 ? ` +${client.waitingCount - 1}` : '';
  const again = first.attempts > 1 ? ` again, ${first.attempts}×` : '';
  return rowsOf([{ text: first.text }, { text: `asks ${nameOf(first.server)}${again}${more}` }]);
}

function waitsOf({ up, view }: NodeWorld): string {
  if (!up) return '';
  return (view?.client?.waiting ?? [])
    .map(
      ({ text, server, attempts }) => `${text}, asked of ${nameOf(server)}${attempts > 1 ? `, ${attempts} times` : ''}`,
    )
    .join('\n');
}

const diskTexts: Record<NodeWorld['disk'], string> = {
  new: '',
  kept: '',
  'last-lost': 'without its last save, unsafe',
  'last-torn': 'with its last save torn, unsafe',
  erased: 'with an erased disk, unsafe',
};

function badgeOf(fault: NodeFault, settings: FaultSettings): string {
  const factor = Object.entries(fault.fields).find(([, field]) => field.type === 'number' && field.unit === '×')?.[0];
  return factor === undefined ? fault.letter : `×${Number((settings[factor] as number).toPrecision(2))}`;
}

function rowsOf([first, second]: readonly (Partial<LabelledValue> | undefined)[]): CardRows {
  return [rowOf(first), rowOf(second)];
}

function rowOf({ what = '', rank, text = '', progress }: Partial<LabelledValue> = {}): CardRow {
  return { label: what, rank: rank?.text ?? '', owner: rank?.node ?? 0, value: text, progress: progress === true };
}

type ProposalFields = Pick<
  NodeCard,
  'wish' | 'instead' | 'wishText' | 'wishBrief' | 'boundBy' | 'boundOf' | 'have' | 'goal'
>;

function proposalFieldsOf(world: World, face: Face, view: SlotView | undefined, up: boolean): ProposalFields {
  const wish =
    !up || view === undefined || face.pendingProposal === undefined || face.trying(view) === null
      ? null
      : face.pendingProposal(clusterOf(world), view);
  return {
    wish: wish?.value ?? '',
    instead: wish?.instead ?? '',
    wishText: wish?.text ?? '',
    wishBrief: wish?.brief ?? '',
    boundBy: wish?.bound?.node ?? 0,
    boundOf: wish?.bound?.of ?? 0,
    have: wish?.have ?? 0,
    goal: wish?.goal ?? 0,
  };
}

/** Returns a command's distinguishing part. A member list becomes `members`, since a truncated list would mislead. */
function badgeText(world: World, value: string): string {
  return isMembershipChange(world, value)
    ? 'members'
    : withoutClient(faceIn(world), value).replace(/^put (?=\S+ = )/, '');
}

/**
 * Returns a node's vote. If the vote's rank does not include a proposer, the `voteOf` field is the leader of that term.
 */
function voteOf(world: World, face: Face, view: SlotView | undefined): Pick<NodeCard, 'vote' | 'voteRank' | 'voteOf'> {
  const held = view === undefined ? null : face.held(view);
  const rank = rankOf(face, held?.rank ?? null);
  const owner =
    rank === null ? 0 : rank.node || (world.terms.findLast((term) => term.rank.round === held!.rank!.round)?.node ?? 0);
  return { vote: badgeText(world, held?.value ?? ''), voteRank: rank?.text ?? '', voteOf: owner };
}

/**
 * Returns a node's election state. Its vote is shown only while the candidate is in the same round and on the same
 * island; across islands it would look like a link.
 */
function electionOf(
  world: World,
  face: Face,
  { node, up, view }: NodeWorld,
): Pick<NodeCard, 'trial' | 'votedFor' | 'stands'> & Partial<Pick<NodeCard, 'have' | 'goal'>> {
  const election = !up || view?.replica === undefined ? null : (face.election?.(view.replica) ?? null);
  if (election === null) return { trial: false, votedFor: 0, stands: false };
  const { round, vote, have, goal, isPreVote: trial } = election;
  const other =
    vote === null || vote === node || !connected(world.groups, node, vote) ? undefined : world.nodes.get(vote);
  const its = other?.up === true && other.view?.replica !== undefined ? face.election!(other.view.replica) : null;
  return {
    have,
    goal,
    trial,
    stands: vote === node || trial,
    votedFor: its !== null && its.round === round && its.vote === vote ? vote! : 0,
  };
}

function isMistaken(chosen: ChosenWorld | undefined): boolean {
  return chosen !== undefined && !isDecided(chosen);
}

function knownTo(world: World, node: NodeWorld, slot: number): string | undefined {
  const chosen = world.chosen.get(slot);
  if (chosen === undefined || !chosen.knownTo.has(node.node)) return undefined;
  return chosen.conflict?.nodes.includes(node.node) ? chosen.conflict.value : chosen.value;
}

function accessibleName(world: World, card: Omit<NodeCard, 'name'>, roles: readonly string[]): string {
  const term = card.term === '' ? null : termOf(world, card.node);
  const known = fateOf(faceIn(world), card.chosen);
  const region = regionOf(world.regions, card.node);
  const parts = [
    nameOf(card.node),
    isClient(card.node) ? 'client' : roles.join(' '),
    card.up ? 'up' : card.starting ? 'starting' : 'crashed',
    ...(card.error === '' ? [] : [card.error]),
    ...(card.leading
      ? [term === null ? 'leading' : `leading ${rankPhrase(faceIn(world).rank(term.rank), 'with')}`]
      : []),
    ...(card.outdated === '' ? [] : [`outdated: ${card.outdated}`]),
    region === undefined ? '' : `in ${region.name}`,
    card.standing,
    card.leaving,
    ...(card.incarnation > 1 ? [`started ${card.incarnation} times`] : []),
    card.diskText,
    ...(card.frozen ? ['frozen'] : []),
    ...(card.saving ? [SAVING] : []),
    ...card.faults.split('\n').map((fault) => fault.slice(fault.indexOf(' ') + 1)),
    ...(isClient(card.node)
      ? card.waits.split('\n').map((text) => (text === '' ? '' : `waits for ${text}`))
      : rowTexts(card)),
    ...(card.counts && card.vote !== '' && card.chosen === '' ? [`${faceIn(world).words.held} ${card.vote}`] : []),
    ...(card.wish === ''
      ? []
      : [`wants ${card.wish}${card.instead === '' ? '' : ` but must ask for ${card.instead}`}`]),
    card.wishText,
    ...(card.chosen === ''
      ? []
      : [card.mistaken ? `wrongly believes ${known.value} is ${known.fate}` : `knows ${known.value} is ${known.fate}`]),
    islandText(world.groups, card.node),
  ];
  return parts.filter((part) => part !== '').join(', ');
}

/** The rows in words, without the empty ones: `promised 3.1`, `accepted 2.3 red`. */
export function rowTexts({ rows }: Pick<NodeCard, 'rows'>): string[] {
  return rows
    .filter(({ rank, value }) => rank !== '' || value !== '')
    .map(({ label, rank, value }) => [label, rank, value].filter((part) => part !== '').join(' '));
}
