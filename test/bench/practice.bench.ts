/** Measures `synod practice`: its wall time for a set of ten, and how well blind rules guess its answers. */
import { execFileSync } from 'node:child_process';
import { loadavg } from 'node:os';
import { finish } from '../../src/host/replay.ts';
import { practiceKits } from '../../src/protocols/practice.ts';
import { lessonFileOf } from '../../src/teaching/practice/lesson-file.ts';
import { drawSet } from '../../src/teaching/practice/set.ts';
import { POINTS_MAX } from '../support/blind-rules.ts';
import { practiceLeads, writtenQuestions } from '../support/practice.ts';
import { median, type BenchRow } from './row.ts';

const TIMED_SETS = 3;
const GUESSED_SETS = 40;

function secondsFor(protocol: string, seed: number): number {
  const begin = performance.now();
  execFileSync(process.execPath, ['out/cli/cli.cjs', 'practice', protocol, '--seed', String(seed)]);
  return (performance.now() - begin) / 1000;
}

function rowsOf(protocol: string): BenchRow[] {
  const seconds = median(Array.from({ length: TIMED_SETS }, (_, seed) => secondsFor(protocol, seed)));
  const timed = `${protocol}: a set of ten, median of ${TIMED_SETS} (load ${loadavg()[0]!.toFixed(1)})`;
  const sets = Array.from({ length: GUESSED_SETS }, (_, seed) => finish(drawSet({ protocol, seed, questions: 10 })));
  const leads = practiceLeads(sets.map((set) => writtenQuestions(lessonFileOf(set))));
  const best = leads.find(({ rule }) => rule.endsWith('(all)'))!;
  const guessed = `${protocol}: lead of the best blind rule over chance`;
  return [
    { bench: 'practice', metric: timed, value: seconds, unit: 's', aim: '<= 2' },
    { bench: 'practice', metric: guessed, value: best.points, unit: 'points', aim: `<= ${POINTS_MAX}` },
  ];
}

export default { name: 'practice', run: async () => Object.keys(practiceKits).flatMap(rowsOf) };
