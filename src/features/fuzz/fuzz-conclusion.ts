/** The verdict on a fuzz job, for `synod fuzz` and the window. */
import { LINEARIZABILITY } from '#cluster/checks/linearizability/check.ts';
import { ruleGaps } from '#protocols/program/checks/rule-gaps.ts';
import { decide, type Conclusion, type Demands, type Gap } from '#scenario/judge/verdict.ts';
import { listText } from '#protocols/kit/face/listing.ts';
import { LIVENESS } from './checks.ts';
import { checkedInJob, coverageName, unservedInJob, type Workload } from './program/target.ts';

export interface FuzzEnding {
  /** The runs that were made, and those that were asked of this job or shard. */
  readonly runs: number;
  readonly asked: number;
  /** The checks that failed. */
  readonly failed: readonly string[];
  /** The runs that served again after healing. */
  readonly live: number;
  readonly histories: { readonly checked: number; readonly unknown: number };
  readonly sometimes: Readonly<Record<string, boolean>>;
  /** The checks that count; all if absent. */
  readonly only?: readonly string[] | undefined;
  /** For a user's program, with the number of requests that it answered. */
  readonly program?: (Workload & { readonly answered: number }) | undefined;
  readonly interrupted?: boolean;
}

const runsText = (count: number): string => `${count.toLocaleString('en-US')} ${count === 1 ? 'run' : 'runs'}`;

/** A job that is stopped may have counted a violation before it could report the finding. */
export function failedChecks(found: readonly string[], violations: number): readonly string[] {
  return found.length === 0 && violations > 0 ? ['a check'] : found;
}

/** @param spell null in the window, which has no options */
export function fuzzConclusion(ending: FuzzEnding, demands: Demands, spell?: null): Conclusion {
  const { runs, failed, only, interrupted = false } = ending;
  const text = `${listText([...failed])} ${failed.length > 1 ? 'were' : 'was'} violated`;
  return decide(
    failed.length > 0 ? { failures: [{ kind: 'violation', text }] } : { gaps: gapsOf(ending), interrupted },
    demands,
    `no violation${only ? ` of ${listText([...only])}` : ''} in ${runsText(runs)}`,
    spell,
  );
}

function gapsOf(ending: FuzzEnding): Gap[] {
  const { runs, asked, histories, only } = ending;
  const counts = (check: string): boolean => only?.includes(check) ?? true;
  const unjudged = [
    runs < asked && `only ${runs.toLocaleString('en-US')} of ${runsText(asked)} were made`,
    histories.unknown > 0 &&
      counts(LINEARIZABILITY) &&
      `the check of what clients saw gave up in ${runsText(histories.unknown)}`,
  ].flatMap((text): Gap[] => (text ? [{ text, requirement: 'requireComplete' }] : []));
  // A job that was cut short cannot say that something never happens.
  if (runs < asked) return unjudged;
  return [...unjudged, ...evidenceGaps(ending), ...programGaps(ending, counts)];
}

/** A run that is promised no progress need not decide anything, but some run must. */
function evidenceGaps({ live, histories, sometimes, only = [], program }: FuzzEnding): Gap[] {
  const hasDecided = sometimes.chosen === true || (program?.answered ?? 0) > 0;
  const isUnseen = (check: string): boolean => {
    if (check === LINEARIZABILITY) return histories.checked === 0;
    return check === LIVENESS ? live === 0 : program !== undefined && sometimes[coverageName(check)] === false;
  };
  const texts = hasDecided
    ? only.filter(isUnseen).map((check) => `no run had anything to judge for ${check}`)
    : ['nothing was decided in any run, so the checks had nothing to judge'];
  return texts.map((text) => ({ text, requirement: 'requireEvidence' }));
}

function programGaps({ program, runs, live, sometimes, only }: FuzzEnding, counts: (check: string) => boolean): Gap[] {
  if (program === undefined) return [];
  const { checked, sort } = checkedInJob(program, sometimes);
  const unserved = [
    ...(live === 0 && only === undefined ? ['no run was seen to serve again after healing'] : []),
    ...(counts(LINEARIZABILITY) ? unservedInJob(program, sometimes).map((kind) => `no ${kind} ever succeeded`) : []),
  ];
  return [
    ...(only === undefined ? ruleGaps(checked, sort, runs === 1 ? 'run' : 'search') : []),
    ...unserved.map((text): Gap => ({ text, requirement: 'requireService' })),
  ];
}
