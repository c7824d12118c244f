/**
 * What a question about the future costs at the end of a run, and of one 25 times as long. The replayer and the job
 * run on their threads, as in the window, so the cost includes the start of the job's thread and every copy.
 */
import { InlineCluster } from '#cluster/inline/inline.ts';
import { ReplayerClient } from '#cluster/replayer/replayer-client.ts';
import { spawnReplayer } from '#cluster/threads/spawn.ts';
import { OUTLOOK_STATES_MAX } from '#features/search/futures/can-change.ts';
import type { SearchRequest } from '#features/search/job.ts';
import { SinglePiecePlan } from '#features/search/whole-plan.ts';
import { protocols } from '#protocols/kits.ts';
import { defaultRun } from '#scenario/default-run.ts';
import { runJob } from '#session/jobs/run-job.ts';
import { jobWorker, replayerWorker } from '#test/support/threads/workers.ts';
import { median } from '../row.ts';

/** Simulated seconds. */
const [SHORT, LONG] = [144, 3600];
const REPEATS = 3;

/** `slot` picks from the latest decided slot. *Why?* searches for the decision point of the slot that the user picks. */
const QUESTIONS = [
  { question: 'decision mark', type: 'decision', slot: (latest: number) => latest },
  { question: 'Why?', type: 'decision', slot: (latest: number) => Math.ceil(latest / 2) },
  { question: 'Can it still change?', type: 'outlook', slot: (latest: number) => latest + 1 },
] as const;

export interface QuestionCost {
  readonly protocol: string;
  readonly question: string;
  /** CPU time of all threads, ms. */
  readonly shortMs: number;
  readonly longMs: number;
  readonly ratio: number;
}

/** Needs the built workers. @param among the protocols to measure */
export async function questionCosts(among = protocols): Promise<QuestionCost[]> {
  const rows: QuestionCost[] = [];
  for (const { name, title } of among) {
    const runs = [await opened(name, SHORT), await opened(name, LONG)] as const;
    try {
      for (const one of QUESTIONS) {
        // In turns, so that a change in the machine's load affects both alike.
        const costs: [number[], number[]] = [[], []];
        for (let i = 0; i < 2 * REPEATS; i++) costs[i % 2]!.push(await cpuMs(() => runs[i % 2]!.ask(one)));
        const [shortMs, longMs] = [median(costs[0]), median(costs[1])];
        rows.push({ protocol: title, question: one.question, shortMs, longMs, ratio: longMs / shortMs });
      }
    } finally {
      for (const { replayer } of runs) await replayer.close();
    }
  }
  return rows;
}

async function opened(protocol: string, seconds: number) {
  const cluster = new InlineCluster(defaultRun({ protocol, nodes: 5 }, 1).header);
  cluster.runUntil(seconds * 1_000_000);
  const [run, end] = [cluster.run(), { at: cluster.now, seq: cluster.scheduler.log.seq }];
  const replayer = ReplayerClient.start({ spawn: () => spawnReplayer(replayerWorker) });
  await replayer.load(run, end, { run: 1 });
  const latest = Math.max(...(await replayer.checkpointAt(end.seq)).world.chosen.keys());
  async function ask({ type, slot: slotOf }: (typeof QUESTIONS)[number]): Promise<void> {
    const slot = slotOf(latest);
    const checkpoints = await replayer.checkpointsFor(run, end, { type, slot });
    const from = { ...run, end, settled: true, checkpoints };
    const request: SearchRequest = { type, protocol, from, slot, statesMax: OUTLOOK_STATES_MAX };
    const { complete } = await runJob(new SinglePiecePlan(request), { worker: jobWorker, threads: 1, onNews() {} });
    if (!complete) throw new Error(`the ${type} of slot ${slot} in ${protocol} has no answer`);
  }
  return { replayer, ask };
}

async function cpuMs(work: () => Promise<void>): Promise<number> {
  const before = process.cpuUsage();
  await work();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1000;
}
