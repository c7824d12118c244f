/** The types of `synod test`, which runs a user's program through stages of faults within a limit of real time. */
import type { Command } from '#cluster/commands/commands.ts';
import type { Coverage } from '#protocols/program/checks/facts.ts';
import type { ProgramSort } from '#protocols/program/checks/unchecked.ts';
import type { ProgramMode } from '#protocols/program/config.ts';
import type { MeasuredTiming } from '../program/timing.ts';
import type { ProgramFault, ProgramTarget } from '../program/target.ts';
import type { FuzzRequest } from '../job.ts';
import type { Recovery } from '../judge/doubts.ts';
import type { TraceReport } from './report.ts';

export interface TestRequest extends Pick<FuzzRequest, 'protocol' | 'mutant' | 'seed' | 'nodes' | 'launch'> {
  readonly type: 'test';
  readonly program: ProgramTarget;
  readonly mode: ProgramMode;
  readonly seconds: number;
  /** The number of rounds, which the stages then share in place of the time. The traces come on top. */
  readonly runs?: number;
}

/** Real time in ms, the same on every thread. */
export interface TestClock {
  now(): number;
  sleep(ms: number): void;
}

/** One piece of a test: some faults, and then healing. */
export interface TestRound {
  readonly type: 'test-round';
  readonly request: TestRequest;
  readonly stage: string;
  readonly seed: number;
  /** Counts the stage's rounds from 0. */
  readonly number: number;
  readonly faults: readonly ProgramFault[];
  /** Set in the one round that also plays the contests on a steady network. */
  readonly hasSteadyContests?: true;
  /** Null in the first round, which measures it. */
  readonly timing: MeasuredTiming | null;
  /** The time by which a wall-clock round's fault should end, and the end of the test, by the `TestClock`. */
  readonly faultEnd: number;
  readonly deadline: number;
}

export interface RoundResult {
  /** `undecided`: a check reached its limit. `late`: the test's time ran out. `differs`: it is not deterministic. */
  readonly state: 'passed' | 'failed' | 'undecided' | 'late' | 'differs';
  readonly text?: string;
  /** Why an undecided round was stopped, if the program sent too many messages. */
  readonly flood?: string;
  readonly timing?: MeasuredTiming;
  readonly coverage?: Coverage;
  readonly recovery?: Recovery | undefined;
  readonly commands?: readonly Command['type'][];
  readonly operations?: { readonly invoked: number; readonly answered: number };
  /** The checks that the program's reports allowed. */
  readonly checked?: readonly string[];
  readonly sort?: ProgramSort;
  readonly traces?: readonly TraceReport[];
  /** What a lab has exercised; see `milestonesIn`. */
  readonly reached?: readonly string[];
  /** By topic; see `labWarningsIn`. */
  readonly labWarnings?: Readonly<Record<string, string>>;
  readonly warnings?: readonly string[];
}
