/**
 * By hand: time stands still, every message waits, and a run is played one *step* at a time (docs/guide/trace.md). A
 * list of steps is a *trace*. This file has the steps, and what a protocol tells the engine to support them.
 */
import type { Json } from '#util/json.ts';
import { nameOf, type NodeId } from './actors.ts';
import type { Rank } from './votes/rank.ts';

export const TRACE_STEPS_MAX = 1000;
export const STEP_ROUND_MAX = 1_000_000;
/** The slot of a step that names none. */
export const STEP_SLOT_DEFAULT = 1;

/** Without `node`, a round matches the ranks of every node. */
export interface StepRank {
  readonly round: number;
  readonly node?: NodeId;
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
export type PhaseStep = PrepareStep | AcceptStep | LearnStep;

export type TraceStep =
  | PhaseStep
  | MessageStep
  | { readonly type: 'crash'; readonly nodes: readonly NodeId[] }
  | { readonly type: 'restart'; readonly nodes: readonly NodeId[]; readonly erased?: boolean }
  /** Without `timer`, the node's election or retry timer. */
  | { readonly type: 'timeout'; readonly node: NodeId; readonly timer?: string }
  | { readonly type: 'propose'; readonly node: NodeId; readonly value: string; readonly slot?: number };

export function isPhaseStep(step: TraceStep): step is PhaseStep {
  return step.type === 'prepare' || step.type === 'accept' || step.type === 'learn';
}

/** Returns the function that names a node as the user does. `names` begins with the name of n1. */
export function namer(names: readonly string[] = []): (node: NodeId) => string {
  return (node) => names[node - 1] ?? nameOf(node);
}

/** What a node holds in memory that decides which steps are possible, by keys of the protocol's choice. */
export type Standing = { readonly [key: string]: Json };

/** The part of By hand that runs in a node. */
export interface HandMachine<State, Request> {
  /** Enters or leaves By hand. It may precede the `start` input. */
  set(state: State, on: boolean): void;
  /** The host records each changed entry as an event, so a released entry must keep its form. */
  standing(state: State): Standing;
  /** The request that lets a node catch up on the decisions that it left to the user. */
  readonly resume: Request;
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

/** A cluster between two steps. The scheduler and the world both provide it, so the window knows what the engine will say. */
export interface HandView<Config = unknown> {
  readonly config: Config;
  /** The current servers, then clients, ascending. */
  readonly actors: readonly NodeId[];
  name(node: NodeId): string;
  isUp(node: NodeId): boolean;
  isFrozen(node: NodeId): boolean;
  /** The names of the timers that are set. */
  timers(node: NodeId): readonly string[];
  /** Empty while the node is down. */
  standing(node: NodeId): Standing;
  /** The entries that the node has lost in crashes. */
  forgotten(node: NodeId): Standing;
  /** The messages that wait, oldest first. `null` stands for any node. */
  waiting(from: NodeId | null, to: NodeId | null): readonly WaitingMessage[];
}

/** One move of a step. The nodes finish what it causes before the next move begins. */
export type HandAction =
  | { readonly type: 'ask'; readonly node: NodeId; readonly request: unknown }
  | { readonly type: 'deliver' | 'drop' | 'duplicate'; readonly packet: number }
  /** Delivers the first such message that this step has caused, if there is one. No `labels` stands for any kind. */
  | { readonly type: 'deliver-new'; readonly from: NodeId; readonly to: NodeId; readonly labels: readonly string[] }
  | { readonly type: 'fire'; readonly node: NodeId; readonly timer: string }
  | { readonly type: 'crash'; readonly node: NodeId }
  | { readonly type: 'restart'; readonly node: NodeId; readonly erased: boolean };

/** A step's moves, or the rule that makes it impossible, as a clause without a full stop. */
export type StepPlan = readonly HandAction[] | string;

/** One input that a node took during a step, and the messages that it sent in response. */
export interface Reaction {
  readonly node: NodeId;
  /** `null` for a request, a timer or a start. */
  readonly input: WaitingMessage | null;
  readonly sent: readonly WaitingMessage[];
}

/** Something that happened in a run that was not played By hand. A copy of a message is the same object. */
export type Happening =
  | (Reaction & { readonly type: 'reaction'; readonly request: unknown })
  | { readonly type: 'duplicate'; readonly message: WaitingMessage }
  | Extract<TraceStep, { type: 'crash' | 'restart' }>;

/** What a voter has on its disk for one slot. */
export interface VoterState {
  readonly node: NodeId;
  readonly up: boolean;
  readonly promised: Rank | null;
  readonly vote: { readonly rank: Rank; readonly value: string } | null;
}

/** The cluster after a step, with what only an observer knows. */
export interface OutcomeView<Config = unknown> extends HandView<Config> {
  voters(slot: number): readonly VoterState[];
  /** Every node that has ever voted in the rank, ascending. */
  votedIn(slot: number, rank: Rank): readonly NodeId[];
}

export interface PhaseRules<Config> {
  plan(view: HandView<Config>, step: PhaseStep): StepPlan;
  /** Returns sentences about the reactions to a step of any type; `null` to let the engine list the messages sent. */
  outcome(view: OutcomeView<Config>, step: TraceStep, reactions: readonly Reaction[]): readonly string[] | null;
  /** Returns traces that may tell what happened, the most readable first. The caller must play them to know. */
  retell(happenings: readonly Happening[]): readonly (readonly TraceStep[])[];
  /** Returns the highest round that the node has used. */
  lastRound(standing: Standing): number;
}

export interface HandKit<Config = unknown> {
  /** Prefixes of the timers that `times out` fires, in order of preference. */
  readonly timeouts: readonly string[];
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
}

/** Writes a value as a step does: bare if it is one plain word. */
export function valueText(value: string): string {
  return /^[\p{L}\p{N}_][\p{L}\p{N}_′-]*$/u.test(value) ? value : JSON.stringify(value);
}
