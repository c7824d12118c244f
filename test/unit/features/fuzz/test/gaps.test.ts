/** Which omissions of a test leave it incomplete, and which are warnings, and so fail `--strict`. */
import { expect, it } from 'vitest';
import { usualFaults, type ProgramTarget } from '#features/fuzz/program/target.ts';
import { concludeTest } from '#features/fuzz/test/conclusion.ts';
import { reportLists } from '#features/fuzz/test/report.ts';
import { TestTally } from '#features/fuzz/test/tally.ts';
import type { RoundResult } from '#features/fuzz/test/test.ts';
import { asFlag, type Demands } from '#scenario/judge/verdict.ts';

const COMMITS = ['Agreement', 'Durability'];
const RAFT = [...COMMITS, 'ElectionSafety', 'LogMatching', 'LeaderCompleteness', 'TermNeverFalls'];
const REGISTER = ['PromiseKept', 'PromiseTruthful', 'OneValuePerBallot', 'ProposalSafe'];
const DECREE = [...REGISTER, 'LearnedChosen', 'Agreement', 'Validity'];
const ONE = { instances: 1 };
const traces = (...states: ('passed' | 'not played')[]) => states.map((state) => ({ name: 'own-value', state }));

type Case = [string, Partial<ProgramTarget>, Partial<RoundResult>];

function reportOf(target: Partial<ProgramTarget>, changes: Partial<RoundResult>) {
  const program = { command: './node', firstName: 1, faults: usualFaults, ...target } as const;
  const request = { type: 'test', protocol: 'program', mutant: null, mode: 'lock-step', seed: 1, seconds: 60 } as const;
  const tally = new TestTally({ ...request, program, runs: 20 });
  const result: RoundResult = { state: 'passed', commands: ['cut', 'packet', 'crash'], ...changes };
  for (const stage of tally.stages) for (; stage.started < 5; stage.started++) tally.add(stage, usualFaults, result);
  tally.coverage.add(result, true);
  return tally.report(null);
}

it.each<Case>([
  ['a Raft with all reports', {}, { checked: RAFT }],
  ['a Raft over TCP', { transport: 'tcp' }, { checked: RAFT }],
  ['a Raft whose disk was erased', {}, { checked: RAFT, recovery: 'disk' }],
  ['another store that reports its commits', {}, { checked: COMMITS }],
  ['a register with labels', {}, { checked: REGISTER, sort: 'paxos' }],
  ['a Paxos that some traces do not fit', ONE, { checked: DECREE, traces: traces('passed', 'not played') }],
  ['a Paxos that proposes by itself', { instances: 0 }, { checked: DECREE.slice(0, -1), traces: traces('passed') }],
])('%s passes with limits alone', (_, target, result) => {
  const report = reportOf(target, result);
  expect(report).toMatchObject({ verdict: 'passed', warnings: [] });
  expect(reportLists(report).map(({ title }) => title)).toEqual(['Limits of this test']);
});

it.each<[...Case, string]>([
  ['a store without reports', {}, {}, 'Agreement was not'],
  ['a Raft that reports no log', {}, { checked: RAFT.filter((name) => name !== 'LogMatching') }, 'LogMatching was not'],
  ['a Paxos store without labels', {}, { checked: COMMITS, sort: 'paxos' }, 'PromiseKept was not'],
  ['a store whose recovery is unknown', {}, { checked: RAFT, recovery: 'needed' }, 'could not tell'],
])('%s passes with a warning, which is shown once', (_, target, result, text) => {
  const report = reportOf(target, result);
  const lists = reportLists(report);
  expect([report.verdict, report.warnings[0]]).toEqual(['passed', expect.stringContaining(text)]);
  expect(lists.at(-1)).toEqual({ title: 'Not checked', items: report.warnings });
  expect(lists.flatMap(({ items }) => items).sort()).toEqual(report.unchecked.toSorted());
  expect(concludeTest(report.findings!, { strict: true }, asFlag).conclusion).toMatchObject({
    state: 'incomplete',
    text: expect.stringMatching(new RegExp(`^Incomplete: --strict .*${text}`)),
  });
});

it.each<[string, Partial<RoundResult>, Demands, string]>([
  ['no labels', { checked: DECREE.slice(-2), traces: traces('not played') }, { requireLabels: false }, 'labels'],
  ['some labels', { checked: DECREE.slice(2), traces: traces('passed') }, { requireLabels: false }, 'labels'],
  [
    'few traces that fit',
    { checked: DECREE, traces: traces('passed', 'not played', 'not played') },
    { requireComplete: false },
    'complete',
  ],
])('a Paxos with %s is incomplete, unless an option accepts that', (_, result, demands, flag) => {
  const { verdict, findings } = reportOf(ONE, result);
  expect(verdict).toBe('incomplete');
  expect(concludeTest(findings!, {}, asFlag).conclusion.text).toMatch(new RegExp(`give --no-require-${flag}\\.$`));
  expect(concludeTest(findings!, { ...demands, strict: true }, asFlag).text).toMatch(/^Passed: .* Accepted: /);
});
