/**
 * Measures how long the built command takes to find each planted bug, start-up included and shrinking left out.
 * SYNOD_COMMAND=test measures `synod test` instead, with its shrinking; SYNOD_BUGS picks bugs by a regular expression.
 */
import { spawnSync } from 'node:child_process';
import { cp, rm, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { makeWorkFolder } from '#util/system/work-folder.ts';
import { EXIT_OK, EXIT_VIOLATION } from '#session/launch/exit-codes.ts';
import { edited, EXAMPLES, paxosBugs, raftBugs } from '../support/programs/program-bugs.ts';
import { median, type BenchRow } from './row.ts';

const BENCH = 'planted-bugs';
const SUBJECTS = [
  { protocol: 'Raft', runtime: 'node', file: 'javascript/raft.mjs', bugs: raftBugs },
  { protocol: 'Paxos', runtime: 'python3', file: 'python/paxos.py', bugs: paxosBugs },
];

interface Hunt extends BenchRow {
  /** The run in which `synod fuzz` found the bug. */
  readonly runs?: number;
}

function measure(name: string, program: string, cwd: string): Hunt {
  const isTest = process.env.SYNOD_COMMAND === 'test';
  const command = isTest ? ['test'] : ['fuzz', '--no-shrink', '--threads', '2'];
  const args = [resolve('out/cli/cli.cjs'), ...command, '--program', program, '--json'];
  const start = performance.now();
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd, encoding: 'utf8' });
  const value = (performance.now() - start) / 1000;
  if (status === EXIT_OK) return { bench: BENCH, metric: `${name}: NOT FOUND`, value, unit: 's' };
  if (status !== EXIT_VIOLATION && !isTest) throw new Error(`${name}: exit code ${status}\n${stderr}`);
  const { violation, runs } = JSON.parse(stdout.trim().split('\n').at(-1)!);
  const how = isTest ? `exit code ${status}` : `${violation.check} in run ${runs}`;
  return { bench: BENCH, metric: `${name}: ${how}`, value, unit: 's', aim: '<= 60', ...(!isTest && { runs }) };
}

/** Runs, unlike seconds, do not depend on the machine. */
function summaryOf(hunts: readonly Hunt[]): BenchRow[] {
  const runs = hunts.flatMap((hunt) => hunt.runs ?? []);
  if (runs.length === 0) return [];
  const [value, first, most] = [median(runs), runs.filter((count) => count === 1).length, Math.max(...runs)];
  const text = `It finds ${runs.length} of ${hunts.length}: ${first} in run 1, half by run ${value}, and the last in run ${most}.`;
  return [{ bench: BENCH, metric: 'runs needed, median', value, unit: 'runs', text }];
}

async function run(): Promise<BenchRow[]> {
  const folder = await makeWorkFolder();
  const wanted = new RegExp(process.env.SYNOD_BUGS ?? '');
  const rows: Hunt[] = [];
  try {
    await cp(EXAMPLES, folder, { recursive: true });
    for (const { protocol, runtime, file, bugs } of SUBJECTS) {
      for (const [name, edits] of Object.entries(bugs).filter(([one]) => wanted.test(one))) {
        await writeFile(join(folder, file), edited(file, edits));
        rows.push(measure(`${protocol}, ${name}`, `${runtime} ${file}`, folder));
      }
    }
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
  return [...rows.sort((a, b) => a.value - b.value), ...summaryOf(rows)];
}

export default { name: BENCH, run };
