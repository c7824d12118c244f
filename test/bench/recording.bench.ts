/** Saves and opens ten minutes of a wall-clock program that prints 500 lines a second. The program runs in this thread. */
import { mkdtemp, rm, stat } from 'node:fs/promises';
import { loadavg, tmpdir } from 'node:os';
import { join } from 'node:path';
import { programHeader } from '#engine/cluster/program.ts';
import { parseRunFile, type RunFile } from '#engine/cluster/run-file/run-file.ts';
import { InlineCluster } from '#simulator/inline.ts';
import { replay } from '#simulator/replay.ts';
import { readRunText, saveRunFile } from '#host/run-file.ts';
import { createRandom, nextInteger } from '#util/random.ts';
import { memoryPrograms, proxyTo } from '../support/memory-programs.ts';
import type { BenchRow } from './row.ts';

const LINES = 600 * 500;
const EVERY_US = 2000;

/** Besides serving clients, the servers take turns printing and logging a line the size of a Raft append. */
function record(): RunFile {
  const random = createRandom(1);
  const draw = (max: number): number => nextInteger(random, 1, max);
  const entry = () => ({ term: draw(9), op: { type: 'write', key: draw(9), value: draw(9999), msg_id: draw(9999) } });
  const printers: ((id: number) => void)[] = [];
  const programs = memoryPrograms('wall-clock', (io, init) => {
    printers.push((id) => {
      const entries = Array.from({ length: draw(7) }, entry);
      io.send(`n${draw(3)}`, { type: 'append_entries', msg_id: id, prev_log_index: id >> 2, entries });
      io.log(`replicating ${entries.length} entries from ${id >> 2}`);
    });
    const serve = proxyTo('lin-kv')(io, init);
    return (message) => void (message.body.type === 'append_entries' || serve(message));
  });
  const cluster = new InlineCluster(programHeader({ command: 'bench', mode: 'wall-clock', nodes: 3, seed: 1 }), {
    programs,
  });
  for (let line = 1; line <= LINES; line++) {
    printers[line % 3]?.(line);
    cluster.pump();
    cluster.runUntil(line * EVERY_US);
    for (const { lines } of programs.started) lines.length = 0;
  }
  const end = { at: cluster.now, seq: cluster.scheduler.log.seq };
  return { title: '', app: '', run: cluster.run(), end, digest: cluster.digest, marks: [], expect: null };
}

async function run(): Promise<BenchRow[]> {
  const rows: BenchRow[] = [];
  const note = (metric: string, value: number, unit: string) => rows.push({ bench: 'recording', metric, value, unit });
  async function timed<T>(metric: string, work: () => T | Promise<T>): Promise<T> {
    const begin = process.cpuUsage();
    const result = await work();
    const { user, system } = process.cpuUsage(begin);
    note(`${metric}, processor time (load ${loadavg()[0]!.toFixed(1)})`, (user + system) / 1e6, 's');
    return result;
  }
  const file = record();
  const lines = file.run.journal.flatMap(({ command }) => (command.type === 'output' && command.stdout) || []);
  note(`standard output, ${lines.length} lines`, lines.reduce((sum, { length }) => sum + length, 0) / 1e6, 'MB');
  const folder = await mkdtemp(join(tmpdir(), 'synod-bench-'));
  const path = join(folder, 'long.synod');
  try {
    await timed('save', () => saveRunFile(path, file));
    note('run file', (await stat(path)).size / 1e6, 'MB');
    const opened = await timed('read', async () => parseRunFile(await readRunText(path), path));
    const { digest } = await timed('replay', () => replay(opened.run, opened.end.at));
    if (digest !== file.digest) throw new Error('the recording does not replay');
    return rows;
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

export default { name: 'recording', run };
