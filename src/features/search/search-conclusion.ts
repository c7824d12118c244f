/** The verdict on an exhaustive search, for `synod explore`, `synod spec` and the window. */
import { decide, type Conclusion, type Demands, type Gap } from '#scenario/judge/verdict.ts';
import type { JobResult } from './job.ts';

export interface SearchEnding {
  /** The name of the check or property that was violated. */
  readonly violated: string | null;
  /** The same for the run from whose end the search began. */
  readonly violatedBefore?: string | undefined;
  readonly complete: boolean;
  /** The number of distinct states that were visited. */
  readonly distinct: number;
  readonly interrupted?: boolean;
  readonly sometimes?: JobResult['sometimes'];
}

export function searchConclusion(
  { violated, violatedBefore, complete, distinct, interrupted = false, sometimes = [] }: SearchEnding,
  demands: Demands,
  spell?: null,
): Conclusion {
  const states = `${distinct.toLocaleString('en-US')} ${distinct === 1 ? 'state' : 'states'}`;
  const gaps: Gap[] = [];
  if (!complete) {
    const text = `the search ${interrupted ? 'was stopped' : 'gave up'} after ${states}, and the scope has more`;
    gaps.push({ text, requirement: 'requireComplete' });
  } else if (sometimes.some(({ isDecision, seen }) => isDecision && !seen)) {
    const text = 'nothing is decided in any state of this scope, so the checks had nothing to judge';
    gaps.push({ text, requirement: 'requireEvidence' });
  }
  const before = violatedBefore && `${violatedBefore} is violated in the run from which the search began`;
  const text = violated === null ? before : `${violated} is violated`;
  return decide(
    {
      failures: text ? [{ kind: 'violation', text }] : [],
      gaps: violated === null ? gaps : [],
      interrupted,
    },
    demands,
    `no violation in ${complete ? 'the whole scope, which has ' : ''}${states}`,
    spell,
  );
}
