import type { Incident } from '../incident/incident.ts';
import type { AnswerCounts } from './answered.ts';
import type { LinearizabilityVerdict } from './check.ts';
import type { FaultSpan } from './faults.ts';
import type { SystemGuarantee } from './guarantee.ts';
import type { Call } from './history.ts';

export interface Linearization {
  readonly run: number;
  /** The verdict covers the first `seq` events, which contain `checked` operations. */
  readonly seq: number;
  readonly checked: number;
  readonly verdict: LinearizabilityVerdict;
  readonly answered: AnswerCounts;
  /** `calls` and `faults` are as of `head` events, at virtual time `at` (µs). */
  readonly head: number;
  readonly at: number;
  /** The run goes on after `head`, which ends a piece of a long history. Ask again since `head`. */
  readonly hasMore?: true;
  /** Only operations that changed since the requested event, with their indices in the history. */
  readonly calls: readonly { readonly index: number; readonly call: Call }[];
  readonly faults: readonly FaultSpan[];
  /** What `verdict` is about. @default linearizability */
  readonly guarantee?: SystemGuarantee;
  /** A program's first known wrong reply, or else its lack of service as of `head`. */
  readonly incident?: Incident;
}
