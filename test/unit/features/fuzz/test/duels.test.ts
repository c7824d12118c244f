// @module-tag slow
/** Duels that break no rule: retries on too short a timer, and retries without a backoff. */
import { describe, expect, it } from 'vitest';
import { concludeTest } from '#features/fuzz/test/conclusion.ts';
import { ProgramFuzzer } from '#features/fuzz/program/fuzzer.ts';
import { usualFaults } from '#features/fuzz/program/target.ts';
import { steadyContests } from '#features/fuzz/test/steady-contest.ts';
import { finish } from '#cluster/inline/replay.ts';
import type { JobPrograms } from '#protocols/kit/programs.ts';
import { countedTest, withProcesses } from '#test/support/programs/counted-test.ts';
import { BACKOFF_AT_NACK, decreePrograms, UNLABELLED } from '#test/support/programs/decree-edits.ts';
import { correctSubjects } from '#test/support/programs/paxos-subjects.ts';
import type { Edit } from '#test/support/programs/program-bugs.ts';

const ONE = { instances: 1 };
const REQUEST = {
  ...({ protocol: 'program', mutant: null, seed: 1 } as const),
  program: { command: './node', firstName: 1, faults: usualFaults, ...ONE },
} as const;
const labelling = Object.entries({ with: [], without: UNLABELLED });
const atOwnNack = (action: string): Edit => [
  'on_nack({ promised }) {',
  `on_nack({ ballot, promised }) {
    this.round = Math.max(this.round, promised[0]);
    if (compare(ballot, this.ballot) === 0) ${action};`,
];
const HASTY: Edit = ['3000 + 3000 * this.random()', '1'];
const steady = (programs: JobPrograms) =>
  finish(steadyContests(new ProgramFuzzer(programs), { ...REQUEST, type: 'test', mode: 'lock-step', seconds: 60 }));

describe('a retry on a timer of 1 ms', () => {
  it.each(labelling)('ends the test in its first round, and is named, %s labels', (_, edits) => {
    const { runs, report, finding } = countedTest(decreePrograms([HASTY, ...edits]), ONE);
    expect([runs, report.verdict, finding]).toEqual([1, 'incomplete', undefined]);
    expect(report.text).toMatch(/faster than an answer can arrive: n1 sent (my_)?prepare 1000 times in 1\.000 s/);
    expect(JSON.stringify(report)).not.toMatch(/allow more|needs the label /i);
  });

  it('is not fuzzed', () => {
    const job = new ProgramFuzzer(decreePrograms([HASTY])).job({ ...REQUEST, type: 'fuzz', runs: 20, shrink: false });
    expect(() => [...job]).toThrow(/faster than an answer can arrive/);
  });

  it('may be the heartbeat of a correct program that waits for a slower timer', () => {
    const beating: Edit = [
      'propose(value) {',
      `propose(value) { this.wanted = value; this.beats = 0; this.timer_beat(); this.setTimer('retry', 1500); }
      timer_beat() { this.send(this.nodes[this.number % 3], { type: 'beat' }); if (++this.beats < 1400) this.setTimer('beat', 1); }
      on_beat() {}
      begin(value) {`,
    ];
    const programs = decreePrograms([beating, ['this.propose(this.wanted)', 'this.begin(this.wanted)']]);
    expect(countedTest(programs, ONE, { limit: 1 }).report.stages[1]).toMatchObject({ state: 'passed' });
  });
});

it('messages that answer each other without end are named as a flood', () => {
  const echoing: Edit = [
    'propose(value) {',
    `propose() { for (let i = 0; i < 20; i++) this.send(this.nodes[1], { type: 'echo' }); }
    on_echo(body, from) { this.send(from, { type: 'echo' }); }
    begin(value) {`,
  ];
  const { runs, report } = countedTest(decreePrograms([echoing]), ONE);
  expect([runs, report.verdict]).toEqual([1, 'incomplete']);
  expect(report.text).toMatch(/floods the network: n\d sent echo \d+ times/);
});

describe('a contest on a steady network', () => {
  it.each(labelling)('warns of a new ballot at once after a nack, in a test that passes, %s labels', (_, edits) => {
    const { report } = countedTest(decreePrograms([atOwnNack('this.propose(this.wanted)'), ...edits]), ONE);
    expect(concludeTest(report.findings!, { requireLabels: false }, null).verdict).toBe('passed');
    expect(report.warnings[0]).toMatch(
      /^A duel did not end: n1.* sent (my_)?prepare \d+ times.*\n.*\n.*random backoff/,
    );
  });

  it.each<[string, Edit, string]>([
    ['a fixed backoff of 1 ms', atOwnNack("this.setTimer('retry', 1)"), 'A duel did not end'],
    ['a timer that only a lucky ballot beats', [HASTY[0], '8'], 'n1 retries faster than an attempt can finish'],
  ])('warns of %s', (_, edit, text) => {
    expect(steady(decreePrograms([edit])).warning).toContain(text);
  });

  it.each<[string, Edit[]]>([
    ['the solution of the skeleton', []],
    ['a short random backoff', [BACKOFF_AT_NACK]],
    [
      'a program too slow to decide in it',
      [
        [
          'this.learn(value);',
          "this.chosen = value; this.setTimer('learn', 2000); }\ntimer_learn() { this.learn(this.chosen);",
        ],
      ],
    ],
  ])('does not warn of %s', (_, edits) => {
    expect(steady(decreePrograms(edits))).toEqual({});
  });

  it.each(correctSubjects.filter(({ target }) => target?.instances))('does not warn of $name', async ({ command }) => {
    expect(await withProcesses(command, steady)).toEqual({});
  });
});
