/**
 * By hand: time stands still, every message waits, and a run is played one *step* at a time
 * (docs/by-hand.md#type-a-trace). A list of steps is a *trace*. This file has the steps, and what a protocol tells the
 * engine to support them.
 *
 * A new step has its type here, its schema and text in cluster/step-syntax, its form in scenario/trace/grammar, its
 * plan in cluster/by-hand, its outcome in cluster/world/by-hand/step-outcome.ts, and its move in
 * cluster/commands/moves.ts. Append new fields to `STEP_FIELDS` in cluster/events/event-layouts.ts: events store
 * only those, in order. Let features/fuzz/full/by-hand.ts draw the step, so that the property tests cover it, but only
 * from the open engine on, or resumed jobs get other runs.
 */
import type { Json } from '#util/json.ts';
import type { SortedMap } from '#util/sorted-map.ts';
import { markName } from '#util/marked-names.ts';
import { idOf, type NodeId } from './actors.ts';
import type { Bid, Chance } from './face/chance.ts';
import type { Belief } from './mutants/belief.ts';
import type { LogStep, VoteCast } from './log-steps.ts';
import type { Obstacle, ObstacleContext, ObstacleWords } from './obstacle.ts';
import type { Rank } from './votes/rank.ts';
import type { SavedVotes } from './votes/saved-votes.ts';
import type { Standing } from './standing.ts';

export const TRACE_STEPS_MAX = 1000;
/** The end of a run that stays By hand, µs. All its events happen at time 0. */
export const TRACE_UNTIL = 1;
export const STEP_ROUND_MAX = 1_000_000;
/** The slot of a step that names none. */
export const STEP_SLOT_DEFAULT = 1;

/** Without `node`, a round matches the ranks of every node. */
export interface StepRank {
  readonly round: number;
  readonly node?: NodeId;
}

/** Whether a rank is the one that a step names. A step that names none means any. */
export function namesRank(named: StepRank | undefined, rank: StepRank | undefined): boolean {
  return named === undefined || (named.round === rank?.round && (named.node ?? rank.node) === rank.node);
}

export interface PrepareStep {
  readonly type: 'prepare';
  readonly node: NodeId;
  readonly round: number;
  readonly value?: string;
  readonly to: readonly NodeId[];
  readonly slot?: number;
}

export interface AcceptStep {
  readonly type: 'accept';
  readonly node: NodeId;
  /** @default the node's latest */
  readonly round?: number;
  readonly value?: string;
  readonly to: readonly NodeId[];
  readonly slot?: number;
}

export interface LearnStep {
  readonly type: 'learn';
  readonly nodes: readonly NodeId[];
  readonly value?: string;
  readonly slot?: number;
}

/** A stated outcome: how these voters have answered a request. It is checked against the run. */
export interface RepliedStep {
  readonly type: 'replied';
  readonly nodes: readonly NodeId[];
  readonly reply: 'promise' | 'vote' | 'refusal';
  readonly rank?: StepRank;
  /** The value that was voted for, or refused. */
  readonly value?: string;
  /** The vote that a promise reports; `null` for none. */
  readonly reports?: { readonly rank?: StepRank; readonly value?: string } | null;
  /** A reply that still waits arrives at these nodes. */
  readonly to?: readonly NodeId[];
  readonly slot?: number;
}

/** A stated outcome: this value is chosen, or with `null`, none is. */
export interface ChosenStep {
  readonly type: 'chosen';
  readonly value: string | null;
  /** Only the votes of this rank count. */
  readonly rank?: StepRank;
  readonly slot?: number;
}

export interface TalkStep {
  readonly type: 'talk';
  /** @default all servers */
  readonly nodes?: readonly NodeId[];
}

export interface TimeoutStep {
  readonly type: 'timeout';
  readonly node: NodeId;
  /** @default the node's election or retry timer */
  readonly timer?: string;
}

export type PartitionStep =
  /** Unlisted nodes join the largest group. */
  | { readonly type: 'partition'; readonly groups: readonly (readonly NodeId[])[] }
  /** These nodes leave their groups, and form one of their own. */
  | { readonly type: 'cut-off'; readonly nodes: readonly NodeId[] }
  | { readonly type: 'heal' };

/** Cuts or restores the links between each node of `from` and each of `to`. Without them, `mend` restores all links. */
export interface LinkStep {
  readonly type: 'cut' | 'mend';
  readonly from?: readonly NodeId[];
  readonly to?: readonly NodeId[];
  /** Only in the direction from `from` to `to`. */
  readonly oneWay?: true;
}

/** Acts on one waiting message for each sender and receiver. */
export interface MessageStep {
  readonly type: 'deliver' | 'drop' | 'duplicate';
  /** The name of the message's kind. */
  readonly message: string;
  readonly rank?: StepRank;
  readonly from: readonly NodeId[];
  readonly to: readonly NodeId[];
  /** @default any */
  readonly slot?: number;
  /** Which of the matching messages, counted from the oldest. @default 1 */
  readonly nth?: number;
}

/** The steps of a protocol whose proposers are told when to begin each phase. */
export type PhaseStep = PrepareStep | AcceptStep | LearnStep | RepliedStep | ChosenStep;

export type TraceStep = StepBody & {
  /** Set on a click that continues the line before it (src/cluster/world/by-hand/join.ts). */
  readonly joins?: true;
  /** The nodes that the typed line calls leaders. They are checked, but neither printed nor stored in the event. */
  readonly leaders?: readonly NodeId[];
};

type StepBody =
  | LogStep
  | PartitionStep
  | LinkStep
  | TalkStep
  | { readonly type: 'drop-all' }
  | PhaseStep
  | MessageStep
  /** With `beforeSave`, each runs on until it is about to make that save, counted from 1. */
  | { readonly type: 'crash'; readonly nodes: readonly NodeId[]; readonly beforeSave?: number }
  | { readonly type: 'restart'; readonly nodes: readonly NodeId[]; readonly erased?: boolean }
  | TimeoutStep
  | { readonly type: 'propose'; readonly node: NodeId; readonly value: string; readonly slot?: number };

export function isPhaseStep(step: TraceStep): step is PhaseStep {
  return ['prepare', 'accept', 'learn', 'replied', 'chosen'].includes(step.type);
}

export function isLinkStep(step: TraceStep): step is LinkStep {
  return step.type === 'cut' || step.type === 'mend';
}

/** Returns the function that names a node as the user does. `names` begins with the name of n1. */
export function namer(names: readonly string[] = []): (node: NodeId) => string {
  return (node) => markName(names[node - 1] ?? idOf(node));
}

/** Reads what a node holds in memory that decides which steps are possible, by keys of the protocol's choice. */
export type StandingReader = () => { readonly [name: string]: Json };

/** The part of By hand that runs in a node. */
export interface HandMachine<State, Request, Input = unknown> {
  /** Enters or leaves By hand. It may precede the `start` input. */
  set(state: State, on: boolean): void;
  /**
   * Returns a reader of at least the entries that an input can change, or of all for `null`. The host reads before and
   * after the step, and records each change as an event, so released entries must keep their form and order.
   */
  watch(state: State, input: Input | null): StandingReader;
  /** Asked only of mutants, and of the correct copies with which they are compared. */
  beliefs(state: State): readonly Belief[];
  /** The request that lets a node catch up on the decisions that it left to the user. */
  readonly resume?: Request;
}

export interface WaitingMessage {
  readonly packet: number;
  readonly from: NodeId;
  readonly to: NodeId;
  /** The name of its kind. */
  readonly label: string;
  /** The decoded message; `null` if it is damaged. */
  readonly message: unknown;
}

export interface MessageFilter {
  readonly label?: string;
  readonly round?: number | undefined;
  /** Without `round`: keeps the messages of this round and of higher ones. */
  readonly roundMin?: number;
  readonly slot?: number | undefined;
  /** Keeps the packets with a higher number. */
  readonly after?: number;
}

/** How a voter has answered one request. */
export interface VoterAnswer {
  readonly slot: number;
  readonly rank: Rank;
  /** The value of a request for a vote; `null` in a request for a promise. */
  readonly value: string | null;
  readonly isGranted: boolean;
  /** The vote that a promise reported. */
  readonly reports?: { readonly rank: Rank; readonly value: string } | null;
  /** The higher rank that a refusal named. */
  readonly promised?: Rank;
  /** The nodes that the reply has reached. */
  readonly heardBy?: readonly NodeId[];
  /** Set until the voter replies or takes another message. */
  readonly isOpen?: true;
}

/** One voter's answers. */
export interface AnswerLog {
  readonly count: number;
  /** By position, from 0. */
  readonly all: SortedMap<number, VoterAnswer>;
  /** The positions of each rank's answers, by `rankKey`. */
  readonly positions: SortedMap<number, readonly number[]>;
}

/** A label with which a user's program has said what it does, and the step that led to it. */
export interface Said<Label = unknown> {
  readonly node: NodeId;
  readonly label: Label;
  readonly step: TraceStep | null;
}

export interface Answers {
  /** A program's labels since the run last entered By hand, and the messages sent and arrived, oldest first. */
  readonly said?: readonly Said[];
  readonly sent?: readonly WaitingMessage[];
  readonly arrived?: readonly WaitingMessage[];
  /** The wait with which each timer was last set, µs. Only the scheduler knows, so it must not make a step impossible. */
  readonly waits?: { readonly [node: NodeId]: { readonly [timer: string]: number } };
  /** What each disk started with. */
  readonly given: { readonly [node: NodeId]: readonly VoterAnswer[] };
  /** Since the run last entered By hand, oldest first. */
  readonly seen: { readonly [node: NodeId]: AnswerLog };
  /** The given votes, and those saved since then. A mutant can announce a vote without saving it. */
  readonly saved: SavedVotes;
  /** Whether no message had arrived before that. */
  readonly isComplete: boolean;
}

/** A cluster between two steps. The scheduler and the world both provide it, so the window knows what the engine will say. */
export interface HandView<Config = unknown> {
  readonly engine: number;
  readonly config: Config;
  readonly isTcp: boolean;
  readonly groups: readonly (readonly NodeId[])[];
  readonly answers: Answers;
  /** The current servers, then clients, ascending. */
  readonly actors: readonly NodeId[];
  name(node: NodeId): string;
  isUp(node: NodeId): boolean;
  isFrozen(node: NodeId): boolean;
  /** Whether neither a partition nor a cut blocks this direction. TCP also needs the other one. */
  isOpen(from: NodeId, to: NodeId): boolean;
  /** Whether this direction is cut by itself, whatever the partition. */
  isCut(from: NodeId, to: NodeId): boolean;
  /** The step before the one that is being planned. */
  readonly previous: TraceStep | null;
  /** The names of the timers that are set. */
  timers(node: NodeId): readonly string[];
  /** Empty while the node is down. */
  standing(node: NodeId): Standing;
  /** The entries that the node has lost in crashes. */
  forgotten(node: NodeId): Standing;
  /** The messages that wait, oldest first. `null` stands for any node. */
  waiting(from: NodeId | null, to: NodeId | null, filter?: MessageFilter): readonly WaitingMessage[];
  /**
   * Whether a waiting packet cannot arrive, because it left during a cut that has since ended. Only the scheduler knows,
   * so this must not decide whether a step is possible.
   */
  isStranded?(packet: number): boolean;
}

/** The messages of a step between its node and some peers. The protocol's `passes` picks them. */
export interface Selection {
  readonly step: LogStep;
  readonly peers: readonly NodeId[];
  /** The round in which the node has campaigned or led. */
  readonly round: number;
}

/** One move of a step. The nodes finish what it causes before the next move begins. */
export type HandAction =
  /** A prompt is the engine's own request, which is not shown as the user's. */
  | { readonly type: 'ask' | 'prompt'; readonly node: NodeId; readonly request: unknown }
  | { readonly type: 'deliver' | 'drop' | 'duplicate'; readonly packet: number }
  | { readonly type: 'drop-all' }
  | { readonly type: 'partition'; readonly groups: readonly (readonly NodeId[])[] }
  | { readonly type: 'links'; readonly step: LinkStep }
  /** Plans a later stage of a step, whose moves depend on what the earlier ones have done. */
  | { readonly type: 'continue'; readonly step: TraceStep; readonly stage: number; readonly progress?: object }
  | { readonly type: 'add'; readonly server: NodeId; readonly beside: NodeId }
  /** Delivers the selected messages, oldest first, until none waits. */
  | {
      readonly type: 'exchange';
      /** All among some nodes, a step's own, or the answers to what `is asked to` has begun. */
      readonly selection: { readonly among: readonly NodeId[] } | Selection | 'answers';
      /** The packet that was delivered last, and the one after which the exchange counts as endless. */
      readonly after?: number;
      readonly last?: number;
    }
  /** Delivers the first such message that this step has caused, if there is one. No `labels` stands for any kind. */
  | {
      readonly type: 'deliver-new';
      readonly from: NodeId;
      readonly to: NodeId;
      readonly labels: readonly string[];
      readonly rank?: StepRank;
      readonly slot?: number;
    }
  | { readonly type: 'fire'; readonly node: NodeId; readonly timer: string }
  | { readonly type: 'crash'; readonly node: NodeId; readonly beforeSave?: number | undefined }
  | { readonly type: 'restart'; readonly node: NodeId; readonly erased: boolean };

/** A step's moves, or the rule that makes it impossible. */
export type StepPlan = readonly HandAction[] | Obstacle;

/** One input that a node took during a step, and the messages that it sent in response. */
export interface Reaction {
  readonly node: NodeId;
  /** `null` for a request, a timer or a start. */
  readonly input: WaitingMessage | null;
  readonly sent: readonly WaitingMessage[];
  /** What the node held before the input. */
  readonly standing: Standing;
  /** What the node had promised in the input's slot. A silent refusal does not say. */
  readonly promised?: Rank | null | undefined;
  /** Whether the node crashed at a save, so that it could not send the rest. */
  readonly isCutShort?: boolean;
}

/** Something that happened in a run that was not played By hand. A copy of a message is the same object. */
export type RunOccurrence =
  | (Omit<Reaction, 'standing'> & { readonly type: 'reaction'; readonly request: unknown })
  | { readonly type: 'duplicate'; readonly message: WaitingMessage }
  | Extract<TraceStep, { type: 'crash' | 'restart' }>;

/** What a voter holds for one slot. */
export interface VoterState {
  readonly node: NodeId;
  readonly up: boolean;
  readonly promised: Rank | null;
  readonly vote: { readonly rank: Rank; readonly value: string } | null;
}

/** The cluster after a step, with what only an observer knows. */
export interface OutcomeView<Config = unknown> extends HandView<Config> {
  voters(slot: number): readonly VoterState[];
  /** The value that a node has learned in a slot, or `null`. */
  learned(node: NodeId, slot: number): string | null;
  /** Whether a value that a node has learned has no quorum of votes. */
  isMistaken(slot: number, value: string): boolean;
  /** Every node that has ever voted in the rank, ascending. */
  votedIn(slot: number, rank: Rank): readonly NodeId[];
  /** `null` where votes are not counted. */
  chance(bid: Bid): Chance | null;
}

/** What a step does beyond delivering: it brings in a value, begins a new rank for the same one, or sends again. */
export interface StepExtra {
  readonly type: 'value' | 'rank' | 'resend';
  /** Why, as a clause. */
  readonly text: string;
}

export interface PhaseRules<Config> {
  /** Returns none for an impossible step. */
  extras(view: HandView<Config>, step: PrepareStep | AcceptStep): readonly StepExtra[];
  plan(view: HandView<Config>, step: PhaseStep, stage: number): StepPlan;
  /** Returns the moves that send a step's message, if its sender only waits to be told; otherwise `null`. */
  planSending(view: HandView<Config>, step: MessageStep, from: NodeId): StepPlan | null;
  /** Returns the voters' answers after a message was sent, or has arrived. */
  answered(before: Answers['seen'], message: WaitingMessage, hasArrived: boolean): Answers['seen'];
  /** Returns sentences about the reactions to a step of any type; `null` to let the engine list the messages sent. */
  outcome(
    view: OutcomeView<Config>,
    step: TraceStep,
    slot: number,
    reactions: readonly Reaction[],
  ): readonly string[] | null;
  /** Says what a mutant's proposer believes, once it has counted the promise of another rank for this one. */
  miscounted(
    view: OutcomeView<Config>,
    node: NodeId,
    counted: { readonly node: NodeId; readonly slot: number; readonly rank: Rank },
  ): string;
  /** Returns traces that may tell what happened, the most readable first. The caller must play them to know. */
  retell(occurrences: readonly RunOccurrence[]): readonly (readonly TraceStep[])[];
  /** Returns the highest round that the node has used. */
  lastRound(standing: Standing): number;
  /** Returns the ranks that the node can be told to continue. */
  bids(standing: Standing, node: NodeId, roundMin: (slot: number) => number): readonly Bid[];
  /** Whether a round is among those. */
  holds(standing: Standing, slot: number, round: number): boolean;
}

/** A step that has been played. */
export interface StepRecord {
  readonly step: TraceStep;
  readonly before: Pick<HandView, 'standing'>;
  readonly view: HandView;
  readonly reactions: readonly Reaction[];
}

/** The steps of a replicated log (log-steps.ts). src/protocols/log-service/hand has what the protocols share. */
export interface LogRules {
  /** @param progress absent before the step's first move */
  plan(view: HandView, step: LogStep, progress?: object): StepPlan;
  /** Asked only about messages between a peer and the node, another peer, or a follower of the node. */
  passes(view: HandView, selection: Selection, message: WaitingMessage): boolean;
  /** The kinds of message that never pass, and so pile up. Steps do not look at them. */
  readonly bypassed?: readonly string[];
  /** The kinds of message that pass only in the step's own round, so that those of old leaders need not be read. */
  readonly roundBound?: readonly string[];
  /** Whether these voters can be asked one at a time, with the same result as together. @default true */
  isOrderFree?(view: Pick<HandView, 'standing'>, candidate: NodeId, voters: readonly NodeId[]): boolean;
  votesCast(record: StepRecord): readonly VoteCast[];
  /** Returns the rule by which a server has rejected a leader's message, as a clause; otherwise `null`. */
  rejection(reaction: Reaction): string | null;
  /** Whether each slot is decided by itself, so that a log can have gaps. */
  readonly hasGaps?: true;
  /** What the pair of an entry's rank and counter is called, where entries are known by it. */
  readonly idWord?: string;
  /** The role of a server without a leader, where all such servers stand. */
  readonly candidateWord?: string;
  /** Why an entry is overwritten, as a sentence, and why copies on a majority may not count, as a clause. */
  readonly rules: {
    readonly overwrite: string;
    readonly uncounted: string;
    /** The ID of the rule that `uncounted` states. */
    readonly uncountedBy: string;
  };
}

/** `is asked to`, in a store that has no other steps of a log. */
export interface RequestRules {
  /** The key that `proposes` writes. */
  readonly key: string;
  /** @throws ProtocolError if the store cannot take the operation */
  check(operation: unknown): void;
  /** Returns the clients that can ask a server, in order of preference. */
  clientsFor(view: HandView, server: NodeId): readonly NodeId[];
}

/** What steps know of a user's program from the labels on its messages. */
export interface LabelRules<Config> {
  /** Whether a step names a message by one of its labels. */
  isNamedBy(message: WaitingMessage, step: MessageStep): boolean;
  /** Whether a node handles the step's kind of message to itself without sending it. */
  isInternal(view: HandView<Config>, step: MessageStep): boolean;
  /** Returns the program's own rank for one that an earlier step has named. */
  rankMeant(view: HandView<Config>, named: StepRank | undefined, slot?: number): StepRank | undefined;
  /** Returns `null` to let the engine list the messages sent. @param since the number of labels before the step */
  outcome(
    view: HandView<Config>,
    step: TraceStep,
    since: number,
    reactions: readonly Reaction[],
  ): readonly string[] | null;
  /** Empty if the labels do not show them. */
  voters(view: HandView<Config>, slot: number): VoterState[];
  /** For a program that decides values. It begins its phases by itself, so these steps only move and check. */
  readonly phases?: {
    plan(view: HandView<Config>, step: PhaseStep, stage: number, progress?: object): StepPlan;
    whyNoProposal(view: HandView<Config>, node: NodeId, slot: number): Obstacle | null;
    /** Returns moves that may get `from` to send the step's message to `to`, and then continue the step. */
    prompt(view: HandView<Config>, step: MessageStep, from: NodeId, to: NodeId, progress?: object): StepPlan | null;
    /** Returns `null` to let the engine pick a timer by its name. */
    timeout(view: HandView<Config>, step: TimeoutStep, progress?: object): StepPlan | null;
    /** The nodes that `all` means as voters. @default all servers */
    voters(config: Config): readonly NodeId[] | undefined;
  };
}

export interface HandKit<Config = unknown> {
  /** Prefixes of the timers that `times out` fires, in order of preference. */
  readonly timeouts: readonly string[];
  /** The timer on which a leader sends its heartbeat. */
  readonly heartbeat?: string;
  readonly obstacles?: ObstacleWords<ObstacleContext>;
  /** The sentences that runs of engine 8 store, where `obstacles` has reworded them since. */
  readonly storedObstacles?: ObstacleWords<void>;
  /** Returns the rank and the slot by which a step can name a message. */
  placeOf(message: never): { readonly rank?: StepRank | undefined; readonly slot?: number | undefined };
  /** Returns what a message says beyond its kind and rank, in a word or two: `no`, `for n3`. */
  gistOf?(message: never, name: (node: NodeId) => string): string | undefined;
  /** Says what a timer did if it sent nothing, to follow the node's name. @param timers those that are set now */
  quietTimeout?(fired: string, timers: readonly string[]): string | undefined;
  /** Other names of messages, in lower case, with the kinds that they stand for. */
  readonly aliases?: { readonly [alias: string]: string };
  /** @default only the general steps exist */
  readonly phases?: PhaseRules<Config>;
  readonly log?: LogRules;
  readonly labels?: LabelRules<Config>;
  readonly requests?: RequestRules;
}

/** Writes a value as a step does: bare if it is one plain word. */
export function stepValueText(value: string): string {
  return /^[\p{L}\p{N}_][\p{L}\p{N}_′-]*$/u.test(value) ? value : JSON.stringify(value);
}
