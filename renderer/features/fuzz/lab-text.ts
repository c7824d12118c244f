import type { LabUpdate, LabRequest } from '#features/fuzz/window/contract.ts';
import { failedChecksText } from '#features/search/finding-text.ts';
import { requestNoun, uncheckedInJob } from '#features/fuzz/program/target.ts';
import { failedChecks, fuzzConclusion } from '#features/fuzz/fuzz-conclusion.ts';
import { ANSWERED, countIn, HISTORIES, LIVE, RUNS, UNKNOWN, VIOLATIONS } from '#features/fuzz/tally.ts';
import { searchConclusion } from '#features/search/search-conclusion.ts';
import type { RunSize } from '#features/search/job.ts';
import { coverageText as reachedText } from '#features/fuzz/test/coverage.ts';
import { reportLists } from '#features/fuzz/test/report.ts';
import { faceOf, protocolNamed } from '#protocols/kits.ts';
import { capital, latencyText } from '#util/format.ts';
import { countText } from '#view/model/moment-text.ts';
import type { LabJobState } from './lab.ts';

export interface LabVerdict {
  readonly tone: 'ok' | 'danger' | 'warn' | 'plain';
  readonly title: string;
  readonly text: string;
  /** What qualifies the verdict. */
  readonly lists?: readonly { readonly title: string; readonly items: readonly string[] }[];
}

/** Formats the protocol, mutant and scope, such as `2,000 runs from seed 1`. */
export function requestText(request: LabRequest): string {
  if (request.type === 'test')
    return `${request.program.command}: ${request.mode === 'lock-step' ? 'up to' : 'about'} ${latencyText(request.seconds * 1_000_000)}`;
  if (request.type === 'fuzz' && request.program) return `${request.program.command}: ${runsText(request)}`;
  const broken = request.mutant === null ? '' : `, ${request.mutant}`;
  return `${protocolNamed(request.protocol).title}${broken}: ${request.type === 'fuzz' ? runsText(request) : scopeText(request)}`;
}

function runsText({ runs, seed }: LabRequest & { readonly type: 'fuzz' }): string {
  return `${counted(runs, 'run')} from seed ${seed}`;
}

function scopeText(request: LabRequest & { readonly type: 'explore' }): string {
  const { nodes, proposers, values, rounds, crashes, here } = request;
  const scope = [
    counted(nodes, 'node'),
    counted(proposers, faceOf({ name: request.protocol }).words.proposer),
    counted(values, 'value'),
    `rounds up to ${rounds}`,
    crashes === 0 ? 'no crash' : `up to ${counted(crashes, 'crash', 'crashes')}`,
  ];
  return `${scope.join(', ')}${here ? ', from the run’s state' : ''}`;
}

export function verdictOf(job: LabJobState): LabVerdict {
  if (job.state === 'failed')
    return { tone: 'warn', title: 'The job failed', text: `${job.why} ${coverageText(job)}`.trim() };
  if (job.request.type === 'test') return testVerdict(job);
  if (job.found > 0) {
    return {
      tone: 'danger',
      title: `${counted(job.found, 'check')} violated`,
      text: [violationsText(job), job.state === 'running' ? '' : coverageText(job), checksText(job)]
        .filter(Boolean)
        .join(' '),
    };
  }
  if (job.state === 'running') return { tone: 'plain', title: 'No violation so far', text: '' };
  if (job.state === 'cancelled') {
    return {
      tone: 'plain',
      title: 'Cancelled',
      text: `${job.why} ${coverageText(job)} No violation in what was searched.`.trim(),
    };
  }
  return job.request.type === 'fuzz' ? fuzzVerdict(job, job.request) : searchVerdict(job, job.request);
}

function testVerdict({ progress: { test } }: LabJobState): LabVerdict {
  if (!test?.verdict) {
    const hasFailed = test?.stages.some(({ state }) => state === 'failed');
    return { tone: 'plain', title: hasFailed ? 'Shrinking the finding' : 'No violation so far', text: '' };
  }
  const { verdict, conclusion, findings, reached } = test;
  const { state, text } = conclusion!;
  const reason = text.slice(`${state}: `.length);
  return {
    tone: verdict === 'passed' ? 'ok' : verdict === 'incomplete' ? 'warn' : 'danger',
    title: capital(state),
    text: [capital(reason), ...findings!.notes, reached && reachedText(reached)].filter(Boolean).join('\n'),
    lists: reportLists(test).reverse(),
  };
}

function fuzzVerdict(job: LabJobState, request: LabRequest & { readonly type: 'fuzz' }): LabVerdict {
  const count = (name: string): number => countIn(job.progress, name);
  const { state, missing, text } = fuzzConclusion(
    {
      runs: count(RUNS),
      asked: request.runs,
      failed: failedChecks([], count(VIOLATIONS)),
      live: count(LIVE),
      histories: { checked: count(HISTORIES), unknown: count(UNKNOWN) },
      sometimes: Object.fromEntries(job.sometimes.map(({ name, seen }) => [name, seen])),
      only: request.only,
      program: request.program && { ...request.program, answered: count(ANSWERED) },
    },
    {},
    null,
  );
  if (state === 'failed') return { tone: 'danger', title: 'A check was violated', text };
  if (state !== 'passed')
    return {
      tone: 'warn',
      title: 'Incomplete',
      text: `No violation, but ${missing.join('; ')}.`,
    };
  return {
    tone: 'plain',
    title: 'No violation',
    text: `${countersText(job)}: no violation. This is not a proof: other seeds, faults and timings were not tried.${programText(job)}`,
  };
}

function programText({ request, progress, sometimes }: LabJobState): string {
  if (request.type !== 'fuzz' || !request.program) return '';
  const count = (wanted: string): number => progress.counts.find(({ name }) => name === wanted)?.value ?? 0;
  const percent = Math.floor((100 * count('answered')) / (count('operations') || 1));
  const unchecked = uncheckedInJob(
    request.program,
    Object.fromEntries(sometimes.map(({ name, seen }) => [name, seen])),
  );
  const noun = requestNoun(request.program);
  return [noun ? ` ${percent} % of the ${noun}s were answered.` : '', ...unchecked].join(' ');
}

function searchVerdict(job: LabJobState, { here, statesMax }: LabRequest & { readonly type: 'explore' }): LabVerdict {
  const states = statesText(job);
  const from = here ? ' from the run’s state' : '';
  const ending = { ...job, violated: null, distinct: job.progress.counts[0]?.value ?? 0 };
  const { state, missing } = searchConclusion(ending, {}, null);
  if (state === 'passed') {
    const text = `All ${states} within this scope${from} were searched: no violation. This says nothing about larger scopes.`;
    return { tone: 'ok', title: 'No violation', text };
  }
  if (job.complete) return { tone: 'warn', title: 'Nothing to judge', text: `${capital(missing[0]!)}.` };
  const text = `${states} were searched, the shortest runs first: no violation. The scope has more; the limit is ${countText(statesMax)}.`;
  return { tone: 'warn', title: 'The search is not complete', text };
}

function violationsText({ progress, request }: LabJobState): string {
  const runs = progress.counts.find(({ name }) => name === 'violations')?.value ?? 0;
  if (request.type === 'explore') return 'No shorter run reaches this violation.';
  return runs < 2 ? '' : `${countText(runs)} runs end in a violation; the first for each check is listed.`;
}

function checksText({ findings }: LabJobState): string {
  return findings.length === 0 ? '' : failedChecksText(findings.map(({ violation }) => violation.check));
}

function coverageText(job: LabJobState): string {
  const { request, complete } = job;
  if (request.type === 'test') return '';
  if (job.progress.counts.length === 0) return 'Nothing has been searched yet.';
  if (request.type === 'explore')
    return complete ? `All ${statesText(job)} within this scope were searched.` : `${statesText(job)} were searched.`;
  const runs = job.progress.counts[0]!.value;
  if (request.program && job.found > 0) return `Stopped at the first finding.${programText(job)}`;
  return runs >= request.runs
    ? `${countersText(job)}.`
    : `${countText(runs)} of ${counted(request.runs, 'run')} were completed.`;
}

/** The state count is a search's first counter. */
function statesText({ progress }: Pick<LabUpdate, 'progress'>): string {
  return counted(progress.counts[0]?.value ?? 0, 'state');
}

function countersText({ progress }: Pick<LabUpdate, 'progress'>): string {
  return progress.counts
    .slice(0, 2)
    .map(({ name, value }) => `${shortCount(value)} ${name}`)
    .join(', ');
}

/** Formats a count, abbreviated from a million up: `3,104`, `3.1 M`. */
export function shortCount(value: number): string {
  if (value < 1_000_000) return countText(Math.round(value));
  const [unit, name] = value < 1_000_000_000 ? [1_000_000, 'M'] : [1_000_000_000, 'G'];
  return `${Number((value / unit).toFixed(1))} ${name}`;
}

export function memoryText(bytes: number): string {
  return `${Number((bytes / 1_000_000).toFixed(1)).toLocaleString('en')} MB`;
}

const labels: Readonly<Record<string, string>> = {
  'runs in which everything asked for was done after healing': 'live once healed',
  bytes: 'memory',
};

export function counterLabel(name: string): string {
  return capital(labels[name] ?? name);
}

export function sizeText({ nodes, commands, packets }: RunSize): string {
  return [counted(nodes, 'node'), counted(commands, 'command'), counted(packets, 'packet')].join(', ');
}

export function counted(count: number, one: string, many = `${one}s`): string {
  return `${countText(count)} ${count === 1 ? one : many}`;
}
