import { goLabOf } from './go-lab/command.ts';

/** The time of an `AgreementRule` counts from the first write that the judge sends, this long after healing. */
export const FIRST_PROBE_US = 1_000_000;

/** Every server must commit a new entry in this time. `source` says whose rule that is. */
export interface AgreementRule {
  readonly withinUs: number;
  readonly source: string;
  /** The longest round trip at which the rule must still hold, µs. */
  readonly roundTripUs: number;
}

/** What is known or demanded of a program beyond the protocol. */
export interface ProgramRules {
  readonly agreement?: AgreementRule;
  /** The number of entries between two snapshots; null if there are none. @default measured in a fault-free run */
  readonly snapshotEvery?: number | null;
}

export function rulesOf(command: string): ProgramRules {
  const lab = goLabOf(command);
  if (lab === null) return {};
  const source = 'The course gives every peer 10 s to apply a new command. The protocol itself sets no limit.';
  // The course's unreliable network delays each call by up to 26 ms.
  const agreement = { withinUs: 10_000_000, source, roundTripUs: 26_000 };
  return { agreement, snapshotEvery: lab.takesSnapshots ? 10 : null };
}
