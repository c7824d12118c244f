import { expect, it } from 'vitest';
import { readArguments } from '#entry/cli/arguments.ts';
import { commandLineOf } from '#features/fuzz/window/fuzz-command.ts';
import { explained } from '#features/fuzz/program/explain.ts';
import { executingProgram } from '#features/fuzz/program/execute.ts';
import { ProgramFuzzer } from '#features/fuzz/program/fuzzer.ts';
import { overtakingLines, overtakingsIn } from '#features/fuzz/program/overtaking.ts';
import { sampleProgramRun, timingOf, trialRun } from '#features/fuzz/program/sample.ts';
import { usualFaults } from '#features/fuzz/program/target.ts';
import type { FuzzRun } from '#features/fuzz/run.ts';
import type { FuzzRequest } from '#features/fuzz/job.ts';
import { withScript } from '#features/fuzz/shrink/commands.ts';
import type { Programs } from '#protocols/kit/programs.ts';
import { finish } from '#cluster/inline/replay.ts';
import { breadth, sample } from '#test/support/breadth.ts';
import { memoryPrograms, primaryCopy, proxyTo } from '#test/support/programs/memory-programs.ts';
import { edited, inMemory, raftBugs, snapshotRaft } from '#test/support/programs/program-bugs.ts';
import { SLOW } from '#test/support/tiers.ts';

const NEEDS = 'needs a message to overtake another';
const PACKETS: FuzzRequest = {
  type: 'fuzz',
  protocol: 'program',
  mutant: null,
  plan: 'full',
  runs: 1,
  seed: 1,
  shrink: true,
  program: { command: './node', firstName: 1, faults: usualFaults },
};
const TCP: FuzzRequest = { ...PACKETS, program: { ...PACKETS.program!, transport: 'tcp' } };

const raft = (bug = ''): Programs => inMemory(edited('javascript/raft.mjs', raftBugs[bug] ?? []));

/** A store whose first server also sends n2 a burst of numbered beats. n2 fails on those that `rejects` picks. */
const beating = (rejects: (number: number, highest: number) => boolean): Programs =>
  memoryPrograms('lock-step', (io, init) => {
    const serve = proxyTo('lin-kv')(io, init);
    let highest = 0;
    for (let number = 1; number <= 9 && init.dest === 'n1'; number++) io.send('n2', { type: 'beat', number });
    return (message) => {
      if (message.body.type !== 'beat') return serve(message);
      if (rejects(message.body.number, highest)) throw new Error('a bad beat');
      highest = Math.max(highest, message.body.number);
    };
  });

function findingOf(programs: Programs, request: FuzzRequest) {
  const job = new ProgramFuzzer({ reused: programs, fresh: programs, hasHung: () => false }).job(request);
  return [...job].flatMap((update) => (update.type === 'finding' ? update.finding : []))[0];
}

it.each<[string, Parameters<typeof beating>[0], string]>([
  ['a late message', (number, highest) => number < highest, 'before its earlier beat'],
  ['an early message', (number, highest) => number > highest + 1, 'while its earlier beat, .* was still on its way'],
])('a program that fails on %s is told about the overtaking, and passes over TCP', (_, rejects, order) => {
  const { text } = findingOf(beating(rejects), PACKETS)!.violation;
  expect(text).toContain(NEEDS);
  expect(text).toMatch(new RegExp(`One overtaking: .* n1’s beat reached n2 ${order}`));
  expect(findingOf(beating(rejects), { ...TCP, program: { ...TCP.program!, faults: ['latency'] } })).toBeUndefined();
});

it('a failure that a lost message causes is not blamed on overtaking, although TCP would hide it', () => {
  const programs = beating((number, highest) => number > highest + 1);
  const execute = (run: FuzzRun) => executingProgram(run, { programs });
  const drop = { type: 'packet', packet: 1, action: 'drop', by: 1 } as const;
  const fuzzed = withScript(trialRun(PACKETS), [{ at: 10, command: drop }]);
  const executed = finish(execute(fuzzed));
  expect(overtakingsIn(executed)).not.toEqual([]);
  expect(finish(overtakingLines({ fuzzed, executed, violation: executed.violation! }, execute))).toEqual([]);
});

it.each([
  ['hold', 'held'],
  ['drop', 'dropped'],
] as const)('after a %s, an explanation tells of the copy that arrived', (action, fate) => {
  const programs = beating((number) => number === 1);
  const execute = (run: FuzzRun) => executingProgram(run, { programs });
  const script = (['duplicate', action] as const).map((one) => ({
    at: 10,
    command: { type: 'packet', packet: 1, action: one, by: 1 } as const,
  }));
  const fuzzed = withScript(trialRun(PACKETS), script);
  const executed = finish(execute(fuzzed));
  const { text } = explained(executed.violation!, executed);
  expect(text).toContain(`was ${fate}, but a copy arrived at`);
  expect(text).not.toMatch(/did not arrive|is a duplicate/);
});

it('the silence of a healed connection does not count against the program', SLOW, () => {
  const programs = memoryPrograms('lock-step', primaryCopy());
  const command = { type: 'network', settings: { loss: { probability: 1 } } } as const;
  const fuzzed = withScript({ ...trialRun(TCP), until: 115e6 }, [{ at: 1e6, command }]);
  const { violation, end } = finish(executingProgram({ ...fuzzed, only: ['Liveness'] }, { programs }));
  expect(violation).toBeNull();
  expect(end.at).toBeGreaterThan(175e6);
});

it.each([
  ['the Raft example', () => raft()],
  ['a Raft with snapshots', () => snapshotRaft()],
])('over TCP, no fault reorders a link or fails %s', SLOW, (_, start) => {
  const programs = start();
  const execute = (run: FuzzRun) => finish(executingProgram(run, { programs }));
  const timing = { ...timingOf(execute(trialRun(TCP))), snapshotEvery: 20 };
  for (let seed = 1; seed <= breadth(5, 100); seed++) {
    const executed = execute(sampleProgramRun(TCP, timing, seed));
    expect([seed, executed.violation, executed.live, overtakingsIn(executed)]).toEqual([seed, null, true, []]);
  }
});

it.each(sample(['term not saved', 'logs not compared', 'leader reads locally'], 0))(
  'a bug that needs no overtaking is found and shrunk with either transport: %s',
  SLOW,
  (bug) => {
    expect(findingOf(raft(bug), { ...TCP, runs: 60 })!.scenario).toContain('transport: tcp');
    expect(findingOf(raft(bug), { ...PACKETS, runs: 60 })!.violation.text).not.toContain(NEEDS);
  },
);

it('--transport reaches the job, and the command that repeats a seed', () => {
  const read = (line: string) => readArguments(line.split(' ').slice(1));
  expect(read(commandLineOf(TCP, 7, false))).toHaveProperty('program', TCP.program);
  expect(read('synod test --program ./node --transport tcp')).toHaveProperty('program', TCP.program);
  expect(read('synod test --program ./node --transport packets')).toHaveProperty('program', PACKETS.program);
  expect(() => read('synod fuzz --transport tcp')).toThrow('--transport needs --program');
  expect(() => read('synod fuzz --program a --transport tcp --with duplication')).toThrow('no effect over TCP');
  expect(() => read('synod test --go-lab a --transport tcp')).toThrow('does not go with a Go lab');
});

it('a forgotten vote is found over TCP, where no request survives a restart', SLOW, () => {
  const finding = findingOf(raft('vote not saved'), { ...TCP, runs: 20, shrink: false });
  expect(finding?.violation.check).toBe('ElectionSafety');
});
