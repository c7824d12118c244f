import { describe, expect, it } from 'vitest';
import { fuzzJob } from '#features/fuzz/fuzz-job.ts';
import { countIn } from '#features/fuzz/tally.ts';
import type { Finding, JobProgress, JobResult } from '#features/search/job.ts';
import type { FuzzRequest } from '#features/fuzz/job.ts';
import { planOf } from '#features/fuzz/plan.ts';
import { runJob, type JobPlan } from '#session/jobs/run-job.ts';
import { runJobInline } from '#test/support/jobs.ts';
import { jobWorker, testEntry } from '#test/support/threads/workers.ts';
import { SLOW } from '#test/support/tiers.ts';

const request: FuzzRequest = {
  type: 'fuzz',
  protocol: 'paxos',
  mutant: 'disk-lost-at-restart',
  runs: 60,
  seed: 1,
  shrink: true,
};

interface ThreadedJobOutcome {
  readonly findings: readonly Finding[];
  readonly progress: readonly JobProgress[];
  readonly result: JobResult;
}

async function onThreads(given: FuzzRequest, threads: number): Promise<ThreadedJobOutcome> {
  const findings: Finding[] = [];
  const progress: JobProgress[] = [];
  const result = await runJob(planOf(given), {
    worker: jobWorker,
    threads,
    onNews: (news) => void (news.type === 'finding' ? findings.push(news.finding) : progress.push(news.progress)),
  });
  return { findings, progress, result };
}

describe('the fuzzer', SLOW, () => {
  it('the findings are the same on one thread, on three and inline', async () => {
    const [one, three] = [await onThreads(request, 1), await onThreads(request, 3)];
    const here = runJobInline(fuzzJob(request));
    expect(here.findings.length).toBeGreaterThan(1);
    expect(one.findings).toEqual(here.findings);
    expect(three.findings).toEqual(here.findings);
    expect(one.result).toEqual(here.result);
    expect(three.result).toEqual(here.result);
  });

  it.each([
    ['within a piece', 'violations', 1],
    ['after a piece', 'runs', 50],
  ])('a job cancelled %s keeps its findings, and calls nothing unseen', async (_, counter, least) => {
    const [controller, findings] = [new AbortController(), [] as Finding[]];
    const given = { ...request, runs: 5000 };
    const { sometimes, complete } = await runJob(planOf(given), {
      worker: jobWorker,
      threads: 1,
      signal: controller.signal,
      onNews(news) {
        if (news.type !== 'progress') findings.push(news.finding);
        else if (countIn(news.progress, counter) >= least) controller.abort();
      },
    });
    const { findings: unshrunk } = runJobInline(fuzzJob({ ...given, runs: findings.at(-1)!.seed!, shrink: false }));
    expect(findings).toEqual(unshrunk);
    expect([complete, sometimes.filter(({ seen }) => !seen)]).toEqual([false, []]);
  });

  it('progress rises steadily to 100 %', async () => {
    const { progress, result } = await onThreads({ ...request, mutant: null }, 2);
    const shares = progress.map(({ done: share }) => share!);
    expect(shares).toEqual([...shares].sort((a, b) => a - b));
    expect(progress.at(-1)).toEqual(result.progress);
    expect(shares.at(-1)).toBe(1);
  });
});

function planFor(
  pieces: readonly string[],
): JobPlan<string, { readonly type: string; readonly text: string }, string> & { readonly over: string[] } {
  const rest = [...pieces];
  const over: string[] = [];
  return {
    over,
    next: () => rest.shift() ?? null,
    take: (_piece, news) => [news],
    end(piece) {
      over.push(piece);
      return [];
    },
    result: () => over.join(' '),
  };
}

describe('any job', () => {
  const worker = testEntry('puppet-job');

  it('a job runs every piece once', async () => {
    const pieces = Array.from({ length: 20 }, (_, i) => `piece ${i}`);
    const plan = planFor(pieces);
    await runJob(plan, { worker, threads: 3, onNews: () => {} });
    expect([...plan.over].sort()).toEqual([...pieces].sort());
  });

  it('a piece that the plan holds back starts at the news that releases it', async () => {
    const controller = new AbortController();
    const [released, held] = [['forever'], ['short']];
    const onNews = ({ text }: { readonly text: string }): void => {
      if (text === 'short') controller.abort();
      released.push(...held.splice(0));
    };
    const plan = { ...planFor([]), next: () => released.shift() ?? null };
    await runJob(plan, { worker, threads: 2, onNews, signal: controller.signal });
    expect(released).toEqual([]);
  });

  it('cancelling ends a job even if a thread is in an endless loop', async () => {
    const controller = new AbortController();
    const onNews = ({ text }: { readonly text: string }): void => {
      if (text === 'forever') controller.abort();
    };
    expect(
      await runJob(planFor(['short', 'forever', 'forever']), { worker, threads: 1, onNews, signal: controller.signal }),
    ).toBe('short');
  });

  it('a job cancelled before it starts runs nothing', async () => {
    expect(
      await runJob(planFor(['short']), { worker, threads: 1, onNews: () => {}, signal: AbortSignal.abort() }),
    ).toBe('');
  });

  it.each([
    ['throws', 'a thread of the job failed: Error: a piece that fails'],
    ['dies', 'a thread of the job ended by itself, with code 3'],
  ])('a job fails when a piece %s', async (piece, message) => {
    await expect(
      runJob(planFor(['short', piece, 'forever']), { worker, threads: 2, onNews: () => {} }),
    ).rejects.toThrow(message);
  });
});
