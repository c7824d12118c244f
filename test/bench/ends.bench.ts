/**
 * Ends sessions of the real service in random ways and counts the acknowledged commands and branches that recovery
 * loses.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { outDir } from '#build/setup/paths.mjs';
import { ClusterService } from '#electron/main/run/cluster-service.ts';
import { realEngine } from '#electron/main/run/engine.ts';
import { libraryRun, defaultRunStart } from '#electron/main/run/runs.ts';
import { recentRuns, recover } from '#host/recent-runs.ts';
import { createRandom, nextInteger, nextItem, type Random } from '#util/random.ts';
import type { BenchRow } from './row.ts';

const SESSIONS = 200;
const AT_ONCE = 4;
const WORK_MS = 600;
/** The argument that makes this bundle run as a session. */
const AS_SESSION = 'session';

const endings = ['close', 'new run', 'library', 'SIGTERM', 'SIGHUP', 'SIGINT', 'SIGKILL', 'crash', 'router'] as const;
type SessionEnding = (typeof endings)[number];

type BranchCounts = readonly (readonly [id: number, name: string, commands: number])[];

if (process.argv[2] === AS_SESSION)
  void runSession(process.argv[3]!, Number(process.argv[4]), process.argv[5] as SessionEnding);

/** Runs in the child process. Prints the branches after each action, then ends in the given way. */
async function runSession(folder: string, seed: number, way: SessionEnding): Promise<void> {
  const random = createRandom(seed);
  const report = (error: unknown): void => void process.stderr.write(`${String(error)}\n`);
  const engine = realEngine(join(outDir, 'main'), {
    journals: join(folder, 'sessions'),
    version: '0.0.0',
    settled: Promise.resolve(),
    report,
  });
  let router: { terminate(): Promise<number> } | null = null;
  const service = new ClusterService({
    engine: {
      ...engine,
      startCluster: async (start) => {
        const cluster = await engine.startCluster(start);
        router = (cluster as unknown as { readonly router: typeof router }).router;
        return cluster;
      },
    },
    directory: join(folder, 'runs'),
    launch: 'bench',
    send: () => {},
    onDocument: () => {},
  });
  const close = async (): Promise<void> => {
    await service.close();
    process.exit(0);
  };
  for (const signal of ['SIGTERM', 'SIGHUP', 'SIGINT'] as const) process.on(signal, () => void close());
  await service.begin(defaultRunStart({ nodes: 3, seed }));
  const end = performance.now() + nextInteger(random, 0, WORK_MS);
  do {
    await doRandomEdit(service, random);
    const { tree } = await service.snapshot();
    const told: BranchCounts = tree.branches.map(({ id, name, run }) => [id, name, run.journal.length]);
    process.stdout.write(`${JSON.stringify(told)}\n`);
  } while (performance.now() < end);
  if (way === 'close') await close();
  if (way === 'new run') await service.begin(defaultRunStart({ nodes: 3, seed: seed + 1 }));
  if (way === 'library') await service.begin(libraryRun('majority'));
  if (way === 'crash') process.abort();
  if (way === 'router') {
    await router!.terminate();
    await sleep(200);
  }
  if (way.startsWith('SIG')) process.kill(process.pid, way as NodeJS.Signals);
  else process.kill(process.pid, 'SIGKILL');
}

async function doRandomEdit(service: ClusterService, random: Random): Promise<void> {
  const { run } = await service.attach();
  const { end, tree } = await service.snapshot();
  const kind = nextInteger(random, 0, 9);
  if (kind === 0 && end.seq > 0) await service.fork({ run, seq: nextInteger(random, 1, end.seq) }).catch(() => {});
  else if (kind === 1) await service.rename(tree.front, `Name ${nextInteger(random, 1, 999)}`);
  else
    await service.command({
      type: 'propose',
      node: nextInteger(random, 1, 3),
      value: `v${nextInteger(random, 1, 999)}`,
    });
}

interface SessionLoss {
  readonly way: SessionEnding;
  readonly commands: number;
  readonly missing: number;
  readonly branches: number;
}

async function endOne(folder: string, seed: number, way: SessionEnding): Promise<SessionLoss> {
  const child = spawn(process.execPath, [__filename, AS_SESSION, folder, String(seed), way], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  let last: BranchCounts = [];
  const lines = createInterface({ input: child.stdout });
  lines.on('line', (line) => {
    if (line.endsWith(']]')) last = JSON.parse(line) as BranchCounts;
  });
  await Promise.all([once(child, 'exit'), once(lines, 'close')]);
  const sessions = join(folder, 'sessions');
  const found = await recentRuns(sessions);
  const kept = await Promise.all(found.map(async ({ id }) => (await recover(sessions, id)).branches));
  const branches = kept.find((tree) => tree[0]!.run.header.seed === seed) ?? [];
  let [missing, gone] = [0, 0];
  for (const [id, name, commands] of last) {
    const branch = branches.find((one) => one.id === id && one.name === name);
    if (branch === undefined) gone++;
    missing += Math.max(0, commands - (branch?.run.journal.length ?? 0));
  }
  return { way, commands: last.reduce((sum, [, , commands]) => sum + commands, 0), missing, branches: gone };
}

async function run(): Promise<BenchRow[]> {
  const scratch = mkdtempSync(join(tmpdir(), 'synod-ends-'));
  const random = createRandom(0xe4d5);
  const plans = Array.from({ length: SESSIONS }, (_, seed) => ({ seed, way: nextItem(random, endings) }));
  const losses: SessionLoss[] = [];
  const worker = async (): Promise<void> => {
    for (let plan = plans.pop(); plan !== undefined; plan = plans.pop()) {
      const loss = await endOne(join(scratch, String(plan.seed)), plan.seed, plan.way);
      losses.push(loss);
      if (loss.missing + loss.branches > 0) process.stderr.write(`seed ${plan.seed}: ${JSON.stringify(loss)}\n`);
    }
  };
  await Promise.all(Array.from({ length: AT_ONCE }, worker));
  rmSync(scratch, { recursive: true, force: true });
  const sum = (pick: (loss: SessionLoss) => number): number => losses.reduce((all, loss) => all + pick(loss), 0);
  const bench = 'ends';
  return [
    {
      bench,
      metric: `sessions of ${SESSIONS} that lost something`,
      value: sum(({ missing, branches }) => (missing + branches > 0 ? 1 : 0)),
      unit: 'sessions',
      aim: '<= 0',
    },
    { bench, metric: 'commands lost', value: sum(({ missing }) => missing), unit: 'commands', aim: '<= 0' },
    { bench, metric: 'branches lost', value: sum(({ branches }) => branches), unit: 'branches', aim: '<= 0' },
    { bench, metric: 'commands that were at stake', value: sum(({ commands }) => commands), unit: 'commands' },
  ];
}

export default { name: 'ends', run };
