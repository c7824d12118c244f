import { describe, expect, test } from 'vitest';
import type { ExploreRequest } from '#features/search/job.ts';
import { Exploration } from '#features/search/explore/explore-job.ts';
import { mutantsOf } from '#protocols/kits.ts';
import { explored as searched } from '#test/support/explored.ts';
import { sample } from '#test/support/breadth.ts';
import { SLOW } from '#test/support/tiers.ts';

const usual: ExploreRequest = {
  type: 'explore',
  protocol: 'multipaxos',
  mutant: null,
  nodes: 3,
  proposers: 2,
  values: 2,
  rounds: 1,
  crashes: 0,
  statesMax: 100_000,
  symmetry: true,
  reduction: true,
  from: null,
};

const explored = (change: Partial<ExploreRequest>): Exploration => searched({ ...usual, ...change });

function unreached({ sometimes }: Exploration): readonly string[] {
  return sometimes.filter(({ seen }) => !seen).map(({ name }) => name);
}

test.each<[string, Partial<ExploreRequest>, readonly string[]]>(
  sample(
    [
      // With two servers, a new leader learns of every vote, so it never fills a gap.
      ['two servers, two commands, every takeover', { nodes: 2, rounds: 2, statesMax: 1_000_000 }, ['fills a gap']],
      ['two servers that crash', { nodes: 2, rounds: 2, values: 1, crashes: 1, statesMax: 1_000_000 }, ['fills a gap']],
      [
        'chosen slots are announced immediately',
        { nodes: 2, values: 1, rounds: 2, config: { tellAtOnce: true } },
        ['two slots', 'fills a gap'],
      ],
    ],
    1,
    2,
  ),
)('a complete search finds no violation: %s', SLOW, (_, change, unseen) => {
  const exploration = explored(change);
  expect(exploration.complete).toBe(true);
  expect(exploration.counterexample).toBeNull();
  expect(unreached(exploration).filter((name) => !unseen.includes(name))).toEqual([]);
});

test('with three servers, the search reaches a second leader that takes over slots and fills a gap', SLOW, () => {
  const exploration = explored({});
  expect(exploration.counterexample).toBeNull();
  expect(unreached(exploration)).toEqual([]);
});

/** For each mutant: the first check to fail, and the counterexample's length. */
const shortest: Record<string, readonly [check: string, length: number]> = {
  'quorum-of-one': ['Agreement', 4],
  'quorums-that-do-not-meet': ['Agreement', 6],
  'ballot-reused-after-restart': ['BallotsUnique', 3],
  'round-saved-too-late': ['BallotsUnique', 1],
  'reported-votes-ignored': ['ShowsSafe', 8],
  'no-op-over-a-reported-slot': ['ShowsSafe', 7],
  'two-values-at-a-ballot': ['OneValuePerBallot', 4],
  'value-nobody-wanted': ['OneValuePerBallot', 4],
  'chosen-before-quorum': ['ChosenByQuorum', 3],
  'gap-skipped': ['AppliedInOrder', 8],
  'accept-without-ballot-check': ['P1a', 6],
  'lower-prepare-answered': ['PromisedNeverFalls', 3],
  'promise-not-stored': ['PromiseTruthful', 2],
  'vote-not-stored': ['VoteDurable', 5],
  'promise-not-saved': ['PromisedNeverFalls', 2],
  'vote-not-saved': ['VoteDurable', 5],
  'promise-told-before-saved': ['PromiseTruthful', 2],
  'vote-told-before-saved': ['VoteDurable', 5],
  'promise-hides-votes': ['PromiseTruthful', 6],
  'slots-above-not-reported': ['PromiseTruthful', 7],
  'disk-lost-at-restart': ['BallotsUnique', 3],
  'promise-lost-at-restart': ['PromisedNeverFalls', 3],
  'votes-lost-at-restart': ['PromiseTruthful', 6],
};

describe('the search finds each mutant, and the live checks confirm it', () => {
  test.each(Object.entries(shortest))('the mutant %s is found', (mutant, [check, length]) => {
    const { counterexample } = explored({ mutant, crashes: 1 });
    const { steps, finding } = counterexample!;
    expect([counterexample!.check, steps.length, finding.violation.check]).toEqual([check, length, check]);
    expect(finding.run.header.mutant).toBe(mutant);
  });

  test.each(
    mutantsOf('multipaxos')
      .filter(({ control }) => control === true)
      .map(({ name }) => name),
  )('the harmless %s has no counterexample', (mutant) => {
    const harmless = explored({ mutant, nodes: 2, values: 1, crashes: 1 });
    expect(harmless.complete).toBe(true);
    expect(harmless.counterexample).toBeNull();
  });
});

test('a Multi-Paxos search cannot start from a run', () => {
  const { run } = explored({ mutant: 'vote-not-stored' }).counterexample!.finding;
  expect(() => new Exploration({ ...usual, from: run })).toThrow('multipaxos can be explored from the beginning only');
});

test('a property that the search does not check is refused', () => {
  expect(() => new Exploration({ ...usual, only: ['SameState'] })).toThrow(
    'there is no property "SameState"; there are Agreement, ',
  );
  expect(new Exploration({ ...usual, only: ['AppliedInOrder'] }).complete).toBe(false);
});
