import type { Finding, Job, JobResult } from '#features/search/job.ts';

export interface FinishedJob {
  readonly findings: readonly Finding[];
  readonly result: JobResult;
}

export function runJobInline(job: Job): FinishedJob {
  const findings: Finding[] = [];
  for (;;) {
    const { done: over, value } = job.next();
    if (over === true) return { findings, result: value };
    if (value.type === 'finding') findings.push(value.finding);
  }
}

export function count({ progress }: JobResult, name: string): number {
  return progress.counts.find((one) => one.name === name)!.value;
}
