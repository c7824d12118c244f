/** Measures `synod practice`: its wall time for a set of ten, and how well blind rules guess its answers. */
import { execFileSync } from 'node:child_process';
import { loadavg } from 'node:os';
import { practiceKits } from '../../src/protocols/practice.ts';
import { POINTS_MAX } from '../support/blind-rules.ts';
import { practiceLeads, writtenQuestions } from '../support/practice.ts';
import { median, type BenchRow } from './row.ts';

const SEEDS = 40;

function rowsOf(protocol: string): BenchRow[] {
  const sets = Array.from({ length: SEEDS }, (_, seed) => {
    const begin = performance.now();
    const args = ['out/cli/cli.cjs', 'practice', protocol, '--seed', String(seed)];
    const text = execFileSync(process.execPath, args, { encoding: 'utf8' });
    return { seconds: (performance.now() - begin) / 1000, questions: writtenQuestions(text) };
  });
  const timed = `${protocol}: a set of ten, median of ${SEEDS} (load ${loadavg()[0]!.toFixed(1)})`;
  const best = practiceLeads(sets.map(({ questions }) => questions)).find(({ rule }) => rule.endsWith('(all)'))!;
  const guessed = `${protocol}: lead of the best blind rule over chance`;
  return [
    { bench: 'practice', metric: timed, value: median(sets.map(({ seconds }) => seconds)), unit: 's', aim: '<= 2' },
    { bench: 'practice', metric: guessed, value: best.points, unit: 'points', aim: `<= ${POINTS_MAX}` },
  ];
}

export default { name: 'practice', run: async () => Object.keys(practiceKits).flatMap(rowsOf) };
