import { describe, expect, it } from 'vitest';
import { readArguments } from '#entry/cli/arguments.ts';
import { commandLineOf } from '#features/fuzz/window/fuzz-command.ts';
import { sizeOf } from '#features/fuzz/finding.ts';
import { sampleProgramRun, timingOf, trialRun } from '#features/fuzz/program/sample.ts';
import { executingProgram } from '#features/fuzz/program/execute.ts';
import { explained } from '#features/fuzz/program/explain.ts';
import { retryOf } from '#features/fuzz/program/retry.ts';
import { usualFaults, type ProgramFault } from '#features/fuzz/program/target.ts';
import type { FuzzRun } from '#features/fuzz/run.ts';
import type { FuzzRequest } from '#features/fuzz/job.ts';
import { shrinkingProgram } from '#features/fuzz/shrink/program.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { finish, replayTo } from '#cluster/inline/replay.ts';
import { breadth, sample } from '#test/support/breadth.ts';
import {
  disguised,
  edited,
  inMemory,
  paxosBugs,
  raftBugs,
  WITHOUT_NO_OP,
} from '#test/support/programs/program-bugs.ts';
import type { Edit } from '#test/support/programs/program-bugs.ts';
import { SLOW } from '#test/support/tiers.ts';

const raft = (edits: readonly Edit[] = []): string => edited('javascript/raft.mjs', edits);

function requestOf(faults: readonly ProgramFault[] = usualFaults, nodes?: number): FuzzRequest {
  const program = { command: './node', firstName: 1, faults } as const;
  return {
    type: 'fuzz',
    protocol: 'program',
    mutant: null,
    plan: 'full',
    runs: 1,
    seed: 1,
    shrink: true,
    nodes,
    program,
  };
}

/** Plays seeds up to the first violation. */
function fuzz(source: string, runs: number, request = requestOf()) {
  const programs = inMemory(source);
  const execute = (fuzzed: FuzzRun) => executingProgram(fuzzed, { programs });
  const timing = timingOf(finish(execute(trialRun(request))));
  const commands = new Set<string>();
  for (let seed = 1; seed <= runs; seed++) {
    const fuzzed = sampleProgramRun(request, timing, seed);
    const executed = finish(execute(fuzzed));
    const { violation, live, history, run } = executed;
    if (violation !== null) return { found: { fuzzed, executed, violation }, execute, commands };
    expect([live, history]).toEqual([true, 'judged']);
    for (const { command } of run.journal) commands.add(command.type);
  }
  return { execute, commands };
}

describe('aimed faults', () => {
  it.each(sample(Object.keys(raftBugs), 0, 3, 6, 9))(
    'expose a Raft without reports or telling names: %s',
    SLOW,
    (name) => {
      expect(fuzz(disguised(raft(raftBugs[name])), 300).found).toBeDefined();
    },
  );

  it.each([
    ['as it is', [], requestOf()],
    ['without its no-op', [WITHOUT_NO_OP], requestOf()],
    ['with further faults', [], requestOf([...usualFaults, 'duplication', 'clock', 'freeze', 'slow-disk'])],
    ['on one server', [], requestOf(usualFaults, 1)],
    ['on two servers', [], requestOf(usualFaults, 2)],
  ])('find nothing in the Raft example %s', SLOW, (_, edits, request) => {
    expect(fuzz(raft(edits), breadth(6, 30), request).found?.violation).toBeUndefined();
  });

  it.each([
    ['partition', ['partition']],
    ['crash', ['crash', 'restart']],
  ] as const)('use no other fault if only %s is chosen', SLOW, (fault, types) => {
    const { commands } = fuzz(raft(), breadth(4, 30), requestOf([fault]));
    expect(commands).toEqual(new Set(['output', 'request', 'configure', ...types]));
  });

  it('use only the chosen fault in the first run', () => {
    const { commands } = fuzz(raft(), 1, requestOf(['crash']));
    expect(['crash', 'partition'].filter((type) => commands.has(type))).toEqual(['crash']);
  });

  it('give a finding that shrinks to a script, replays without the program, and passes once fixed', SLOW, () => {
    const { found, execute } = fuzz(raft(raftBugs['vote not saved']), 100);
    const asScript = finish(shrinkingProgram(found!, { execute, allows: () => false }));
    expect(asScript.fuzzed.aim).toBeUndefined();
    expect(finish(execute(asScript.fuzzed)).violation).toEqual(found!.violation);
    const allows = ({ header }: FuzzRun): boolean => header.nodes.length >= 3;
    const { executed } = finish(shrinkingProgram(found!, { execute, allows }));
    expect(sizeOf(executed).commands).toBeLessThan(sizeOf(found!.executed).commands);
    const replay = new InlineCluster(executed.run.header);
    finish(replayTo(replay, executed.run.journal, executed.end));
    expect(replay.scheduler.violations[0]).toMatchObject({ check: 'ElectionSafety' });
    const { run, until } = retryOf(executed);
    const script = run.journal.flatMap(({ at, command }) => (command.type === 'output' ? [] : { at, command }));
    const fixed = new InlineCluster({ ...run.header, script }, { programs: inMemory(raft()) });
    fixed.runUntil(until);
    expect(fixed.scheduler.violations).toEqual([]);
    expect(fixed.checked).toContain('Agreement');
  });

  it('expose a forgotten term, and the explanation names term 0', SLOW, () => {
    const { violation, executed } = fuzz(raft(raftBugs['term not saved']), 5, requestOf(['crash'])).found!;
    expect(explained(violation, executed).text).toMatch(/restarted in term 0\n.*came back as \(follower, term 0,/s);
  });

  it('are the default, also with --seed', () => {
    const read = (line: string) => readArguments(line.split(' ').slice(1));
    expect(read('synod fuzz --program a')).toMatchObject({ plan: 'full' });
    expect(read('synod fuzz --program a --seed 7')).toMatchObject({ plan: 'full', seed: 7 });
    expect(read(commandLineOf({ ...requestOf(), plan: 'basic' }, 7, false))).toMatchObject({ plan: 'basic' });
    expect(read(commandLineOf(requestOf(), 7, false))).toMatchObject({ plan: 'full', seed: 7 });
  });
});

it('every planted bug still applies to its example', () => {
  for (const edits of Object.values(raftBugs)) expect(raft(edits)).not.toBe(raft());
  for (const edits of Object.values(paxosBugs)) expect(edited('python/paxos.py', edits)).toContain(edits[0]![1]);
});
