import { expect, test } from 'vitest';
import { fuzzConclusion, type FuzzEnding } from '#features/fuzz/fuzz-conclusion.ts';
import { labelChecks } from '#protocols/program/labels/unchecked.ts';
import { exitCodeFor } from '#session/launch/exit-codes.ts';
import { successes } from '#features/fuzz/program/target.ts';

const all = (named: readonly { readonly name: string }[], seen: boolean) =>
  Object.fromEntries(named.map(({ name }) => [name, seen]));
const usual: FuzzEnding = {
  runs: 20,
  asked: 20,
  failed: [],
  live: 16,
  histories: { checked: 20, unknown: 0 },
  sometimes: { chosen: true, 'slow disk': false },
};
const store = { program: { answered: 90 }, sometimes: { chosen: false, LogMatching: false, ...all(successes, true) } };
const paxos = (isLabelled: boolean) => ({
  program: { instances: 1, answered: 9 },
  sometimes: { chosen: true, ...all(labelChecks, isLabelled) },
});
const codeOf = (ending: Partial<FuzzEnding>, demands = {}) =>
  exitCodeFor(fuzzConclusion({ ...usual, ...ending }, demands));

test.each<[string, Partial<FuzzEnding>]>([
  ['some runs were promised no progress', {}],
  ['no run was promised progress', { live: 0 }],
  ['a store reports nothing', store],
  ['a Paxos has labels', paxos(true)],
  ['a check that does not count gave up', { histories: { checked: 20, unknown: 1 }, only: ['Agreement'] }],
  ['the signal came after the last run', { interrupted: true }],
])('fuzzing passes if %s', (_, ending) => expect(codeOf(ending)).toBe(0));

test.each<[string, Partial<FuzzEnding>, string]>([
  ['runs are missing', { runs: 19 }, 'requireComplete'],
  ['a history check gave up', { histories: { checked: 20, unknown: 1 } }, 'requireComplete'],
  ['nothing was decided', { sometimes: { chosen: false } }, 'requireEvidence'],
  ['--only names a check without evidence', { ...store, only: ['LogMatching'] }, 'requireEvidence'],
  ['--only Liveness was never judged', { live: 0, only: ['Liveness'] }, 'requireEvidence'],
  ['a Paxos has no labels', paxos(false), 'requireLabels'],
  ['one kind of request never succeeds', { ...store, sometimes: all(successes.slice(1), true) }, 'requireService'],
  ['a program never got as far as healing', { ...store, live: 0 }, 'requireService'],
])('fuzzing is incomplete if %s, unless that is accepted', (_, ending, requirement) => {
  expect([codeOf(ending), codeOf(ending, { [requirement]: false })]).toEqual([7, 0]);
});

test('an interrupted job never passes, and a violation outweighs it', () => {
  const stopped = { runs: 3, interrupted: true };
  expect(codeOf(stopped, { requireComplete: false })).toBe(130);
  expect(codeOf({ ...stopped, failed: ['Linearizability'] })).toBe(6);
});
