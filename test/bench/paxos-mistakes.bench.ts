/** Counts the runs that the default `synod test` needs for each classic mistake of Paxos, and tests the correct variants. */
import { correctSubjects, faultySubjects, testsOf } from '../support/programs/paxos-subjects.ts';
import type { BenchRow } from './row.ts';

const bench = 'paxos-mistakes';
const SEEDS = 5;
const RUNS_MAX = 200;
const CORRECT_RUNS = 50;

async function run(wanted = /./): Promise<BenchRow[]> {
  const rows: BenchRow[] = [];
  for (const subject of faultySubjects.filter(({ name }) => wanted.test(`mistake ${name}`))) {
    const tests = await testsOf(subject, SEEDS, RUNS_MAX);
    const checks = new Set(tests.map(({ finding }) => finding?.violation.check ?? 'NOT FOUND'));
    const runs = tests.map((test) => test.runs);
    const metric = `mistake ${subject.name}: ${[...checks].join(', ')} in run ${runs.join(', ')}`;
    rows.push({ bench, metric, value: Math.max(...runs), unit: 'runs', aim: '<= 20' });
  }
  for (const subject of correctSubjects.filter(({ name }) => wanted.test(`correct ${name}`))) {
    const { runs, report } = (await testsOf(subject, 1, CORRECT_RUNS))[0]!;
    const value = report.verdict === 'passed' ? runs : 0;
    const metric = `correct ${subject.name}: ${report.verdict}`;
    rows.push({ bench, metric, value, unit: 'runs', aim: `>= ${CORRECT_RUNS}` });
  }
  return rows;
}

export default { name: bench, run };
