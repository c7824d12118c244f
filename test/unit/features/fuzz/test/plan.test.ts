/** Whole tests of programs in memory, on a clock that advances only when it is read or slept on. */
import { describe, expect, it } from 'vitest';
import { ProgramFuzzer } from '#features/fuzz/program/fuzzer.ts';
import { usualFaults } from '#features/fuzz/program/target.ts';
import type { Finding, JobUpdate } from '#features/search/job.ts';
import { lockStepRound } from '#features/fuzz/test/lock-step.ts';
import { TestPlan } from '#features/fuzz/test/plan.ts';
import { WallClockTester } from '#features/fuzz/test/wall-clock.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { finish, replayTo } from '#cluster/inline/replay.ts';
import type { ProgramMode } from '#protocols/program/config.ts';
import {
  memoryPrograms,
  primaryCopy,
  proxyTo,
  type Line,
  type MemoryProgram,
} from '#test/support/programs/memory-programs.ts';
import { SLOW } from '#test/support/tiers.ts';

/** A lock-step round takes this long, so that the number of rounds does not depend on the machine. */
const ROUND_MS = 700;

function tested(
  mode: ProgramMode,
  program: MemoryProgram,
  { seconds = 15, without = '', only = '', cancelsAt = '' as JobUpdate['type'] } = {},
) {
  let time = 0;
  const clock = { now: () => time, sleep: (ms: number) => void (time += 5 * ms) };
  const programs = memoryPrograms(mode, program);
  const fuzzer = new ProgramFuzzer({ reused: programs, fresh: programs, hasHung: () => false });
  const wallClock = new WallClockTester(programs, clock);
  const target = {
    command: './node',
    firstName: 1,
    faults: usualFaults.filter((fault) => fault !== without && fault.includes(only)),
  } as const;
  const plan = new TestPlan(
    { type: 'test', protocol: 'program', mutant: null, program: target, mode, seed: 1, nodes: 3, seconds },
    clock.now,
  );
  let finding: Finding | undefined;
  const outcome = () => {
    const report = plan.result().progress.test!;
    return { ...report, states: report.stages.map(({ state }) => state).join(', '), finding, time };
  };
  for (let round = plan.next(); round !== null; round = plan.next()) {
    const job = mode === 'lock-step' ? lockStepRound(fuzzer, clock, round) : wallClock.round(round);
    let step = job.next();
    for (; !step.done; step = job.next()) {
      for (const news of plan.take(round, step.value)) if (news.type !== 'progress') ({ finding } = news);
      if (step.value.type === cancelsAt) return outcome();
      if (step.value.type === 'draft') time = Infinity;
    }
    if (mode === 'lock-step') time += ROUND_MS;
    plan.end(round, step.value);
  }
  return outcome();
}

const good = proxyTo('lin-kv');
const forgets: MemoryProgram = (io, init) =>
  primaryCopy()({ ...io, send: (dest, ...rest) => void (dest === 'synod' || io.send(dest, ...rest)) }, init);
const ignoring =
  (ignores: (message: Line, count: number) => boolean): MemoryProgram =>
  (io, init) => {
    const handle = good(io, init);
    let count = 0;
    return (message) => void (ignores(message, ++count) || handle(message));
  };

describe.each(['lock-step', 'wall-clock'] as const)('the test of a %s program', (mode) => {
  it('a correct program passes in time, with a list of what was not checked', () => {
    const { verdict, states, unchecked, time } = tested(mode, good);
    expect([verdict, states]).toEqual(['passed', 'passed, passed, passed, passed, passed']);
    expect(unchecked.join()).toMatch(/Agreement was not checked.*snapshots are unknown.*not tried: .*duplication/);
    expect(time).toBeLessThanOrEqual(15_000);
  });

  it('a program that saves nothing fails only with restarts, in a run that replays', SLOW, () => {
    const { verdict, states, text, finding } = tested(mode, forgets);
    expect([verdict, states]).toEqual(['violation', 'passed, passed, passed, failed, undecided']);
    expect(text).toContain('Only restarts failed');
    const { violation, run, end } = finding!;
    expect(violation.text).toMatch(/^n1 gave c\d a wrong reply.* restarted at /s);
    expect(finish(replayTo(new InlineCluster(run.header), run.journal, end))).toBeNull();
    expect(tested(mode, forgets, { without: 'crash', seconds: 6 }).states).toBe(
      'passed, passed, passed, skipped, passed',
    );
  });

  it.each([
    ['Service stopped at 0.', ignoring((_, count) => count > 4)],
    ['No read ever succeeded', ignoring(({ body }) => body.type === 'read')],
    ['No cas ever succeeded', ignoring(({ body }) => body.type === 'cas')],
    ['No operation succeeded', ignoring(() => true)],
  ])('a lack of service is named: %s', SLOW, (text, program) => {
    const { verdict, states, finding } = tested(mode, program);
    expect([verdict, states]).toEqual(['no-service', 'failed, not run, not run, not run, not run']);
    expect(finding!.violation.text).toContain(text);
  });

  it('a process that exits fails the test', () => {
    const exits = ignoring(() => {
      throw new Error('exited with code 3');
    });
    expect(tested(mode, exits).verdict).toBe('program-failed');
  });

  it('stages for which no time was left neither pass nor fail', () => {
    const { verdict, states } = tested(mode, good, { seconds: 1 });
    expect(verdict).toBe('incomplete');
    expect(states).toMatch(/not run, (?:not run|undecided)$/);
    expect(tested(mode, good, { cancelsAt: 'progress' }).verdict).toBe('incomplete');
  });
});

it('healing fails if a wall-clock program stays silent after a restart', SLOW, () => {
  let starts = 0;
  const { verdict, states } = tested('wall-clock', (io, init) => (++starts > 3 ? () => {} : good(io, init)), {
    seconds: 24,
  });
  expect([verdict, states]).toEqual(['no-service', 'passed, passed, passed, failed, failed']);
});

it('a finding survives cancelling the test before it is shrunk', SLOW, () => {
  expect(tested('lock-step', forgets, { cancelsAt: 'draft' })).toMatchObject({
    verdict: 'violation',
    finding: { before: null },
  });
});

it('a lock-step program that is not deterministic is told so', SLOW, () => {
  let count = 0;
  const counting: MemoryProgram = (io) => (message) => io.reply(message, { type: 'error', code: 11, text: count++ });
  expect(tested('lock-step', counting).verdict).toBe('not-deterministic');
});

it('a wall-clock server that never catches up after a restart is named', SLOW, () => {
  const commits = new Map<string, number>();
  // The servers share their memory. After its restart n3 is idle, and the others serve only while they hear each other.
  const program: MemoryProgram = (io, init) => {
    const [self, handle] = [init.dest, good(io, init)];
    const isIdle = self === 'n3' && commits.has(self);
    const waiting = new Map<number, Line>();
    let asked = 0;
    commits.set(self, 0);
    return (message) => {
      const { src, body } = message;
      if (isIdle) return;
      commits.set(self, Math.max(...commits.values()) + Number(src === 'lin-kv'));
      io.send('synod', { type: 'report', commit: commits.get(self) });
      if (src === 'lin-kv') handle(message);
      else if (body.type === 'ping') io.send(src, { ...body, type: 'pong' });
      else if (body.type !== 'pong') {
        waiting.set(++asked, message);
        for (const peer of init.body.node_ids) if (peer !== self) io.send(peer, { type: 'ping', asked });
      } else if (waiting.has(body.asked)) {
        handle(waiting.get(body.asked)!);
        waiting.delete(body.asked);
      }
    };
  };
  const { verdict, finding } = tested('wall-clock', program, { seconds: 32, only: 'crash' });
  expect([verdict, finding?.violation.text]).toEqual(['no-service', expect.stringMatching(/^n3 never caught up/)]);
});
