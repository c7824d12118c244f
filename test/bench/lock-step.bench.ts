/** Measures steps per second of the example nodes against echo programs in the same language. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { rm } from 'node:fs/promises';
import { resolve } from 'node:path';
import { programHeader } from '#cluster/setup/program.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { startPrograms } from '#features/programs/processes/processes.ts';
import { makeWorkFolder } from '#util/system/work-folder.ts';
import type { Programs } from '#protocols/kit/programs.ts';
import { median, type BenchRow } from './row.ts';

const NODES = [1, 2, 3];
const RUN_US = 10_000_000;
const WARM_UP_TURNS = 3;
const TURNS = 7;

const SUBJECTS = [
  {
    name: 'Raft in JavaScript',
    command: 'node javascript/raft.mjs',
    echo: `node -e 'require("readline").createInterface(process.stdin).on("line", (l) => process.stdout.write("[" + l + "]\\n"))'`,
  },
  {
    name: 'Paxos in Python',
    command: 'python3 -B python/paxos.py',
    echo: `python3 -c 'import sys\nfor l in sys.stdin: sys.stdout.write("[" + l[:-1] + "]\\n"); sys.stdout.flush()'`,
  },
];

type Inputs = (readonly [node: number, line: string])[];

function runCluster(real: Programs, command: string): Inputs {
  const inputs: Inputs = [];
  const programs: Programs = {
    start(node, how) {
      const process = real.start(node, how);
      const write = (line: string) => {
        inputs.push([node, line]);
        process.write(line);
      };
      return { ...process, write };
    },
  };
  const cluster = new InlineCluster(programHeader({ command, mode: 'lock-step', nodes: NODES.length, seed: 1 }), {
    programs,
  });
  cluster.runUntil(RUN_US);
  cluster.close();
  return inputs;
}

function feed(programs: Programs, inputs: Inputs): void {
  const processes = NODES.map((node) => programs.start(node, { erase: true }));
  for (const [node, line] of inputs) {
    processes[node - 1]!.write(line);
    const { error } = processes[node - 1]!.answer();
    if (error !== null) throw new Error(error);
  }
  for (const process of processes) process.kill(true);
}

async function measure({ name, command, echo }: (typeof SUBJECTS)[number], folder: string): Promise<BenchRow[]> {
  const options = { cwd: 'src/features/programs/examples', folder, worker: resolve('out/main/program-worker.cjs') };
  const nodes = startPrograms({ ...options, command });
  const echoes = startPrograms({ ...options, command: echo });
  const children = NODES.map(() => spawn(echo, { shell: true }));
  const inputs = runCluster(nodes, command);
  const ways = [
    () => runCluster(nodes, command),
    () => feed(echoes, inputs),
    () => feed(nodes, inputs),
    async () => {
      for (const [node, line] of inputs) {
        children[node - 1]!.stdin.write(`${line}\n`);
        await once(children[node - 1]!.stdout, 'data');
      }
    },
  ];
  const rates = ways.map((): number[] => []);
  for (let turn = -WARM_UP_TURNS; turn < TURNS; turn++) {
    for (const [index, way] of ways.entries()) {
      const start = performance.now();
      await way();
      if (turn >= 0) rates[index]!.push((inputs.length * 1000) / (performance.now() - start));
    }
  }
  for (const child of children) child.stdin.end();
  await Promise.all([nodes.close(), echoes.close()]);
  const [value, echoed, alone, direct] = rates.map(median) as [number, number, number, number];
  const beside = (what: string, reference: number): BenchRow => {
    const metric = `${name}, beside ${what}`;
    const referenceName = what[0]!.toUpperCase() + what.slice(1);
    return { bench: 'lock-step', metric, value, unit: 'steps/s', reference, referenceName, ratio: value / reference };
  };
  return [
    { ...beside('an echo over the same pipes', echoed), aim: '>= 0.5' },
    beside('the node without the engine', alone),
    beside('an echo without the supervising thread', direct),
  ];
}

async function run(): Promise<BenchRow[]> {
  const folder = await makeWorkFolder();
  const rows = [];
  try {
    for (const subject of SUBJECTS) rows.push(...(await measure(subject, folder)));
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
  return rows;
}

export default { name: 'lock-step', run };
