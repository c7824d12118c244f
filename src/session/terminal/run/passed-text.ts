import type { ExpectationState } from '#cluster/replay/timeline.ts';
import type { HistoryVerdict } from '#scenario/judge/history-verdict.ts';
import { listText } from '#protocols/kit/face/listing.ts';
import { clockText } from '#util/format.ts';

interface PassedRun {
  readonly expectations: readonly ExpectationState[];
  readonly history: HistoryVerdict | undefined;
  readonly violations: readonly { readonly check: string }[];
  /** Replays only; null if not all of the run was compared. */
  readonly exact?: boolean | null;
  readonly at: number;
  readonly findings?: { readonly interrupted?: boolean };
}

/** Says what the pass of a run covers. */
export function passedText({ expectations, history, violations, exact, at, findings }: PassedRun): string {
  const met = expectations.filter(({ state, warning }) => state === 'met' && warning === undefined).length;
  const all = expectations.length;
  const checks = [...new Set(violations.map(({ check }) => check))];
  const isSafe = checks.length === 0 && history?.verdict !== 'violation';
  return [
    exact === true && 'the replay matches the saved run',
    all > 0 && `${met} of ${all} ${all === 1 ? 'expectation' : 'expectations'} met`,
    isSafe ? 'no check was violated' : `the file expects a violation, and the run has ${violatedText(checks)}`,
    findings?.interrupted && `the run was stopped at ${clockText(at)}`,
    exact === null && 'not all of the run was compared',
  ]
    .filter(Boolean)
    .join('; ');
}

function violatedText(checks: readonly string[]): string {
  return checks.length === 0 ? 'a wrong reply' : `violated ${listText(checks)}`;
}
