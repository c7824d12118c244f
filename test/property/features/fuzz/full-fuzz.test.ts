/** The full fuzz plan raises no false alarms, and its findings shrink, save and replay. */
import { describe, expect, test } from 'vitest';
import { foundersOf } from '#cluster/setup/deployment.ts';
import { givenProtocols } from '#cluster/setup/given.ts';
import { executing } from '#features/fuzz/execute.ts';
import { findingOf } from '#features/fuzz/finding.ts';
import { sampleFuzzRun } from '#features/fuzz/fuzz-run.ts';
import { unfinishedIn } from '#features/fuzz/unfinished.ts';
import { withoutServerCandidates } from '#features/fuzz/shrink/clusters.ts';
import { cutShort } from '#features/fuzz/shrink/commands.ts';
import { shrinking } from '#features/fuzz/shrink/shrink.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { finish, replayTo } from '#cluster/inline/replay.ts';
import { faceOf, mutants, protocolNamed } from '#protocols/kits.ts';
import { fuzzable } from '#protocols/proofs.ts';
import { breadth, sample } from '#test/support/breadth.ts';
import { hunt } from '#test/support/protocols/mutant-hunt.ts';
import { outcome, played, runOf } from '#test/support/scenarios.ts';
import { SLOW } from '#test/support/tiers.ts';

function runsOf(protocol: string, count: number, target = {}) {
  return Array.from({ length: count }, (_, index) =>
    sampleFuzzRun({ protocol, mutant: null, plan: 'full', ...target }, index + 1),
  );
}

describe.each(fuzzable)('%s', (protocol) => {
  test('the first runs of the correct protocol have no violations', () => {
    expect(runsOf(protocol, 3).flatMap((run) => finish(executing(run)).violation ?? [])).toEqual([]);
  });

  test('the correct protocol has no violations, and most runs complete their work', SLOW, () => {
    const executed = runsOf(protocol, breadth(12, 75)).map((run) => finish(executing(run)));
    expect(executed.flatMap(({ violation }) => violation ?? [])).toEqual([]);
    expect(executed.filter(({ live }) => live).length).toBeGreaterThan(executed.length / 2);
  });

  test.each([1, 2, 4])('every run has the requested %i servers and at least one voter', (nodes) => {
    for (const { header } of runsOf(protocol, 30, { nodes })) {
      expect(header.nodes).toHaveLength(nodes);
      expect(foundersOf(header)).not.toEqual([]);
    }
  });
});

test.each(givenProtocols.map(({ name }) => name))(
  'the given states drawn for %s are valid and varied',
  SLOW,
  (protocol) => {
    const count = breadth(200, 5000);
    const states = runsOf(protocol, count).flatMap(({ header }) => (header.given ? JSON.stringify(header.given) : []));
    expect(new Set(states).size).toBeGreaterThan(count / 10);
  },
);

test.each(
  sample(
    mutants.filter(({ control }) => control !== true),
    0,
  ),
)('the full plan catches $protocol $name', (mutant) => {
  expect(hunt(mutant, 0, 5_000, 1, 'full').found).not.toBeNull();
});

test.each(
  sample(
    mutants.filter(({ control }) => control === true),
    0,
  ),
)('the full plan does not flag the harmless $protocol $name', SLOW, (mutant) => {
  expect(hunt(mutant, 0, breadth(15, 50), 1, 'full').found?.violation).toBeUndefined();
});

test('a lagging non-voting member counts as unfinished work', () => {
  const viewOf = (memberStatus: string, applied: number) => ({
    roles: [],
    slots: [],
    replica: { memberStatus, applied, members: [1] },
  });
  const owed = (applied: number) =>
    unfinishedIn(
      faceOf(protocolNamed('raft')),
      new Map([
        [1, viewOf('member', 5)],
        [2, viewOf('non-voting', applied)],
      ]),
      [1, 2],
    );
  expect(owed(3)?.text).toContain('n2 has not applied');
  expect(owed(5)).toBeNull();
});

describe('findings', () => {
  const runWith = (protocol: string, mutant: string, fields: readonly string[]) =>
    runsOf(protocol, 400, { mutant }).filter(({ header }) => fields.every((field) => field in header));

  test.each([
    ['paxos', 'promise-hides-vote', ['given', 'regions']],
    ['raft', 'vote-told-before-saved', ['given', 'regions', 'nonVoting']],
    ['multipaxos', 'chosen-before-quorum', ['regions', 'nonVoting']],
  ])('a violation of %s %s with %j shrinks, replays, and recurs in its scenario', SLOW, (protocol, mutant, fields) => {
    const fuzzed = runWith(protocol, mutant, fields).find((run) => finish(executing(run)).violation !== null)!;
    const executed = finish(executing(fuzzed));
    const found = { fuzzed, executed, violation: executed.violation! };
    const small = finish(shrinking(found));
    expect(small.executed.end.seq).toBeLessThanOrEqual(executed.end.seq);
    expect(small.fuzzed.header.regions).toBeUndefined();
    for (const { run, end, violation, scenario } of [found, small].map((one) => findingOf(one, 1, null))) {
      const replayed = new InlineCluster(run.header);
      finish(replayTo(replayed, run.journal, end));
      expect(replayed.scheduler.violations[0]?.check).toBe(violation.check);
      const again = runOf(scenario!, 'finding.yaml');
      expect(outcome(again, played(again)).map(({ state }) => state)).toEqual(['met']);
    }
  });

  test('a stale read found with a fault schedule is shortened to a script that ends with the read', SLOW, () => {
    const { found } = hunt({ protocol: 'zab', name: 'old-pong-confirms-read' }, 13, 100);
    const [short] = cutShort(found!);
    const { violation, end } = finish(executing(short!));
    expect([short!.steering, violation?.check]).toEqual([undefined, 'Linearizability']);
    expect(end.seq).toBeLessThan(found!.executed.end.seq);
  });

  test('removing a server renumbers regions and non-voting members', () => {
    const [run] = runsOf('zab', 1, { nodes: 4 });
    const regions = [
      { name: 'north', nodes: [1, 2, 16], roundTrips: [0, 5] },
      { name: 'south', nodes: [3, 4, 17], roundTrips: [5, 0] },
    ];
    const [smaller] = withoutServerCandidates({ ...run!, header: { ...run!.header, regions, nonVoting: [2, 4] } }, 2);
    expect(smaller!.header).toMatchObject({
      nodes: [1, 2, 3],
      nonVoting: [3],
      regions: [{ nodes: [1, 16] }, { nodes: [2, 3, 17] }],
    });
    expect(withoutServerCandidates({ ...run!, header: { ...run!.header, nonVoting: [2, 3, 4] } }, 1)).toEqual([]);
  });
});
