import type { ExpectationState } from '#cluster/replay/timeline.ts';
import type { Gap } from '#scenario/judge/verdict.ts';

/** The result of an attempt at a challenge. Every outcome except `unfinished` is final, even if the run continues. */
export type GradeOutcome =
  | 'solved'
  | 'unfinished'
  | 'failed'
  | 'forbidden-move'
  | 'other-setup'
  | 'damaged'
  | 'too-long';

export interface ChallengeVerdict {
  readonly outcome: GradeOutcome;
  /** Only moves made before the outcome was certain are counted. */
  readonly moves: number;
  /** Why the run is not a solution; empty if it is one. */
  readonly reason: string;
  readonly goal: readonly ExpectationState[];
  /** Remarks that do not change the outcome. @default none */
  readonly warnings?: readonly string[];
  /** Set if the attempt got no verdict of its own, so that its outcome may wrong the player. */
  readonly gap?: Gap;
}

/** The grade of a whole run, with all its branches. */
export interface Grade {
  readonly outcome: GradeOutcome;
  /** The number of moves of a solution; otherwise `null`. */
  readonly moves: number | null;
  /** The name of the graded branch, or `null` if it is the branch that was open. */
  readonly branch: string | null;
  /** Why the run is not a solution, or what was left unchecked. */
  readonly reason: string;
  /** The parts that `reason` joins. @default `reason` alone */
  readonly notes?: readonly string[];
  /** Remarks that do not change the outcome. @default none */
  readonly warnings?: readonly string[];
  /** Set if a part of the run got no verdict, so that the grade may be too low. */
  readonly gap?: Gap;
}

/** Marks a result whose `reason` says what was not judged. */
export function unjudged<T extends Grade | ChallengeVerdict>(
  result: T,
  requirement: Gap['requirement'] = 'requireComplete',
): T {
  return { ...result, gap: { text: result.reason, requirement } };
}

export function withWarnings<T extends Grade | ChallengeVerdict>(result: T, warnings: readonly string[]): T {
  return warnings.length === 0 ? result : { ...result, warnings: [...(result.warnings ?? []), ...warnings] };
}

/** The verdict on the open branch, and what else the card shows. */
export interface ChallengeStatus extends ChallengeVerdict {
  /** What `synod grade` gives the run if it is saved now. */
  readonly grade: Grade;
  /** What each part of the goal forbids: `two values` for `never two values`, and `null` without `never`. */
  readonly forbidden: readonly (string | null)[];
  /** The library may have corrected the par that the run was saved with. */
  readonly par: number;
  /** The number of scripted commands that the library's challenge lacks. They count as moves. */
  readonly added: number;
  /** The challenge's library name, or else a hash of its set-up and rules. */
  readonly id: string;
  /** The scope of the search that proved par (the fewest moves) optimal; `null` if par is only the best known. */
  readonly proof: string | null;
  /** The hidden flaw is revealed only once the challenge is solved. */
  readonly flaw: string | null;
}

export function scoreText(moves: number, par: number): string {
  return moves === par ? 'at par' : `${Math.abs(moves - par)} ${moves < par ? 'under' : 'over'} par`;
}

/** Quotes a part of a goal. A value that is quoted within it gets single marks. */
export function quotedGoal(text: string): string {
  return `“${text.replace(/"([^"]*)"/g, '‘$1’')}”`;
}
