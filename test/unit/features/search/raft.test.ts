import { describe, expect, test } from 'vitest';
import { createHeader } from '#cluster/setup/run.ts';
import type { ExploreRequest } from '#features/search/job.ts';
import type { Exploration } from '#features/search/explore/explore-job.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { explored as searched } from '#test/support/explored.ts';
import { SLOW } from '#test/support/tiers.ts';

const usual: ExploreRequest = {
  type: 'explore',
  protocol: 'raft',
  mutant: null,
  nodes: 3,
  proposers: 2,
  values: 1,
  rounds: 2,
  crashes: 0,
  statesMax: 300_000,
  symmetry: true,
  reduction: true,
  from: null,
};

const explored = (change: Partial<ExploreRequest>): Exploration => searched({ ...usual, ...change });

function unreached({ sometimes }: Exploration): readonly string[] {
  return sometimes.filter(({ seen }) => !seen).map(({ name }) => name);
}

test.each<[string, Partial<ExploreRequest>, readonly string[]]>([
  ['three servers, two that can lead, two terms', {}, []],
  ['two servers that crash', { nodes: 2, crashes: 1 }, []],
  ['three servers that crash, one term', { crashes: 1, rounds: 1 }, ['two leaders', 'another log', 'finishes']],
])('a complete search finds no violation: %s', SLOW, (_, change, unseen) => {
  const exploration = explored(change);
  expect(exploration.complete).toBe(true);
  expect(exploration.counterexample).toBeNull();
  expect(unreached(exploration).filter((name) => !unseen.includes(name))).toEqual([]);
});

/** For each mutant: the first check to fail, the counterexample's length, and the live check's name if it differs. */
const shortest: Record<string, readonly [check: string, length: number, live?: string]> = {
  'logs-not-compared': ['LeaderCompleteness', 12],
  'vote-not-stored': ['OneVotePerTerm', 2],
  'own-vote-not-stored': ['ElectionSafety', 6],
  'older-vote-counted': ['ElectionSafety', 7],
  'term-not-saved': ['TermNeverFalls', 1],
  'log-cut-at-every-append': ['LeaderCompleteness', 12],
  'entries-told-before-saved': ['EntriesDurable', 4],
};

describe('the search finds each mutant, and the live checks confirm it', () => {
  test.each(Object.entries(shortest))('the mutant %s is found', SLOW, (mutant, [check, length, live = check]) => {
    const { counterexample } = explored({ mutant, crashes: 1 });
    const { steps, finding } = counterexample!;
    expect([counterexample!.check, steps.length, finding.violation.check]).toEqual([check, length, live]);
    expect(finding.run.header.mutant).toBe(mutant);
  });
});

test('a search that starts from a run reaches a second leader and finds no violation', () => {
  const cluster = new InlineCluster(
    createHeader(protocolNamed('raft'), { nodes: 3, seed: 3, config: { load: { sessions: 0 } } }),
  );
  cluster.runUntil(6_000_000);
  const { header, journal } = cluster.run();
  const from = { header, journal, end: { at: cluster.now, seq: cluster.scheduler.log.seq } };
  const exploration = explored({ from, statesMax: 20_000 });
  expect(exploration.counterexample).toBeNull();
  expect(exploration.progress.distinct).toBe(20_000);
  expect(unreached(exploration)).not.toContain('two leaders');
});
