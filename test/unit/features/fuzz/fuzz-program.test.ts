import { describe, expect, it } from 'vitest';
import { readArguments } from '#entry/cli/arguments.ts';
import { commandLineOf } from '#features/fuzz/window/fuzz-command.ts';
import { ProgramFuzzer } from '#features/fuzz/program/fuzzer.ts';
import { extraFaults, usualFaults, type ProgramFault } from '#features/fuzz/program/target.ts';
import { ANSWERED, countIn, LIVE } from '#features/fuzz/tally.ts';
import type { Finding } from '#features/search/job.ts';
import type { FuzzRequest } from '#features/fuzz/job.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { finish, replayTo } from '#cluster/inline/replay.ts';
import { memoryPrograms, primaryCopy, proxyTo, type MemoryProgram } from '#test/support/programs/memory-programs.ts';
import { SLOW } from '#test/support/tiers.ts';

const RUNS = 8;

function requestOf(faults: readonly ProgramFault[]): FuzzRequest {
  const program = { command: './my node', firstName: 1, faults } as const;
  return { type: 'fuzz', protocol: 'program', mutant: null, runs: RUNS, seed: 1, shrink: true, program };
}

function fuzz(program: MemoryProgram, faults: readonly ProgramFault[] = usualFaults, fresh = program) {
  const job = new ProgramFuzzer({
    reused: memoryPrograms('lock-step', program),
    fresh: memoryPrograms('lock-step', fresh),
    hasHung: () => false,
  }).job(requestOf(faults));
  let finding: Finding | undefined;
  for (let step = job.next(); ; step = job.next()) {
    if (step.done) return { finding, ...step.value };
    if (step.value.type === 'finding') ({ finding } = step.value);
  }
}

/** Returns a program that is correct until it restarts with stored data. */
const afterRestart =
  (broken: MemoryProgram): MemoryProgram =>
  (io, init) =>
    (init.body.lockstep.stored.log?.length ? broken : primaryCopy())(io, init);
const silent: MemoryProgram = () => () => {};
const exits: MemoryProgram = () => {
  throw new Error('exited with code 3');
};

describe('fuzzing a program', () => {
  it.each([
    ['usual', primaryCopy(), usualFaults],
    ['extra', proxyTo('lin-kv'), extraFaults.filter((fault) => fault !== 'erased-disk')],
  ])('fuzzing a program finds nothing in a program that survives the %s faults', SLOW, (_, program, faults) => {
    const { finding, progress } = fuzz(program, faults);
    expect(finding?.violation).toBeUndefined();
    expect(countIn(progress, LIVE)).toBe(RUNS);
    expect(countIn(progress, ANSWERED)).toBeGreaterThan(100);
  });

  it.each([
    [/^Linearizability/, primaryCopy(true), 'partition'],
    [/^Agreement|^Linearizability/, primaryCopy(), 'erased-disk'],
    [/^NoException: n\d failed: .*code 3/, afterRestart(exits), 'crash'],
    [/^Liveness: .* after every fault had ended/s, afterRestart(silent), 'crash'],
    [/^Liveness: No operation succeeded/, silent, 'crash'],
  ] as const)(
    'fuzzing a program finds %s, in a small run that replays without the program',
    SLOW,
    (text, program, fault) => {
      const { violation, size, run, end } = fuzz(program, [fault]).finding!;
      expect(`${violation.check}: ${violation.text}`).toMatch(text);
      expect(size.commands).toBeLessThanOrEqual(2);
      expect(finish(replayTo(new InlineCluster(run.header), run.journal, end))).toBeNull();
    },
  );

  it('fuzzing a program rejects a nondeterministic program, and a finding that new processes do not confirm', () => {
    let count = 0;
    const counting: MemoryProgram = (io) => (message) => io.reply(message, { type: 'error', code: 11, text: count++ });
    expect(() => fuzz(counting)).toThrow(/not deterministic.* differ at line 2/);
    expect(() => fuzz(afterRestart(exits), ['crash'], primaryCopy())).toThrow('New processes did not confirm');
  });

  it('fuzzing a program prints a command that reproduces the same faults', () => {
    const request = requestOf(['partition', 'cut', 'latency', 'clock']);
    const words = commandLineOf(request, 7, false).match(/(?<= ")[^"]+|[^\s"]+/g)!;
    expect(readArguments(words.slice(1))).toMatchObject({ program: request.program, seed: 7, runs: 1 });
    expect(() => readArguments(['fuzz', '--without', 'crash'])).toThrow('--without needs --program');
    expect(() => readArguments(['fuzz', '--program', 'a', '--resume', 'b'])).toThrow('--resume cannot be used with');
  });
});
