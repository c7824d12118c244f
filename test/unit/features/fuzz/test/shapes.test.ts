import { describe, expect, it } from 'vitest';
import { sample } from '#test/support/breadth.ts';
import { countedTest } from '#test/support/programs/counted-test.ts';
import { decreeMistakes, decreePrograms } from '#test/support/programs/decree-edits.ts';
import {
  decreeShapes,
  otherOrders,
  quorums,
  shapeMistakes,
  skips,
  statesQuorums,
} from '#test/support/programs/decree-shapes.ts';
import type { Edit } from '#test/support/programs/program-bugs.ts';
import { SLOW } from '#test/support/tiers.ts';

const tested = (edits: readonly Edit[], limit = 30) =>
  countedTest(decreePrograms(edits), { instances: 1 }, { limit, playsTraces: true });

describe.each(sample(Object.entries(decreeShapes), 1, 6, 10, 11, 15))('a Paxos with %s', SLOW, (_, shape) => {
  it('passes, with every rule checked', () => {
    const { report, finding } = tested(shape, 20);
    expect(finding?.violation.text).toBeUndefined();
    expect(report.text).toMatch(/^Passed.*$/);
    expect(report.unchecked.join()).not.toContain('not checked');
  });

  it('fails if a vote is not saved', () => {
    const [check, ...edits] = decreeMistakes['a vote that is not saved']!;
    expect(tested([...edits, ...shape]).finding?.violation.check).toBe(check);
  });
});

it.each(sample(Object.entries(shapeMistakes), 0, 2, 6, 8, 9))('a Paxos fails if %s', SLOW, (_, [check, ...edits]) => {
  expect(tested(edits, 40).finding?.violation.check).toMatch(check);
});

it('the contests give a whole quorum of others to a proposer that does not count itself', SLOW, () => {
  const [check, ...edits] = decreeMistakes['the first vote']!;
  expect(tested([...edits, ...decreeShapes['requests only to the others']]).finding?.violation.check).toBe(check);
});

describe('a finding names what the program could state', SLOW, () => {
  it.each<[string, readonly Edit[], string]>([
    ['few votes', quorums('n, 1'), 'quorum_sizes'],
    ['few promises', quorums('1, n'), 'quorum_sizes'],
    ['two votes', quorums('n - 1, 2'), 'quorum_sizes'],
    ['two promises', quorums('2, n - 1'), 'quorum_sizes'],
    [
      'one vote, from its own acceptor',
      [...quorums('n, 1'), ...decreeShapes['its own acceptor, called last']],
      'quorum_sizes',
    ],
    ['a ballot without phase 1', [skips('[1, 1]')], 'lowest_ballot'],
  ])('%s', (_, edits, name) => {
    expect(tested(edits).finding!.violation.text.match(/quorum_sizes|lowest_ballot|label\(/g)).toEqual([name]);
  });
});

describe('a finding tells a wrong count, and names no statement', SLOW, () => {
  const editsOf = (name: string) => decreeMistakes[name]!.slice(1) as Edit[];
  const own = decreeShapes['its own acceptor, called last'];

  it.each<[string, readonly Edit[], string]>([
    ['votes that are added up', editsOf('votes that are added up'), 'votes of different ballots'],
    ['those and its own vote', [...editsOf('votes that are added up'), ...own], 'votes of different ballots'],
    ['an old promise', editsOf('an old promise'), 'promises of another ballot'],
    ['a repeated vote', [['.add(acceptor)', '.add(this.random())']], 'vote more than once'],
    ['a repeated promise', [['set(acceptor, vote)', 'set(this.promises.size, vote)']], 'promise more than once'],
  ])('%s', (_, edits, told) => {
    const { text } = tested(edits).finding!.violation;
    expect(text).toContain(told);
    expect(text).not.toMatch(/quorum_sizes|lowest_ballot|label\(|meaning/);
  });
});

it.each(Object.entries(otherOrders))('a finding on %s says how Synod orders them', SLOW, (_, edits) => {
  expect(tested(edits).finding!.violation.text).toMatch(/^[^\n]*Synod compares [^\n]*meaning\(body\)/);
});

it('a proposer that calls its own acceptor first, and saves no round, fails', SLOW, () => {
  const [check, ...edits] = decreeMistakes['a round that is not saved']!;
  const shape = decreeShapes['its own acceptor, called first, and announced values'];
  expect(tested([...edits, ...shape]).finding?.violation.check).toBe(check);
});

it('a wrong value after a majority of promises names no statement', () => {
  const { text } = tested([['!BUG', 'false']]).finding!.violation;
  expect(text).toMatch(/^n\d proposed [^\n]* reported [\d.]+ = "\w+"\n/);
});

describe('stated quorums', () => {
  it('must be the same on every server', () => {
    const { violation } = tested([statesQuorums('this.number === 2 ? [3, 1] : [2, 2]')]).finding!;
    expect(violation.text).toMatch(/^n2 waits for 3 promises and 1 vote, but an earlier start stated 2 promises and 2/);
  });

  it.each(['[4, 1]', '[1.5, 2]', '[2]'])('stop the test if they are %s on three servers', (sizes) => {
    expect(() => tested([statesQuorums(sizes)])).toThrow(/n1 stated invalid quorums.*from 1 to 3/);
  });
});

it('a test that refuses an object as a ballot names the remedy', () => {
  const edit: Edit = ["'prepare', ballot: this.ballot", "'prepare', ballot: { ...this.ballot }"];
  expect(() => tested([edit])).toThrow(/invalid label.*let meaning\(body\) return/);
});

it('a test stops at an invalid label, and quotes it', () => {
  const edit: Edit = ["'promise', ballot, vote: this.vote", "'promise', ballot, vote: this.vote ?? []"];
  expect(() => tested([edit])).toThrow(/invalid label.*vote must be an object.*"vote":\[\]/);
});
