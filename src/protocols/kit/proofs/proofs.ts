/** A protocol's verification tools: live checks, exhaustive search and fuzzing. protocols/proofs.ts lists them all. */
import type { AnyChecker, Check } from './checker.ts';
import type { AnyExactKit } from './exact.ts';
import type { AnyFuzzProfile } from './fuzz.ts';
import type { SearchModel, CheckFilter } from './model.ts';
import type { Outlook } from './outlook.ts';
import type { AnyProtocol, NodeId } from '../protocol.ts';

/** Explains to the user that a protocol lacks a tool: `It has no search model yet`. */
export interface Missing {
  readonly missing: string;
}

export interface GroupedCheck extends Check {
  readonly group: 'invariant' | 'conformance';
}

/** A plain-data summary of a protocol's verification tools, so that the UI need not load checkers and models. */
export interface ProofSummary {
  /** The protocol's checks, most important first. */
  readonly checks: readonly GroupedCheck[];
  /** Name of the check that fails when two different values are decided in one slot. */
  readonly disaster: string;
  /** Whether the model checker can start from the middle of a simulated run. */
  readonly explorableHere: boolean;
  /** Whether the possible outcomes of a slot can be searched. */
  readonly foreseeable: boolean;
}

export interface SearchScope {
  readonly protocol: AnyProtocol;
  readonly nodes: readonly NodeId[];
  /** Number of nodes that may propose or campaign. */
  readonly proposers: number;
  readonly config: unknown;
  readonly values: readonly string[];
  /** The highest round that a node may use. */
  readonly rounds: number;
  /** The slot to search, in protocols whose slots are independent. */
  readonly slot: number;
  /** Whether nodes with the same roles behave identically. False for mutants. */
  readonly symmetric: boolean;
  /** Whether the model checker starts in the middle of a run. @default false */
  readonly begun?: boolean;
  readonly selected: CheckFilter;
}

export interface Searchable {
  readonly checks: readonly Check[];
  /** Whether each value is submitted by a client of its own, rather than by the operator. */
  readonly clients: boolean;
  /** Returns the default configuration for a search. The search ignores time, so no timer may expire by itself. */
  config(nodes: readonly NodeId[], proposers: number, broken: boolean): object;
  /** Lines that describe the default configuration in the help of `synod explore`. @default none */
  readonly configHelp?: readonly string[];
  /** Search bounds small enough to finish in half a minute, with two proposers and no crash. */
  readonly quick: { readonly nodes: number; readonly values: number; readonly rounds: number };
  model(scope: SearchScope): SearchModel;
  /** Hooks for starting a search in the middle of a run; `null` if that is not supported. */
  readonly onward: {
    round(state: unknown): number;
    asked(request: unknown, slot: number): string | null;
  } | null;
}

export interface Proofs {
  readonly checkers: readonly AnyChecker[];
  /** Name of the check that fails when two different values are decided in one slot. @default `Agreement` */
  readonly disaster?: string;
  /** How to search the possible outcomes of a slot. @default not supported */
  readonly outlook?: Outlook;
  /** How to decide the possible outcomes of a slot exactly. @default they are searched */
  readonly exact?: AnyExactKit;
  readonly search: Searchable | Missing;
  readonly fuzz: AnyFuzzProfile | Missing;
}

/** A timeout so long that no timer expires while a search path is replayed; the path fires timers explicitly. */
export const NEVER_US = 3_600_000_000;
