/** The verdict of a test does not depend on the speed of the machine or of its threads. The rounds' results are given. */
import { describe, expect, it } from 'vitest';
import { readArguments } from '#entry/cli/arguments.ts';
import { usualFaults } from '#features/fuzz/program/target.ts';
import type { MeasuredTiming } from '#features/fuzz/program/timing.ts';
import { TestPlan } from '#features/fuzz/test/plan.ts';
import type { RoundResult, TestRequest, TestRound } from '#features/fuzz/test/test.ts';
import type { Finding } from '#features/search/job.ts';
import { labelChecks } from '#protocols/program/labels/unchecked.ts';

const REQUEST: TestRequest = {
  ...{ type: 'test', protocol: 'program', mutant: null, mode: 'lock-step', seed: 1, seconds: 60 },
  program: { command: './node', firstName: 1, faults: usualFaults, instances: 1 },
};
const timing = { traffic: {} } as MeasuredTiming;
const resultOf = ({ stage }: TestRound): RoundResult =>
  stage === 'classic traces'
    ? { state: 'passed', traces: [{ name: 'own-value', state: 'passed' }] }
    : { state: 'passed', timing, commands: ['cut', 'packet', 'crash'], checked: labelChecks.map(({ name }) => name) };

/** Of the rounds that run at once, the latest ends first. */
function played(
  changes: Partial<TestRequest>,
  roundMs: number,
  threads = 1,
  failing: Record<number, string> = {},
  floods: readonly number[] = [],
) {
  let now = 0;
  const plan = new TestPlan({ ...REQUEST, ...changes }, () => now);
  const [all, running]: [TestRound[], TestRound[]] = [[], []];
  while (!plan.isOver()) {
    for (let round; running.length < threads && (round = plan.next());) running.push(all[all.push(round) - 1]!);
    const round = running.pop();
    if (round === undefined) break;
    now += roundMs;
    const check = failing[all.indexOf(round)];
    if (check) plan.take(round, { type: 'finding', finding: { violation: { check } } as Finding });
    const result: RoundResult = floods.includes(all.indexOf(round))
      ? { state: 'undecided', flood: 'A flood.' }
      : resultOf(round);
    plan.end(round, check ? { state: 'failed' } : result);
  }
  return {
    ...plan.result().progress.test!,
    seeds: all.map(({ seed }) => seed),
    faults: all.map(({ faults }) => faults.join()),
  };
}

it('a number of runs gives the same rounds on a fast and a slow machine, after the traces', () => {
  const counted = { runs: 30, seconds: 86_400 };
  const [fast, slow] = [played(counted, 1, 4), played(counted, 100_000)];
  expect([fast.verdict, fast.seeds.length, fast.stages[0]!.name]).toEqual(['passed', 31, 'classic traces']);
  expect(slow).toEqual(fast);
});

it('the earliest failing round gives the verdict, although a later one ends first', () => {
  const failing = { 8: 'ProposalSafe', 10: 'Liveness' };
  expect([1, 4].map((threads) => played({ runs: 30 }, 1, threads, failing).verdict)).toEqual([
    'violation',
    'violation',
  ]);
});

it.each<[Partial<TestRequest>, number, string]>([
  [{}, 3000, 'in 18 rounds, but a pass needs 40. Allow more seconds.'],
  [{ runs: 10 }, 1, 'in 10 rounds, but a pass needs 20. Allow more runs.'],
  [{ runs: 100 }, 1000, 'in 59 rounds, but a pass needs 100. Allow more seconds.'],
])('too few rounds are incomplete: %j at %i ms each', (changes, roundMs, text) => {
  expect(played(changes, roundMs)).toMatchObject({ verdict: 'incomplete', text: expect.stringContaining(text) });
});

describe.each([1, 4])('floods on %i threads', (threads) => {
  const STOPPED = { verdict: 'incomplete', text: expect.stringMatching(/^Incomplete: .*stopped early\.\nA flood\.$/) };

  it('end the test at once in the first round', () => {
    expect(played({ runs: 30 }, 1, threads, {}, [1])).toMatchObject({ ...STOPPED, seeds: { length: 2 } });
  });

  it('end it at the third, whatever a later round finds', () => {
    expect(played({ runs: 30 }, 1, threads, { 13: 'Agreement' }, [10, 11, 12])).toMatchObject(STOPPED);
    expect(played({ runs: 30 }, 1, threads, { 11: 'Agreement' }, [9, 10, 12]).verdict).toBe('violation');
  });

  it('leave the test incomplete if they are rare', () => {
    const { verdict, warnings } = played({ runs: 30 }, 1, threads, {}, [10, 15, 25]);
    expect([verdict, warnings.at(-1)]).toEqual(['incomplete', expect.stringMatching(/^In 3 rounds.*A flood\.$/)]);
  });
});

it('enough rounds pass without a number of runs', () => {
  expect(played({}, 1000).verdict).toBe('passed');
});

describe('a wall-clock test', () => {
  const WALL: Partial<TestRequest> = {
    mode: 'wall-clock',
    program: { command: './node', firstName: 1, faults: usualFaults },
  };
  const LEAST = ['', 'partition', 'cut', 'loss', 'latency', 'crash', 'crash'];

  it.each([7, 8, 30])('plays the same %i rounds on a fast and a slow machine', (runs) => {
    const counted = { ...WALL, runs, seconds: 86_400 };
    const [fast, slow] = [played(counted, 1, 4), played(counted, 100_000)];
    expect([fast.verdict, fast.seeds.length, new Set(fast.faults)]).toEqual(['passed', runs, new Set(LEAST)]);
    expect(slow).toEqual(fast);
  });

  it.each<[Partial<TestRequest>, number, string]>([
    [{ runs: 6 }, 1, 'in 6 rounds, but a pass needs 7. Allow more runs.'],
    [{ runs: 20 }, 5000, 'Allow more seconds.'],
    [{}, 21_000, 'Allow more seconds.'],
  ])('is incomplete with too few rounds: %j at %i ms each', (changes, roundMs, text) => {
    const report = played({ ...WALL, ...changes }, roundMs);
    expect(report).toMatchObject({ verdict: 'incomplete', text: expect.stringContaining(text) });
  });

  it('runs over only for the rounds that a pass needs', () => {
    expect(played(WALL, 15_000)).toMatchObject({ verdict: 'passed', faults: LEAST });
    expect(played(WALL, 1000).seeds).toHaveLength(48);
  });
});

it.each([
  ['', { seconds: 60, runs: null }],
  [' --runs 50', { seconds: 86_400, runs: 50 }],
  [' --runs 50 --seconds 9', { seconds: 9, runs: 50 }],
])('--runs lifts only the default limit of time: "%s"', (flags, options) => {
  expect(readArguments(`test --program ./node${flags}`.split(' '))).toMatchObject(options);
});
