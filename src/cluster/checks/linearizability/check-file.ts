/**
 * Reads a history file and checks its linearizability for the window. Both steps can be slow, so they run as part of a
 * job.
 */
import { Refusal } from '#util/refusal.ts';
import { countAnswers, type AnswerCounts } from './answered.ts';
import { explainHistorySteps } from './blame.ts';
import { toEnd, type LinearizabilityVerdict } from './check.ts';
import type { FaultSpan } from './faults.ts';
import type { ClientHistory } from './history.ts';
import { withInitial } from './initial.ts';
import { readHistory } from './read-file.ts';
import { initialHints } from './initial-hint.ts';

const BYTES_MAX = 1_000_000_000;

export interface HistoryPiece {
  readonly type: 'history';
  readonly name: string;
  readonly text: string;
  /** The search gives up after this many states, plus one for each operation. */
  readonly states: number;
  /** The value of every key at the start. */
  readonly initial: string | null;
}

export interface CheckedFile extends Pick<HistoryPiece, 'name' | 'states' | 'initial'> {
  readonly history: ClientHistory;
  readonly faults: readonly FaultSpan[];
  readonly verdict: LinearizabilityVerdict;
  /** Without the initial values. */
  readonly answered: AnswerCounts;
  readonly warnings: readonly string[];
  readonly gaps: readonly string[];
}

/** @throws Refusal if the text is not a history, or has no operations. */
export function checkFile({ name, text, states, initial }: HistoryPiece): CheckedFile {
  const { faults = [], warnings = [], gaps = [], ...read } = readHistory(text, name);
  if (read.calls.length === 0) throw new Refusal(`${name} has no operations of clients, so there is nothing to check`);
  const history = withInitial(read, initial);
  const limits = { statesMax: states + history.calls.length, bytesMax: BYTES_MAX };
  const verdict = toEnd(explainHistorySteps(history, limits));
  const advise = (value: string) => `enter ${value} under “Initial value”`;
  const hints = verdict.type === 'violation' ? toEnd(initialHints(read, initial, limits, advise)) : [];
  const answered = countAnswers(read.calls);
  return { name, states, initial, history, faults, verdict, answered, gaps, warnings: [...warnings, ...hints] };
}
