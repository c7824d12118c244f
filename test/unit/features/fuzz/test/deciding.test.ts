import { describe, expect, it } from 'vitest';
import { readArguments } from '#entry/cli/arguments.ts';
import { assertChecksApply } from '#features/fuzz/cli/fuzz/options.ts';
import { commandLineOf } from '#features/fuzz/window/fuzz-command.ts';
import { findingText } from '#features/fuzz/finding-text.ts';
import { usualFaults } from '#features/fuzz/program/target.ts';
import { withTraits } from '#features/fuzz/cli/faults.ts';
import type { ParsedTestOptions } from '#features/fuzz/cli/test/definition.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { finish, replayTo } from '#cluster/inline/replay.ts';
import { breadth, sample } from '#test/support/breadth.ts';
import { countedTest } from '#test/support/programs/counted-test.ts';
import { decreeMistakes, decreePrograms, decreeStyles, WITHOUT_RETRY } from '#test/support/programs/decree-edits.ts';
import type { Edit } from '#test/support/programs/program-bugs.ts';
import { SLOW } from '#test/support/tiers.ts';

const ONE = { instances: 1 };
const MANY = { instances: 1000 };
const mistake = (name: string) => decreePrograms(decreeMistakes[name]!.slice(1) as Edit[]);

describe.each(sample(Object.entries(decreeStyles), 0))('the test of a deciding program with %s', SLOW, (_, style) => {
  it.each(Object.entries(decreeMistakes))('finds %s within 20 runs', (_name, [check, ...edits]) => {
    for (let seed = 1; seed <= breadth(1, 2); seed++) {
      const { finding } = countedTest(decreePrograms([...style, ...edits]), seed % 2 ? ONE : MANY, { seed });
      expect(finding?.violation.check).toBe(check);
    }
  });

  it.each([ONE, MANY, { ...ONE, transport: 'tcp' } as const])('passes it when correct: %j', (target) => {
    const { report, finding } = countedTest(decreePrograms(style), target, {
      playsTraces: true,
    });
    expect(finding?.violation.text).toBeUndefined();
    expect(report.text).toMatch(/^Passed: .* the program decides/);
    expect(report.stages[0]).toMatchObject({ name: 'classic traces', state: 'passed' });
    expect(report.stages[1]!.text).toMatch(/^2 rounds, (\d+) of \1 proposals answered$/);
    expect(report.unchecked.join()).not.toMatch(/not checked|log|limit/);
    expect(report.warnings).toEqual([]);
  });
});

describe('a finding in a deciding program', () => {
  it('shows the rule, the ballots and the step, and replays after shrinking', () => {
    const { finding } = countedTest(mistake('the proposer’s own value'), ONE, { shrinks: true });
    const { violation, run, end, size, before } = finding!;
    expect(violation.text).toMatch(/^n\d proposed .*\nThat breaks the rule that a proposer needs/);
    expect(violation.text).toMatch(/ballot \| proposal +\| n1 +\| n2 +\| n3\n.*"red".* V.*\n.*"blue"!.*P\(1\.\d\)/);
    expect(violation.text).toMatch(/The step that broke the rule, on n\d .*\n {2}input .*"promise"/);
    expect(findingText(run.header.protocol, violation).details.join()).not.toContain('That breaks');
    expect(size.commands).toBeLessThan(before!.commands);
    expect(finish(replayTo(new InlineCluster(run.header), run.journal, end))).toBeNull();
  });

  it.each<[string, string, Edit]>([
    ['promise', 'ProposalSafe', ['promises.set(acceptor,', 'promises.set(this.promises.size,']],
    ['vote', 'LearnedChosen', ['.add(acceptor)', '.add({})']],
  ])('says that a %s which was counted twice is a duplicate, and blames no overtaking', SLOW, (_, check, edit) => {
    const { violation } = countedTest(decreePrograms([edit]), ONE, { limit: 25, shrinks: true }).finding!;
    expect(violation.check).toBe(check);
    expect(violation.text).toContain('was duplicated');
    expect(violation.text).toContain('this input is a duplicate');
    expect(violation.text).not.toContain('overtak');
  });

  it.each(['a promise that is not saved', 'an overwritten vote'])('shows %s over TCP too', SLOW, (name) => {
    const { finding } = countedTest(mistake(name), { ...ONE, transport: 'tcp' }, { limit: 25 });
    expect(finding?.violation.check).toBe(decreeMistakes[name]![0]);
  });

  it('shows a reused ballot that gets a new value only once a rival has the proposer’s promise', SLOW, () => {
    const [check, ...edits] = decreeMistakes['a round that is not saved']!;
    const remembers: Edit = [
      'this.wanted = value;',
      'this.wanted = this.promised[1] === this.number ? this.first ??= value : (this.first = value); this.save({ first: this.first });',
    ];
    const programs = decreePrograms([
      ...edits,
      remembers,
      ['this.voters = {};', 'this.voters = {}; this.first = stored.first;'],
    ]);
    expect(countedTest(programs, ONE, { limit: 25 }).finding?.violation.check).toBe(check);
  });

  it('quotes the step that overwrote a vote', SLOW, () => {
    const { text } = countedTest(mistake('an overwritten vote'), ONE).finding!.violation;
    expect(text).toMatch(/The step that overwrote that vote, .*\n {2}input .*"accept"/);
  });

  it.each<[string, Edit[], string?]>([
    ['no acceptor answered a prepare', [], 'decree-skeleton.mjs'],
    ['but the proposer sent no accept', [['size < this.majority', 'size']]],
    ['no acceptor has sent accepted', [["this.broadcast({ type: 'accepted', ballot, value });", '']]],
    [
      'no accept got the votes',
      [['on_accept({ ballot, value }, proposer) {', 'on_accept({ ballot, value }, proposer) { return;']],
    ],
    ['The learner must count these votes', [['this.learn(value);', '']]],
  ])('says where an unfinished program stops: %s', (text, edits, file) => {
    const { finding, report, runs } = countedTest(decreePrograms(edits, file), ONE);
    expect([runs, report.text]).toEqual([1, 'Incomplete: the program does not decide.']);
    expect(finding!.violation.text).toContain(text);
  });

  it('blames a proposer that does not retry after the faults have ended', SLOW, () => {
    const { finding, runs } = countedTest(decreePrograms([WITHOUT_RETRY]), ONE, { limit: 60 });
    expect(runs).toBeGreaterThan(1);
    expect(finding!.violation.text).toMatch(/did not answer in \d+ s without a fault.*must retry/s);
  });
});

describe('the options for a program without clients', () => {
  const program = { command: './node', firstName: 1, faults: usualFaults } as const;
  const alone = { ...program, clients: 0 } as const;

  it('repeats --clients 0 in the command of a finding', () => {
    expect(commandLineOf({ protocol: 'program', mutant: null, shrink: true, program: alone }, 1, false)).toContain(
      '--clients 0',
    );
  });

  it.each([
    ['', 1, true],
    [' --without crash', 0, true],
    [' --without duplication', 1, false],
    [' --transport tcp', 1, false],
    ['', undefined, false],
    [' --with duplication', undefined, true],
  ])('with "%s" and %s instances, duplication is %s, also in the printed command', (flags, instances, isOn) => {
    for (const command of ['test', 'fuzz']) {
      const options = readArguments(`${command} --program ./node${flags}`.split(' ')) as ParsedTestOptions;
      const traits = { mode: 'lock-step', ...(instances !== undefined && { instances }) } as const;
      const target = withTraits(options.program, traits, options.without);
      expect(target.faults.includes('duplication')).toBe(isOn);
      expect(commandLineOf({ protocol: 'program', mutant: null, shrink: true, program: target }, 1, false)).toContain(
        `./node${flags} --plan`,
      );
    }
  });

  it('refuses other numbers of clients, and a wall-clock program', () => {
    expect(() => readArguments(['test', '--program', './node', '--clients', '2'])).toThrow('must be 0, not 2');
    expect(() => withTraits(alone, { mode: 'wall-clock' })).toThrow('needs a lock-step program');
  });

  it('refuses --only with a check that the program cannot fail', () => {
    expect(() => assertChecksApply(alone, ['Linearizability'])).toThrow('without clients has no check');
    expect(() => assertChecksApply(program, ['Validity'])).toThrow('store has no check');
    expect(() => assertChecksApply({ ...program, ...ONE }, ['Validity', 'PromiseKept'])).not.toThrow();
  });
});
