/** A bug from a real Raft implementation, with a schedule that exposes it. */
import type { HeldRun } from '#test/support/protocols/raft-held-run.ts';

export interface RaftBug {
  /** The bug reports, as `owner/repository#number`. */
  readonly source: string;
  readonly mutant: string;
  /** A harmless mutant to use in the control run, if the unmodified protocol cannot follow the same schedule. */
  readonly twin?: string;
  /** A check that must fail; others may fail too. */
  readonly check: string;
  /** @default 3 */
  readonly nodes?: number;
  readonly config?: object;
  readonly play: (run: HeldRun) => void;
}
