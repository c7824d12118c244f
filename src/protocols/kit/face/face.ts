/**
 * A face is a protocol's presentation layer: the vocabulary, captions and sentences that the window, the timeline and
 * the log use for it. It consists of plain data and pure functions of the nodes' views.
 */
import type { Cargo } from './cargo.ts';
import type { IslandStatus, Statement } from './claim.ts';
import { formatRank, type Rank } from '../votes/rank.ts';
import { pluralOf } from '#util/plural.ts';
import type { NodeId, ReplicaView, SlotView, NodeView } from '../protocol.ts';
import type { Bid, Chance } from './chance.ts';
import type { ElectionReader } from './election.ts';
import type { PhaseReader } from './phases.ts';

export type { IslandStatus };

export interface ShownRank {
  /** The short form for a tag: `3.1`. */
  readonly text: string;
  /** What the short form stands for, if it has parts: `round 3 of n1`. */
  readonly parts?: string;
  /** Sort key: a higher rank has a higher number. */
  readonly order: number;
  /** The node that started this term or epoch. */
  readonly node: NodeId;
  /** Tooltip that explains the term or epoch to a newcomer. */
  readonly meaning: string;
  /** The form for sentences if `text` is a bare number: `term 3`. */
  readonly name?: string;
}

export interface RoleWords {
  readonly letter: string;
  /** The role's job, as a verb phrase: `votes`. */
  readonly duty: string;
  /** Whether a tooltip omits `duty`, because the server's status (`follows n5`) replaces it. @default false */
  readonly isDutyInStatus?: boolean;
  readonly meaning: string;
}

/** The protocol's terms, which the window inserts into its own sentences. */
export interface Words {
  /** Participle for a decided value: `chosen`, `committed`. */
  readonly chosen: string;
  /** Participle for a value that a node has saved but that may be undecided: `accepted`. */
  readonly held: string;
  /** One sentence that explains `held`. */
  readonly holding: string;
  /** The role that votes: `participant`. */
  readonly voter: string;
  /** The role that requests votes: `coordinator`. */
  readonly proposer: string;
  /** The role that learns decisions. @default every node learns them */
  readonly learner?: string;
  /** The Propose dialog's help text, which says what happens to a proposed value. */
  readonly asking: string;
  /** The protocol's word for a rank: `term`, `epoch`. */
  readonly rank: string;
  /** Names of the two phases, each of which has its own quorums. */
  readonly phases: readonly [first: string, second: string];
  /** The word for a slot on the screen. @default the protocol's `slotName` */
  readonly slot?: readonly [one: string, several: string];
  /** What the legend must say beyond the marks and the glossary. @default nothing */
  readonly primer?: readonly string[];
  /** Tooltip of the crown on a node. @default says that the node is the leader */
  readonly crown?: string;
}

/** Vocabulary for a log whose entries keep their original rank and can be overwritten until they are committed. */
export interface EntryWords {
  /** Legend text for an entry that is committed but not yet applied. */
  readonly chosen: string;
  /** Legend label for a replaced entry: `overwritten`. */
  readonly replaced: string;
  readonly replacedMeaning: string;
  /** The past tense of the verb for replacing an entry: `overwrote`. */
  readonly replacedVerb: string;
  /** A verb phrase for the election rule that protects a committed entry. */
  readonly electionRule: string;
  /** Names an entry's place, where the word for an entry and a number would read as something else. */
  readonly position?: string;
  /** Tooltip of a no-op entry. @default the protocol has no such entries */
  readonly noOpMeaning?: string;
}

export interface ElectionStatus {
  /** The election's number. Only votes of the same round add up. */
  readonly round: number;
  /** The candidate that this server has voted for in the round, if any. */
  readonly vote: NodeId | null;
  /** Votes received and votes needed; both 0 unless the server is a candidate. */
  readonly have: number;
  readonly goal: number;
  /** True during PreVote. */
  readonly isPreVote: boolean;
  /** What a candidate collects. @default `vote`, or `pre-vote` */
  readonly noun?: string;
}

export interface Costs {
  /** Names the messages that count as agreement traffic. */
  readonly agreement: string;
  readonly lesson: string;
}

export interface ExplainedSpan {
  readonly text: string;
  readonly meaning: string | undefined;
}

export interface LabelledValue {
  readonly what: string;
  readonly rank: ShownRank | null;
  readonly text: string;
}

export interface SlotCell extends Pick<LabelledValue, 'rank' | 'text'> {
  /** The stored value, if `text` says more than that. */
  readonly value?: string;
}

export interface ReplyTally extends Statement {
  /** The text while a question is open, since the size of a quorum may be the question: `2 promises`. */
  readonly withoutGoal: string;
  readonly have: number;
  /** The number of replies needed for a quorum; 0 if no fixed number makes a quorum. */
  readonly goal: number;
}

/** A node's progress towards deciding a slot, as a verb phrase: `has 2 of 3 votes`. */
export interface SlotAttempt extends Statement {
  readonly rank: ShownRank | null;
  readonly tally?: ReplyTally;
  /** Whether more votes are cast than the node has heard of. */
  readonly isBehind?: boolean;
  /** The quorum that it seeks, if any. */
  readonly bid?: Bid | undefined;
  /** Whether the reply that ends its wait is on its way. */
  readonly isEnding?: boolean;
}

export interface InspectorLine extends LabelledValue {
  readonly more: string;
}

export interface SlotColumn {
  readonly title: string;
  readonly meaning: string;
  /** Whether to highlight the highest term or epoch in the column. */
  readonly ranked: boolean;
  /** Returns a server's cell, or a string that says why it has none. */
  cell(server: Pick<FaceServer, 'view'>, slot: number): SlotCell | string;
}

export interface FaceServer {
  readonly node: NodeId;
  readonly up: boolean;
  /** Whether the server is up and not frozen. */
  readonly responsive: boolean;
  /** Whether a save waits for its disk. Its view may then lag one step. */
  readonly isSaving: boolean;
  readonly hasRestarted: boolean;
  readonly roles: readonly string[];
  readonly view: NodeView | null;
  /** The term or epoch in which the server believes that it leads, even if it has been deposed. */
  readonly leads: Rank | null;
}

export interface FaceCluster {
  readonly config: unknown;
  /** Sorted by node ID. */
  readonly servers: readonly FaceServer[];
  /** The voting members, up or down, sorted by node ID. */
  readonly voters: readonly NodeId[];
  isChosen(slot: number): boolean;
  /** The number of chosen slots, including those that no node has learned yet. */
  readonly chosenCount: number;
  isSameIsland(a: NodeId, b: NodeId): boolean;
  /** Whether a link can deliver packets, ignoring partitions. With `lossless`, also ignores packet loss. */
  reaches(from: NodeId, to: NodeId, lossless?: boolean): boolean;
  /** Returns a slot's messages in flight that can still arrive. */
  arriving(from: NodeId, to: NodeId, slot: number): readonly unknown[];
  /** Whether a rank can still get its quorum; `null` where votes are not counted. */
  chance(bid: Bid): Chance | null;
}

export interface PendingProposal {
  readonly value: string;
  /** The value that an earlier vote forces the node to propose instead, if any. */
  readonly instead: string | null;
  /** Describes the proposal's progress (`2 of 3 promises`), or why the node must propose the value in `instead`. */
  readonly text: string;
  readonly brief: string;
  /** Whether the two texts count the replies. */
  readonly isTallied?: boolean;
  /** The node is in phase 1, whose promises may yet force another value. */
  readonly isUnsettled?: boolean;
  /** The voter whose earlier vote forces `instead`; `null` if no view shows the vote. */
  readonly bound: { readonly node: NodeId } | null;
  readonly have: number;
  readonly goal: number;
}

export interface PhaseInProgress {
  readonly phase: 1 | 2;
  readonly rank: Rank;
  /** The value of phase 2, and the one that the proposer was asked for; `null` if there is none. */
  readonly value: string | null;
  readonly wanted: string | null;
}

export interface FaceHeadline {
  readonly what: Statement;
  readonly why: Statement;
  /** The server whose own state the headline tells, if any. */
  readonly subject?: NodeId;
  /** Whether this headline replaces the generic one that says that no side of a partition can decide. */
  readonly urgent?: boolean;
}

/** A packet about an undecided slot. `forgotten`: it arrived, but its receiver has crashed since. */
export interface SlotPacket {
  readonly slot: number;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly kind: string;
  /** A packet is `dead` if its receiver was down. */
  readonly fate: 'flying' | 'arrived' | 'lost' | 'dead' | 'forgotten';
}

export interface SlotOutcome {
  readonly slot: number;
  readonly value: string;
  /** The node that made the decision. */
  readonly learnedFirst: NodeId | null;
  /** The slot's packets at the moment of the decision. */
  readonly packets?: readonly SlotPacket[];
}

/** The plain words for a check, which stand in for its name. */
export interface Breach {
  /**
   * A short sentence. `{node}` is the server with which the violation's text begins, and `{slot}` is its slot with the
   * noun.
   */
  readonly headline: string;
  /** The rule, as a clause that can follow "the rule that". */
  readonly rule: string;
  /**
   * `harm` is what users of the service suffer. `action` is a step that the specification lacks, which an invariant
   * usually tells better. @default an invariant
   */
  readonly kind?: 'harm' | 'action';
}

export interface Face {
  /** Set if the protocol's rules are unknown, so that no sentence may predict a step, or speak of what is on a disk. */
  readonly isOpaque?: true;
  readonly words: Words;
  readonly roles: { readonly [role: string]: RoleWords };
  rolesAt(config: unknown, index: number): readonly string[];
  readonly costs: Costs;
  slotMeaning(slot: number): string;
  rank(rank: Rank): ShownRank;
  /** Splits a sentence of the event log into spans, with tooltips for ranks and slots. */
  explain(text: string): readonly ExplainedSpan[];
  isBegun(slot: SlotView): boolean;
  /** Returns the vote or entry that a node has saved for the slot, chosen or not. */
  held(slot: SlotView): { readonly rank: Rank | null; readonly value: string } | null;
  /** Returns the entry that was last overwritten in the slot. */
  replaced?(slot: SlotView): { readonly rank: Rank; readonly value: string } | null;
  /** The vocabulary for log entries that can be overwritten. Required if `replaced` is defined. */
  readonly entries?: EntryWords;
  /** Returns the term or epoch below which a server rejects requests for a slot, with a label for the stage. */
  promised?(view: NodeView, slot: number): LabelledValue;
  /** Reads elections from messages. @default *Why?* explains no elections */
  readonly elections?: ElectionReader;
  /** Reads the two phases of each rank from messages. @default the rows show no column per rank */
  readonly phases?: PhaseReader;
  /** Returns a server's election state, or `null` if it follows an elected leader. */
  election?(replica: ReplicaView): ElectionStatus | null;
  /**
   * Returns the servers that have promised the latest rank, or `null` once its leader is established.
   * @default election votes count as promises
   */
  promises?(cluster: FaceCluster): { readonly rank: Rank; readonly given: readonly NodeId[] } | null;
  /** Returns the bids that are in phase 1, or in an election with binding votes. */
  bids?(cluster: FaceCluster): readonly Bid[];
  /** Returns a node's progress in a slot, or `null` if it is not working on the slot. */
  attempt(cluster: FaceCluster, slot: SlotView, node: NodeId): SlotAttempt | null;
  /** Describes a node's pending proposal (`proposes "red"`), or returns `null` if there is none. */
  trying(slot: SlotView): string | null;
  /** Returns the proposal to show beside a node, if any. @default only `slotRows` are shown */
  pendingProposal?(cluster: FaceCluster, slot: SlotView, hidesGoal?: boolean): PendingProposal | null;
  /**
   * Returns the headline for an undecided slot (0 before the first), or `null` if the cluster is idle.
   * @param about the blocked participant that it is to be about
   */
  now(cluster: FaceCluster, slot: number, about?: NodeId): FaceHeadline | null;
  /** Returns the phase of the proposer that is closest to deciding a slot, if any. Needs `phases`. */
  phaseNow?(cluster: FaceCluster, slot: number): PhaseInProgress | null;
  /** Returns the slot that the headline is about, or `null` for the latest slot. */
  focus?(cluster: FaceCluster): number | null;
  /** Splits a decision such as `abort red` into its subject (`red`), its verb (`abort`) and its fate (`aborted`). */
  outcome?(value: string): { readonly value: string; readonly verb: string; readonly fate: string };
  /**
   * Returns the transaction whose outcome the sender of a message waits for, having said yes; otherwise `null`.
   * `isOverdue` is set if it has timed out. @default no server can be blocked
   */
  doubtIn?(message: never): { readonly slot: number; readonly value: string; readonly isOverdue: boolean } | null;
  /** Explains a decision of a protocol without quorums, in one sentence. */
  whyDecided?(cluster: FaceCluster, outcome: SlotOutcome): Statement;
  /** Explains why an outcome is final, in a protocol without quorums. @default no outcome is described as final */
  whyFinal?(value: string): string;
  /** Formats a value for display. @default unchanged */
  readableValue?(value: string): string;
  /** Shortens a value of a user's program for a cell. @default `readableValue` */
  briefValue?(value: string): string;
  /**
   * Whether a message is a request whose replies the sender needs in order to decide the slot.
   * @default true for the first message kind of each phase, unless the message's `slot` field names another slot
   */
  asks?(message: unknown, slot: number): boolean;
  /** Returns the rank of the earlier vote that a message reports for a slot, if any. @default none */
  reported?(message: unknown, slot: number): Rank | null;
  /** Returns the node whose term or proposal a message belongs to; `null` if there is none. */
  owner(message: unknown, from: NodeId, to: NodeId): NodeId | null;
  /** Returns what a message carries, or `null` to leave that to `phases`. */
  cargo?(message: never): Cargo | null;
  /** Returns a packet's label on the stage, such as `prepare 3.1`. If absent or empty, the name of its kind. */
  pill?(message: never): string;
  /** Returns the label's one word, for a crowded stage. If absent or empty, the name of its kind. */
  pillName?(message: never): string;
  /** The messages whose pill names a rank that is a bare number. */
  readonly rankedPills?: readonly string[];
  /** Returns the rows of a node's card for one slot. `slot` is undefined if the node has no state for it. */
  slotRows?(roles: readonly string[], slot: SlotView | undefined): readonly [LabelledValue, LabelledValue?];
  /** Replaces `slotRows` for a replicated log. The view of a crashed server is rebuilt from its disk. */
  logRows?(replica: ReplicaView, up: boolean): readonly [LabelledValue, LabelledValue?];
  readonly table: { readonly title: string; readonly none: string; readonly columns: readonly SlotColumn[] };
  lines?(replica: ReplicaView, up: boolean): readonly InspectorLine[];
  /**
   * Texts that explain the benefit of a stable leader. `saves` names the work that the leader does only once (`one
   * election`), and `lesson` says why once is enough.
   */
  readonly leader?: { readonly saves: string; readonly lesson: string };
  /** The name of the timer that is drawn as a ring around a node. */
  readonly countdown?: string;
  /** A timer that only triggers gossip, and the kind of that message. Hiding the message also hides the timer. */
  readonly gossip?: { readonly timer: string; readonly kind: string };
  /** What a violation means, by check. @default a violation is told without its rule */
  readonly breaches?: { readonly [check: string]: Breach };
  island(cluster: FaceCluster, nodes: readonly NodeId[]): IslandStatus;
  /** The headline when no island can decide: `no island can choose`. */
  readonly stuck: string;
  /** The same, where it follows a decision that it must not deny. @default `stuck`, and `more` */
  readonly stuckAfterDecision?: string;
}

export const withoutRanks: Pick<Face, 'rank' | 'owner' | 'explain'> = {
  rank: (rank) => ({ text: formatRank(rank), order: rank.round, node: rank.node, meaning: '' }),
  owner: () => null,
  explain: (text) => [{ text, meaning: undefined }],
};

/** Splits a text into spans, and gives each match of a global pattern a tooltip. */
export function explainMatches(
  text: string,
  pattern: RegExp,
  meaningOf: (match: RegExpExecArray) => string | undefined,
): ExplainedSpan[] {
  const spans: ExplainedSpan[] = [];
  let from = 0;
  for (const match of text.matchAll(pattern)) {
    const meaning = meaningOf(match);
    if (meaning === undefined) continue;
    if (match.index > from) spans.push({ text: text.slice(from, match.index), meaning: undefined });
    spans.push({ text: match[0], meaning });
    from = match.index + match[0].length;
  }
  if (from < text.length) spans.push({ text: text.slice(from), meaning: undefined });
  return spans;
}

/** Returns a value in plain words: for a log's entry, without its session and sequence number. */
export function readable({ readableValue }: Pick<Face, 'readableValue'>, value: string): string {
  return readableValue?.(value) ?? value;
}

/** Whether not even the votes of a user's program can be seen, so that no sentence may argue from them. */
export function hidesVotes({ isOpaque, phases }: Face): boolean {
  return isOpaque === true && phases === undefined;
}

export function learns({ words }: Face, roles: readonly string[]): boolean {
  return words.learner === undefined || roles.includes(words.learner);
}

export function slotWord(
  { words: { slot } }: Pick<Face, 'words'>,
  { slotName }: { readonly slotName: string },
  count = 1,
): string {
  return count === 1 ? (slot?.[0] ?? slotName) : (slot?.[1] ?? pluralOf(slotName));
}

/** Formats a rank to follow a verb: `with 3.1`, `in term 3`. */
export function rankPhrase({ name, text }: ShownRank, before: 'with' | 'in'): string {
  return name === undefined ? `${before} ${text}` : `in ${name}`;
}

/** Like `rankPhrase`, but always with the protocol's word for a rank, so that `1.3` cannot be read as a time. */
export function inRank(face: Pick<Face, 'words' | 'rank'>, rank: Rank, before: 'with' | 'in' = 'in'): string {
  return `${before} ${face.words.rank} ${face.rank(rank).text}`;
}

export function isAborted(face: Face, value: string): boolean {
  return face.outcome?.(value).fate === 'aborted';
}
