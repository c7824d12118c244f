/** What a protocol provides for practice sets (docs/guide/practice.md). protocols/practice.ts lists the providers. */
import type { Random } from '../util/random.ts';
import type { GivenState } from './given.ts';
import type { Json, NodeId } from './protocol.ts';
import type { Rank } from './votes/rank.ts';

/** The commands of the engine that practice needs. */
export type PracticeCommand =
  | { readonly type: 'partition'; readonly groups: NodeId[][] }
  | { readonly type: 'propose'; readonly node: NodeId; readonly value: string; readonly slot: number }
  | { readonly type: 'request'; readonly node: NodeId; readonly request: { readonly [field: string]: Json } };

/** The exact analysis of a state. Questions take their answers from it. */
export interface ExactAnswers {
  /** The outcomes that a slot can still have, and whether it can get a new one; null without an exact answer. */
  outcomes(slot: number): {
    readonly known: readonly { readonly value: string; readonly entry: Rank | null }[];
    readonly isFree: boolean;
  } | null;
  /** The servers that can win an election with the logs as they are; null without an exact answer. */
  electable(): readonly NodeId[] | null;
}

export interface PracticeOption {
  readonly text: string;
  /** How much the option claims, such as the number of servers that it names. */
  readonly size: number;
  /** What the option looks like to somebody who has not read the state: `any value`, `3 servers`. */
  readonly form: string;
  /** Expectations that are all met only if this option is right. */
  readonly expect: readonly string[];
}

export interface WrongOption extends PracticeOption {
  /** Corrects the misconception that leads to this option, with a fact of this state. */
  readonly why: string;
}

/** What the cluster plays after the answer. */
export interface PracticeWay {
  /** The islands, if the question itself names them. */
  readonly islands?: readonly (readonly NodeId[])[];
  /** The commands of one stage are given together, and each stage gets time for a round trip. */
  readonly stages: readonly (readonly PracticeCommand[])[];
  /** The condition that ends the way. */
  readonly until: string;
  readonly expect: readonly string[];
}

export interface PracticeQuestion {
  /** Equal for questions that differ only in the names of servers, values and ranks. */
  readonly key: string;
  /** How much a set prefers it: 1 if a well-known misconception gets it wrong, more if it is also rare, else 0. */
  readonly interest: number;
  readonly say: string;
  readonly hint: string;
  readonly point: readonly string[];
  readonly right: PracticeOption;
  /** One option for each different answer that a misconception gives. */
  readonly wrong: readonly WrongOption[];
  /** Whether the options are a complete list, in which a missing one would look like a mistake. */
  readonly needsAllOptions?: true;
  readonly explain: string;
  readonly way: PracticeWay;
}

export interface PracticeScene {
  readonly nodes: readonly NodeId[];
  readonly state: GivenState;
  readonly exact: ExactAnswers;
  readonly random: Random;
  /** Whether the set lacks a question with this key. Ask before the analysis, which is the costly part. */
  isNew(key: string): boolean;
}

/** Returns the questions of one kind that a state allows; none if the state is trivial. */
export type QuestionKind = (scene: PracticeScene) => PracticeQuestion[];

/** One attempt to lead, in the run that the states come from. */
export interface PracticeTurn {
  readonly node: NodeId;
  /** The servers that it reaches at first, itself included. */
  readonly voters: readonly NodeId[];
  readonly command: PracticeCommand;
  /** Whether it needs a second attempt, because the first only teaches it the current rank. */
  readonly isBehind: boolean;
}

export interface PracticeKit {
  /** The `config` of a scenario in which nothing happens unless a command asks for it. */
  readonly config: { readonly [field: string]: Json };
  /** The numbers of servers, of which each run draws one. */
  readonly sizes: readonly number[];
  /** The assumptions behind every question, in one or two sentences. */
  readonly rules: string;
  readonly kinds: readonly QuestionKind[];
  /** Draws who tries to lead next, from what the disks hold. */
  turn(state: GivenState, nodes: readonly NodeId[], random: Random): PracticeTurn;
  /** Returns the state to ask about, without what no question needs; null if it is too large to read. */
  present(state: GivenState, nodes: readonly NodeId[], random: Random): GivenState | null;
}

/** Keeps the first option with each text, and none with the right one's. */
export function distinctFrom(right: PracticeOption, wrong: readonly WrongOption[]): WrongOption[] {
  return wrong.filter(({ text }, i) => text !== right.text && wrong.findIndex((one) => one.text === text) === i);
}

/** Replaces each item by its place among the different items, for keys that ignore the actual numbers. */
export function placesOf<T>(items: readonly T[], compare: (a: T, b: T) => number): (item: T) => number {
  const distinct = items.toSorted(compare).filter((one, i, all) => i === 0 || compare(all[i - 1]!, one) !== 0);
  return (item) => distinct.findIndex((one) => compare(one, item) === 0);
}
