/** From one run to the verdict of a round, and from the rounds to that of a test. */
import { afterEach, describe, expect, it, vi } from 'vitest';
import type { ExecutedRun } from '#features/fuzz/execute.ts';
import { ProgramFuzzer } from '#features/fuzz/program/fuzzer.ts';
import { timingOf, trialRun } from '#features/fuzz/program/sample.ts';
import { usualFaults } from '#features/fuzz/program/target.ts';
import type { Finding } from '#features/search/job.ts';
import { electionRound } from '#features/fuzz/test/election.ts';
import { lockStepRound } from '#features/fuzz/test/lock-step.ts';
import { RealTimeRun } from '#features/fuzz/test/real-time-run.ts';
import { TestTally } from '#features/fuzz/test/tally.ts';
import type { RoundResult, TestRequest, TestRound } from '#features/fuzz/test/test.ts';
import { WallClockTester } from '#features/fuzz/test/wall-clock.ts';
import { finish } from '#cluster/inline/replay.ts';
import { memoryPrograms, proxyTo, type MemoryProgram } from '#test/support/programs/memory-programs.ts';

const request: TestRequest = {
  ...{ type: 'test', protocol: 'program', mutant: null, mode: 'lock-step', seed: 1, nodes: 3, seconds: 1 },
  program: { command: './node', firstName: 1, faults: usualFaults },
};
const round: TestRound = {
  type: 'test-round',
  request,
  stage: '',
  seed: 1,
  number: 0,
  faults: [],
  timing: null,
  faultEnd: 0,
  deadline: Infinity,
};
const good = proxyTo('lin-kv');
const withoutSwaps: MemoryProgram = (io, init) => {
  const handle = good(io, init);
  return (message) => (message.body.type === 'cas' ? io.reply(message, { type: 'error', code: 11 }) : handle(message));
};

/** Time passes only in sleep, and in long strides. */
function clock() {
  let now = 0;
  return { now: () => now, sleep: () => void (now += 50) };
}

afterEach(() => void vi.restoreAllMocks());

describe('a round in lock-step', () => {
  function fuzzerOf(program: MemoryProgram): ProgramFuzzer {
    const programs = memoryPrograms('lock-step', program);
    return new ProgramFuzzer({ reused: programs, fresh: programs, hasHung: () => false });
  }

  it('a lock-step round passes only with a verdict on its service and on its history', () => {
    const fuzzer = fuzzerOf(good);
    const executed = finish(fuzzer.executingSeed(trialRun({ ...request, type: 'fuzz', runs: 1, shrink: false }), 1));
    const stateWith = (change: Partial<ExecutedRun>) => {
      vi.spyOn(fuzzer, 'executingSeed').mockImplementation(function* () {
        yield;
        return { ...executed, ...change };
      });
      return finish(lockStepRound(fuzzer, clock(), { ...round, timing: timingOf(executed) })).state;
    };
    expect([{}, { live: null }, { history: 'unknown' as const }].map(stateWith)).toEqual([
      'passed',
      'undecided',
      'undecided',
    ]);
  });

  it('the first lock-step round fails if one kind of request never succeeds', () => {
    const alone = { ...round, request: { ...request, nodes: 1 } };
    expect(finish(lockStepRound(fuzzerOf(withoutSwaps), clock(), alone)).state).toBe('failed');
  });
});

describe('a round by the wall clock', () => {
  const stateOf = (program: MemoryProgram, deadline = Infinity) =>
    finish(new WallClockTester(memoryPrograms('wall-clock', program), clock()).round({ ...round, deadline })).state;

  it('a wall-clock round fails if one kind of request never succeeds', () => {
    expect([stateOf(good), stateOf(withoutSwaps, 10_000)]).toEqual(['passed', 'failed']);
  });

  it('a round is late if time runs out before service', () => {
    expect(stateOf(good, 200)).toBe('late');
  });

  it('an undecided history leaves the round undecided', () => {
    const { judged } = RealTimeRun.prototype;
    vi.spyOn(RealTimeRun.prototype, 'judged').mockImplementation(function (this: RealTimeRun) {
      return { ...judged.call(this), history: 'unknown' };
    });
    expect(stateOf(good)).toBe('undecided');
  });
});

describe('a round of elections', () => {
  function resultWith(...leaders: string[]): RoundResult {
    const programs = memoryPrograms('wall-clock', (io, { dest }) => {
      io.send('synod', { type: 'report', role: leaders.includes(dest) ? 'leader' : 'follower' });
      return () => {};
    });
    return finish(electionRound(programs, clock(), { ...round, request: { ...request, mode: 'wall-clock' } }));
  }

  it('an election round fails without exactly one leader', () => {
    expect([resultWith().state, resultWith('n1', 'n2').state]).toEqual(['failed', 'failed']);
  });

  it('an isolated leader that is not replaced leaves a doubt', () => {
    expect(resultWith('n1').text ?? '').toContain('no leader replaced the isolated n1');
  });
});

describe('a test', () => {
  /** Every stage passes enough rounds, except that those of the last have `last`. */
  function tallyWith(last: Partial<RoundResult> = {}): TestTally {
    const tally = new TestTally(request);
    for (const stage of tally.stages.flatMap((one) => Array.from({ length: 7 }, () => one))) {
      stage.started++;
      tally.add(stage, stage.faults, {
        state: 'passed',
        commands: stage.commands,
        ...(stage === tally.stages.at(-1) && last),
      });
    }
    return tally;
  }
  const verdictWith = (last: Partial<RoundResult>) => tallyWith(last).report(null).verdict;

  it('a stage without a passed round leaves the test incomplete', () => {
    expect((['passed', 'undecided', 'late'] as const).map((state) => verdictWith({ state }))).toEqual([
      'passed',
      'incomplete',
      'incomplete',
    ]);
  });

  it('a round counts only if one of its stage’s faults struck', () => {
    expect(verdictWith({ commands: ['partition'] })).toBe('incomplete');
  });

  it('a doubt keeps a stage from passing', () => {
    expect(verdictWith({ text: 'too few swaps were tried' })).toBe('incomplete');
  });

  it('a cancelled test is incomplete, even if every stage has passed a round', () => {
    expect(tallyWith().report(null, true).verdict).toBe('incomplete');
  });

  it('different answers fail the test as not deterministic', () => {
    expect(verdictWith({ state: 'differs' })).toBe('not-deterministic');
  });

  it.each([
    ['Linearizability', 'violation'],
    ['Durability', 'violation'],
    ['Liveness', 'no-service'],
    ['Recovery', 'no-service'],
    ['NoException', 'program-failed'],
  ])('a finding of %s gives the verdict %s', (check, verdict) => {
    const tally = tallyWith();
    tally.failure = {
      stage: tally.stages[0]!,
      finding: { violation: { check, events: [] }, run: { journal: [] } } as unknown as Finding,
    };
    expect(tally.report(null).verdict).toBe(verdict);
  });
});
