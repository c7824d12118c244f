import { expect, test } from 'vitest';
import { search } from '#features/search/spec/search.ts';
import { quorumsOf } from '#protocols/kit/spec/quorums.ts';
import type { ZabScope } from '#protocols/zab/spec/layout.ts';
import { zabSpecMutants } from '#protocols/zab/spec/mutants.ts';
import { zabSpec } from '#protocols/zab/spec/zab.ts';

function scope(servers: number, values: number, epochs: number, entries: number): ZabScope {
  return { servers, values, epochs, entries, quorums: quorumsOf({ type: 'majority' }, servers) };
}

test.each<[string, ZabScope, readonly number[]]>([
  ['two servers, two epochs, one transaction', scope(2, 1, 2, 1), [168, 291, 11]],
  ['three servers, two epochs, one transaction', scope(3, 1, 2, 1), [14_881, 50_329, 16]],
  ['three servers, two epochs, two transactions', scope(3, 1, 2, 2), [40_855, 173_836, 18]],
])('the ZAB specification holds: %s', (_, where, counts) => {
  const { violation, complete, distinct, generated, depth } = search(zabSpec(where));
  expect([violation, complete]).toEqual([null, true]);
  expect([distinct, generated, depth]).toEqual(counts);
});

const rulesOf = (name: string) => zabSpecMutants.find((mutant) => mutant.name === name)!.rules;

test.each<[string, ZabScope, string, number]>([
  ['accepts-twice', scope(3, 1, 2, 1), 'OneLeaderPerEpoch', 6],
  ['histories-not-compared', scope(3, 1, 2, 1), 'PrimaryIntegrity', 9],
  ['nothing-removed', scope(3, 1, 2, 2), 'PrimaryOrder', 13],
  ['order-not-kept', scope(3, 1, 2, 1), 'PrimaryIntegrity', 10],
])('the mutant %s is found', (name, where, property, length) => {
  const { violation } = search(zabSpec(where, rulesOf(name)));
  expect([violation!.property, violation!.trace.length]).toEqual([property, length]);
});

test('adopting an epoch before its history loses a committed transaction within three epochs', () => {
  const ways = [
    'Accept(s1, s1, 1)',
    'Accept(s2, s1, 1)',
    'BeginEpoch(s1, 1)',
    'TakeHistory(s2, 1, 0)',
    'Propose(1, v1)',
    'Accept(s1, s1, 2)',
    'TakeHistory(s2, 1, 1)',
    'Accept(s3, s1, 2)',
    'BeginEpoch(s1, 2)',
    'TakeEpoch(s3, 2)',
    'Accept(s3, s3, 3)',
    'Accept(s2, s3, 3)',
    'BeginEpoch(s3, 3)',
  ];
  const spec = zabSpec(scope(3, 1, 3, 1), rulesOf('epoch-before-history'));
  let state = spec.initial();
  for (const way of ways) {
    const next = new Int32Array(spec.words);
    let found: Int32Array | null = null;
    spec.successors(state, {
      next,
      step: (action) => void (spec.describe(action, state) === way && (found = next.slice())),
      stutter: () => undefined,
    });
    expect(found, way).not.toBeNull();
    state = found!;
  }
  expect(spec.invariants.filter(({ holds }) => !holds(state)).map(({ name }) => name)).toEqual(['PrimaryIntegrity']);
});
