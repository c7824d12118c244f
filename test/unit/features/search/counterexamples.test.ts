import { describe, expect, test } from 'vitest';
import type { ExploreRequest, JobUpdate } from '#features/search/job.ts';
import { Exploration, exploreJob } from '#features/search/explore/explore-job.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { replayTo } from '#cluster/inline/replay.ts';
import { ONLY_STUCK } from '#test/support/protocols/mutant-tests.ts';
import { mutantsOf } from '#protocols/kits.ts';
import { ProtocolError } from '#protocols/kit/protocol.ts';
import { parseScenario } from '#scenario/parse.ts';
import { explored as searched } from '#test/support/explored.ts';
import { SLOW, slowUnless } from '#test/support/tiers.ts';

const usual: ExploreRequest = {
  type: 'explore',
  protocol: 'paxos',
  mutant: null,
  nodes: 3,
  proposers: 2,
  values: 2,
  rounds: 2,
  crashes: 1,
  statesMax: 300_000,
  symmetry: true,
  reduction: true,
  from: null,
};

const explored = (change: Partial<ExploreRequest>): Exploration => searched({ ...usual, ...change });

/** For each mutant: the first check to fail and the length of the shortest counterexample. */
const shortest: Record<string, readonly [check: string, length: number]> = {
  'quorum-of-one': ['Agreement', 2],
  'quorums-that-do-not-meet': ['Agreement', 4],
  'ballot-reused-after-restart': ['BallotsUnique', 2],
  'older-promise-counted': ['ShowsSafeAt', 4],
  'reported-votes-ignored': ['ShowsSafeAt', 6],
  'any-reported-value': ['ShowsSafeAt', 9],
  'two-values-at-a-ballot': ['OneValuePerBallot', 3],
  'value-nobody-wanted': ['Validity', 5],
  'round-saved-too-late': ['BallotsUnique', 1],
  'chosen-before-quorum': ['ChosenByQuorum', 4],
  'ballots-added-up': ['ChosenByQuorum', 7],
  'copy-counted': ['ChosenByQuorum', 5],
  'accept-without-ballot-check': ['P1a', 5],
  'lower-prepare-answered': ['PromisedNeverFalls', 3],
  'promise-not-stored': ['PromiseTruthful', 1],
  'vote-not-stored': ['VoteDurable', 3],
  'promise-not-raised-by-vote': ['PromisedNeverFalls', 4],
  'promise-not-saved': ['PromiseTruthful', 1],
  'vote-not-saved': ['VoteDurable', 3],
  'promise-told-before-saved': ['PromiseTruthful', 1],
  'vote-told-before-saved': ['VoteDurable', 3],
  'promise-hides-vote': ['PromiseTruthful', 4],
  'promise-lost-by-refusing': ['PromisedNeverFalls', 4],
  'disk-lost-at-restart': ['BallotsUnique', 2],
  'promises-lost-at-restart': ['PromisedNeverFalls', 3],
  'votes-lost-at-restart': ['PromiseTruthful', 4],
  'one-phase-changing-votes': ['Agreement', 4],
};

describe('the search finds each mutant, and the live checks confirm it', () => {
  // This mutant needs three ballots; disabling nacks and crashes keeps the search small.
  const given = (mutant: string): Partial<ExploreRequest> => ({
    mutant,
    ...(mutant === 'any-reported-value' && { config: { nacks: false }, crashes: 0 }),
  });
  // The search checks only safety, which some mutants preserve.
  const broken = mutantsOf('paxos').filter(({ control, name }) => control !== true && !ONLY_STUCK.includes(name));
  test('the table lists every mutant', () => expect(broken.map(({ name }) => name)).toEqual(Object.keys(shortest)));
  for (const [mutant, [, length]] of Object.entries(shortest)) {
    test(`the mutant ${mutant} is found`, slowUnless(length <= 3), () => {
      const { counterexample } = explored(given(mutant));
      const { finding, steps, check } = counterexample!;
      expect([check, steps.length]).toEqual(shortest[mutant]);
      expect(finding.violation.check).toBe(check);
      expect(finding.run.header.mutant).toBe(mutant);
      expect(finding.end.seq).toBeGreaterThan(finding.violation.events.at(-1)!);
      const cluster = new InlineCluster(finding.run.header);
      const replaying = replayTo(cluster, finding.run.journal, finding.end);
      let next = replaying.next();
      while (next.done !== true) next = replaying.next();
      expect(next.value).toBeNull();
      expect(cluster.scheduler.violations.map((violation) => violation.check)).toContain(check);
      if (finding.scenario !== null) expect(parseScenario(finding.scenario, 'found.yaml').mutant).toBe(mutant);
    });
  }

  test('final votes without phase 1 never choose two values', () => {
    const { complete, counterexample } = explored({ mutant: 'one-phase-final-votes', rounds: 1 });
    expect([complete, counterexample]).toEqual([true, null]);
  });

  test.each(
    mutantsOf('paxos')
      .filter(({ control }) => control === true)
      .map(({ name }) => name),
  )('the harmless %s has no counterexample', SLOW, (mutant) => {
    const harmless = explored({ mutant, rounds: 1, values: 1 });
    expect(harmless.complete).toBe(true);
    expect(harmless.counterexample).toBeNull();
  });
});

test.each([
  { symmetry: false, reduction: false },
  { symmetry: true, reduction: true },
])('quorums of one violate Agreement in two steps: %o', (how) => {
  const config = { quorum: { type: 'counted', phase1: 1, phase2: 1 } };
  const { counterexample } = explored({ config, crashes: 0, ...how });
  expect(counterexample!.check).toBe('Agreement');
  expect(counterexample!.steps).toHaveLength(2);
  expect(counterexample!.finding.violation.check).toBe('Agreement');
});

describe('a search that starts from a run', () => {
  function begun(mutant: string): InlineCluster {
    const { finding } = explored({ mutant }).counterexample!;
    const cluster = new InlineCluster({ ...finding.run.header });
    cluster.runUntil(100_000);
    cluster.command({ type: 'propose', node: 1, value: 'mine', slot: 1 });
    cluster.runUntil(200_000);
    cluster.command({ type: 'crash', node: 3, point: 'now' });
    cluster.runUntil(300_000);
    return cluster;
  }

  test('a search that starts from a run gives a counterexample that extends the journal of the run', SLOW, () => {
    const cluster = begun('reported-votes-ignored');
    const from = { ...cluster.run(), end: { at: cluster.now, seq: cluster.scheduler.log.seq } };
    const { counterexample } = explored({ mutant: 'reported-votes-ignored', from, crashes: 0 });
    const { finding, steps } = counterexample!;
    expect(finding.violation.check).toBe('ShowsSafeAt');
    expect(finding.run.journal.slice(0, from.journal.length)).toEqual(from.journal);
    expect(finding.run.journal.length).toBeGreaterThan(from.journal.length);
    expect(finding.violation.text).toContain('mine');
    expect(steps.length).toBeGreaterThan(0);
  });

  test('a search that starts from a run accounts for earlier events and raises no false alarm', SLOW, () => {
    const { header } = explored({ mutant: 'quorum-of-one' }).counterexample!.finding.run;
    const { mutant: _, ...right } = header;
    const cluster = new InlineCluster({
      ...right,
      config: { ...(right.config as object), quorum: { type: 'majority' } },
    });
    cluster.runUntil(100_000);
    cluster.command({ type: 'propose', node: 1, value: 'mine', slot: 1 });
    cluster.runUntil(250_000);
    cluster.command({ type: 'propose', node: 2, value: 'other', slot: 1 });
    cluster.runUntil(450_000);
    const from = { ...cluster.run(), end: { at: cluster.now, seq: cluster.scheduler.log.seq } };
    const later = explored({ from, statesMax: 20_000 });
    expect(later.counterexample).toBeNull();
    expect(later.progress.distinct).toBeGreaterThan(100);
  });
});

test.each([
  ['promise-not-stored', 8],
  ['disk-lost-at-restart', 7],
])('a search for Agreement alone continues past the other violations of %s', SLOW, (mutant, length) => {
  const { counterexample } = explored({ mutant, only: ['Agreement'] });
  const { check, steps, finding } = counterexample!;
  expect([check, steps.length, finding.violation.check]).toEqual(['Agreement', length, 'Agreement']);
});

test('the job reports progress, its finding and its result', SLOW, () => {
  const news: JobUpdate[] = [];
  const job = exploreJob({ ...usual, mutant: 'ballots-added-up' });
  let next = job.next();
  for (; next.done !== true; next = job.next()) news.push(next.value);
  expect(news[0]).toMatchObject({ type: 'progress', progress: { done: null } });
  expect(news.filter(({ type }) => type === 'finding')).toHaveLength(1);
  expect(next.value.complete).toBe(false);
  expect(next.value.progress.counts.map(({ name }) => name)).toEqual([
    'distinct states',
    'generated',
    'depth',
    'frontier',
    'bytes',
  ]);
  // Job messages must be able to cross threads.
  expect(structuredClone(news)).toEqual(news);
});

test.each<[string, Partial<ExploreRequest>, string]>([
  ['another protocol', { protocol: 'twophase' }, 'twophase cannot be explored; paxos, multipaxos, raft, zab can'],
  ['no such mutant', { mutant: 'nothing' }, 'has none called "nothing"'],
  [
    'no such property',
    { only: ['Agreement', 'Nothing'] },
    'there is no property "Nothing"; there are Agreement, Validity',
  ],
  ['more proposers than nodes', { nodes: 2, proposers: 3 }, '2 nodes cannot have 3 proposers'],
])('%s is refused', (_, change, text) => {
  expect(() => new Exploration({ ...usual, ...change })).toThrow(ProtocolError);
  expect(() => new Exploration({ ...usual, ...change })).toThrow(text);
});

test('an adaptive timeout changes only timing, so the search finds the same states', SLOW, () => {
  const [adaptive, fixed] = [true, false].map((adaptiveTimeout) =>
    explored({ config: { adaptiveTimeout }, proposers: 1, rounds: 2, values: 1, crashes: 0 }),
  );
  expect([adaptive.complete, adaptive.counterexample]).toEqual([true, null]);
  expect(adaptive.progress.distinct).toBeGreaterThan(100);
  expect(adaptive.progress.distinct).toBe(fixed.progress.distinct);
});
