/** A message that leaves before its save: the test crashes the node between the two, and fails it only if harm follows. */
import { describe, expect, it } from 'vitest';
import { parseScenario } from '#scenario/parse.ts';
import { stepText } from '#cluster/step-syntax/step-text.ts';
import { sample } from '#test/support/breadth.ts';
import { countedTest } from '#test/support/programs/counted-test.ts';
import { decreePrograms } from '#test/support/programs/decree-edits.ts';
import { decreeShapes } from '#test/support/programs/decree-shapes.ts';
import { edited, inMemory, raftBugs, type Edit } from '#test/support/programs/program-bugs.ts';
import { playProgram, startFor } from '#test/support/programs/program-trace.ts';
import { proposerShapes } from '#test/support/programs/student-shapes.ts';
import { SLOW } from '#test/support/tiers.ts';

const PROMISE = 'this.save({ promised: this.promised });';
const VOTE = 'this.save({ promised: this.promised, vote: this.vote });';
const ROUND = 'this.save({ round: this.round });';
const NOTE = 'this.save({ busy: this.now });';

const after = (sent: string, code: string): Edit => [sent, `${sent} ${code}`];
const moved = (save: string, sent: string): Edit[] => [[save, ''], after(sent, save)];
const [PREPARED, PROMISED, PROPOSED, VOTED] = [
  "{ type: 'prepare', ballot: this.ballot });",
  "{ type: 'promise', ballot, vote: this.vote });",
  'highest.value : this.wanted });',
  "{ type: 'accepted', ballot, value });",
];

const tested = (edits: readonly Edit[]) =>
  countedTest(decreePrograms(edits), { instances: 1 }, { limit: 0, playsTraces: true, shrinks: true });

const harmful: [string, readonly Edit[], string][] = [
  ['a promise', moved(PROMISE, PROMISED), 'n2 sent promise before it saved "1/promised"'],
  ['a vote', moved(VOTE, VOTED), 'n2 sent accepted before it saved "1/promised" and "1/vote"'],
  ['a round', moved(ROUND, PROPOSED), 'n1 sent accept before it saved "1/round"'],
  [
    'a vote, behind a harmless late save',
    [[VOTE, `this.refuse([0, 0], proposer); ${NOTE}`], after(VOTED, VOTE)],
    'n2 sent nack and accepted before it saved "1/promised" and "1/vote"',
  ],
  [
    'the lowest ballot',
    [
      [ROUND, ''],
      [
        'this.wanted = value;',
        `this.wanted = value; if (this.round === 1 && this.number === 1) {
        this.ballot = [1, 1]; this.promises = new Map(this.nodes.slice(0, this.majority).map((node) => [node, null]));
        this.lowestBallot = [1, 1]; this.broadcast({ type: 'accept', ballot: [1, 1], value }); ${ROUND}
        return this.setTimer('retry', 3000);
      } ${ROUND}`,
      ],
    ],
    'n1 sent accept before it saved "1/round"',
  ],
];

// A ballot that is used again before its first accept has only one value.
const HARMLESS = [...moved(ROUND, PREPARED), ...[PROMISED, VOTED].map((sent) => after(sent, NOTE))];

it.each(harmful)('the traces find the late save of %s', SLOW, (_, edits, told) => {
  expect(tested(edits).finding?.violation.text).toContain(`${told}, and crashed between the two.`);
});

const SHAPES = Object.entries({ ...proposerShapes, ...decreeShapes }).filter((_, at) => at % 4 === 0);

describe.each(sample(SHAPES, 2))('with %s', SLOW, (_, shape) => {
  it('harmless late saves pass', () => {
    const noting: Edit = [
      '  // The learner',
      `static {
        const { send } = this.prototype;
        this.prototype.send = function (to, body) { send.call(this, to, body); ${NOTE} };
      }`,
    ];
    expect(tested([...shape, noting]).finding?.violation.text).toBeUndefined();
  });
});

it('a proposer that sends prepare before it saves its round passes every classic trace', SLOW, () => {
  expect(tested(HARMLESS).report.traces!.filter(({ state }) => state !== 'passed')).toEqual([]);
});

it('a failed test counts its traces, and names the ballots as the program does', SLOW, () => {
  const { report, finding } = tested([...moved(VOTE, VOTED), ['round ?? 0', 'round ?? 40']]);
  expect(report.stages[0]!.text).toBe('PromiseTruthful in trace 3 of 32, after 2 passed');
  expect(finding!.violation.text).toContain('1. n1 prepares 1 for red with n1, n2 (n1 calls this ballot 41.1)');
});

describe.each(sample([1, 2, 3, 4], 0))('a test of a Raft from seed %i', SLOW, (seed) => {
  const ANSWERED = 'term: this.term, granted });';
  function testedRaft(edits: readonly Edit[]) {
    const programs = inMemory(edited('javascript/raft.mjs', edits));
    return countedTest({ fresh: programs, reused: programs, hasHung: () => false }, {}, { seed });
  }

  it.each<[string, readonly Edit[], RegExp]>([
    [
      'a vote',
      [['this.saveVote(term, candidate);', ''], after(ANSWERED, 'if (granted) this.saveVote(term, candidate);')],
      /sent vote before it saved "term" and "votedFor", and crashed/,
    ],
    ['an entry', raftBugs['log saved after the reply']!, /sent appended before it saved "log\/\d+".*, and crashed/],
  ])('finds the late save of %s', (_, edits, told) => {
    expect(testedRaft(edits).finding?.violation.text).toMatch(told);
  });

  it('passes harmless late saves', () => {
    const edits = [ANSWERED, "'appended', term, match });"].map((sent) => after(sent, NOTE));
    expect(testedRaft(edits).report.verdict).toBe('passed');
  });
});

describe('a crash before a save', () => {
  const traceOf = (which: string): string => `synod: 1
title: A trace
protocol: paxos
nodes: 3
trace:
  - n2 will crash before its ${which} save
  - n1 prepares 1 for red with n1, n2
  - n1 sends accept to n2`;
  function outcomes(which: string, engine = 12): string[] {
    const start = startFor(traceOf(which), 1);
    const programs = decreePrograms(moved(VOTE, VOTED)).fresh;
    return playProgram({ ...start, header: { ...start.header, engine } }, programs).steps.map((one) => one.outcome);
  }

  it('counts the saves across steps, and lets the earlier messages leave', () => {
    const [, promising, voting] = outcomes('2nd');
    expect(promising).not.toContain('crashes');
    expect(voting).toBe('n2 accepts red in 1.1. n2 crashes before it saves.');
  });

  it('keeps the later messages from leaving', () => {
    expect(outcomes('next')[1]).toBe(
      'n1 begins ballot 1.1. n1 promises 1.1, reporting no vote. n2 sends no reply to prepare 1.1. n2 crashes before it saves.',
    );
  });

  it('is impossible in a run of engine 11', () => {
    expect(outcomes('next', 11)).toEqual([expect.stringContaining('start a new run')]);
  });

  it.each(['next', '2nd'])('is printed as it is read: %s', (which) => {
    const [step] = parseScenario(traceOf(which), 't.yaml').trace!.steps;
    expect(stepText(step!)).toBe(`n2 will crash before its ${which} save`);
  });
});
