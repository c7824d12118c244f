/**
 * Measures the CPU time of a run beside that of its first tenth. A row is named `PROTOCOL WORKLOAD CLUSTER, USE`, as in
 * `--rows "raft trace (tcp|large), (played|handout)"`. growth/workloads.ts has the workloads. A cluster is `plain` (five
 * nodes), `tcp` or `large` (15). A run is `played` inline, `opened` by the replayer, shown in the real `window`, or exported.
 */
import { play, usesOfSaved } from './growth/uses.ts';
import { cpuMsInWindow } from './growth/window.ts';
import { workloads, type Workload } from './growth/workloads.ts';
import { worstRow, type BenchRow } from './row.ts';

/** The other rows, which `--rows` selects, have another protocol, TCP, 15 nodes or another format. */
const USUAL = new RegExp(
  [
    '(quiet|duel|partition|trace) plain, (played|opened|svg)',
    'acts plain, (played|opened|results-csv)',
    '^paxos trace (tcp|large), played',
    '^paxos (cuts plain|lecture plain|backlog tcp), played',
    '^raft (cuts|backlog) plain, played',
    '^paxos prepares plain, handout',
    '^(paxos|raft) trace plain, window',
  ].join('|'),
);
/** The length of a trace with one step, which measures the start of the window. */
const ONE_STEP = 0.01;
const LONG = 10;
/** The first length only warms up the compiler. Short runs surround the long one, because the compiler never rests. */
const LENGTHS = [2, 1, LONG, 1];
/** How much faster than its events a run's cost may grow. */
const SLACK = 1.2;

async function cpuMsOf(work: () => unknown): Promise<number> {
  const begin = process.cpuUsage();
  await work();
  const { user, system } = process.cpuUsage(begin);
  return (user + system) / 1000;
}

/** @param growth how many times the events of the short run the long one has */
function rowOf(name: string, value: number, reference: number, growth = LONG): BenchRow {
  const metric = growth > LONG ? `${name} (${growth} times the events)` : name;
  const aim = `<= ${Math.round(SLACK * Math.max(LONG, growth))}`;
  return {
    bench: 'growth',
    metric,
    value,
    unit: 'ms',
    reference,
    referenceName: 'A tenth of the length',
    isBaseline: true,
    ratio: value / reference,
    aim,
  };
}

async function windowRowsOf({ name, scenario }: Workload, wanted: RegExp): Promise<BenchRow[]> {
  const metric = `${name}, window`;
  if (!name.includes(' trace ') || !wanted.test(metric)) return [];
  const start = await cpuMsInWindow(scenario(ONE_STEP));
  const [short, long] = [await cpuMsInWindow(scenario(1)), await cpuMsInWindow(scenario(LONG))];
  return [rowOf(metric, long - start, short - start)];
}

async function rowsOf({ name, scenario }: Workload, wanted: RegExp): Promise<BenchRow[]> {
  const uses = ['played', ...Object.keys(usesOfSaved)].filter((use) => wanted.test(`${name}, ${use}`));
  if (uses.length === 0) return [];
  const runs: Awaited<ReturnType<typeof play>>[] = [];
  const playing: number[] = [];
  for (const length of LENGTHS) playing.push(await cpuMsOf(async () => runs.push(await play(scenario(length)))));
  const growth = Math.round(runs[2]!.events / runs[1]!.events);
  const rows: BenchRow[] = [];
  for (const use of uses) {
    const times = use === 'played' ? playing : [];
    if (use !== 'played') for (const { saved } of runs) times.push(await cpuMsOf(() => usesOfSaved[use]!(saved)));
    rows.push(rowOf(`${name}, ${use}`, times[2]!, (times[1]! + times[3]!) / 2, growth));
  }
  return rows;
}

async function run(wanted = USUAL): Promise<BenchRow[]> {
  const rows: BenchRow[] = [];
  for (const workload of workloads)
    rows.push(...(await rowsOf(workload, wanted)), ...(await windowRowsOf(workload, wanted)));
  return rows.length === 0 ? [] : [...rows, worstRow(rows)];
}

export default { name: 'growth', run };
