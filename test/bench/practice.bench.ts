/** Measures `synod practice`: the CPU time for a set of ten, how well wrong rules score, and the diagnosis. */
import { finish } from '#cluster/inline/replay.ts';
import { misconceptionsOf, practiceKits } from '#protocols/practice.ts';
import { lessonFileOf } from '#features/teaching/practice/lesson-file.ts';
import { preparePractice } from '#features/teaching/practice/prepare.ts';
import { sampleSet } from '#features/teaching/practice/set.ts';
import { POINTS_MAX } from '../support/teaching/blind-rules.ts';
import { practiceLeads, writtenQuestions } from '../support/teaching/practice.ts';
import { beliefScores, diagnosedShare } from '../support/teaching/students.ts';
import { median, type BenchRow } from './row.ts';

const TIMED_SETS = 3;
const GUESSED_SETS = 12;

function secondsFor(protocol: string, seed: number): number {
  const begin = process.cpuUsage();
  finish(preparePractice({ protocol, seed, questions: 10 }));
  const { user, system } = process.cpuUsage(begin);
  return (user + system) / 1e6;
}

function rowsOf(protocol: string): BenchRow[] {
  const seconds = median(Array.from({ length: TIMED_SETS }, (_, seed) => secondsFor(protocol, seed)));
  const timed = `a set of ten, median of ${TIMED_SETS}`;
  const sets = Array.from({ length: GUESSED_SETS }, (_, at) =>
    writtenQuestions(lessonFileOf(finish(sampleSet({ protocol, seed: 101 + at, questions: 20 })))),
  );
  const leads = practiceLeads(sets);
  const followed = beliefScores(sets.flat()).flatMap(({ kind, follows }) => (kind === 'arise' ? [] : follows));
  const named = misconceptionsOf(protocol).map((name) => diagnosedShare(protocol, sets, name));
  const percent = (metric: string, value: number, aim: string): BenchRow => ({
    bench: 'practice',
    metric,
    value,
    unit: '%',
    aim,
  });
  const best = leads.find(({ rule }) => rule.endsWith('(all)'))!;
  const guessed = 'lead of the best blind rule over chance';
  return [
    { bench: 'practice', metric: timed, value: seconds, unit: 's', aim: '<= 2' },
    { bench: 'practice', metric: guessed, value: best.points, unit: 'points', aim: `<= ${POINTS_MAX}` },
    percent('best score of a misconception, with three or four options', Math.max(...followed), '<= 50'),
    percent('misconceptions named after 20 questions', named.reduce((a, b) => a + b) / named.length, '>= 90'),
    percent('none named for a student who only slips', diagnosedShare(protocol, sets, null), '>= 90'),
  ];
}

/** Returns each figure of the protocol that does worst by its aim. */
async function run(): Promise<BenchRow[]> {
  const badness = ({ aim, value }: BenchRow): number => (aim!.startsWith('<') ? value : -value);
  return Object.keys(practiceKits)
    .map(rowsOf)
    .reduce((worst, rows) => worst.map((row, i) => (badness(rows[i]!) > badness(row) ? rows[i]! : row)));
}

export default { name: 'practice', run };
