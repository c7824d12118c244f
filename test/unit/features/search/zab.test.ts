import { describe, expect, test } from 'vitest';
import { createHeader } from '#cluster/setup/run.ts';
import type { Command } from '#cluster/commands/commands.ts';
import type { ExploreRequest } from '#features/search/job.ts';
import type { Exploration } from '#features/search/explore/explore-job.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { explored as searched } from '#test/support/explored.ts';
import { SLOW } from '#test/support/tiers.ts';

const usual: ExploreRequest = {
  type: 'explore',
  protocol: 'zab',
  mutant: null,
  nodes: 3,
  proposers: 2,
  values: 1,
  rounds: 1,
  crashes: 0,
  statesMax: 400_000,
  symmetry: true,
  reduction: true,
  from: null,
};

const explored = (change: Partial<ExploreRequest>): Exploration => searched({ ...usual, ...change });

function unreached({ sometimes }: Exploration): readonly string[] {
  return sometimes.filter(({ seen }) => !seen).map(({ name }) => name);
}

test.each<[string, Partial<ExploreRequest>, readonly string[]]>([
  [
    'three servers in one epoch, with a crash or a broken connection',
    { crashes: 1 },
    ['two leaders', 'another history', 'handed on'],
  ],
  [
    'two servers in two epochs, and two requests',
    { nodes: 2, values: 2, rounds: 2, crashes: 1 },
    ['two leaders', 'another history'],
  ],
])('a complete search finds no violation: %s', SLOW, (_, change, unseen) => {
  const exploration = explored(change);
  expect(exploration.complete).toBe(true);
  expect(exploration.counterexample).toBeNull();
  expect(unreached(exploration)).toEqual(unseen);
});

/** The first check that each mutant fails. */
const broken: Record<string, string> = {
  'accepted-epoch-not-saved': 'EpochNeverFalls',
  'current-epoch-not-saved': 'HistoryDurable',
  'history-told-before-saved': 'HistoryDurable',
  'proposal-told-before-saved': 'HistoryDurable',
  'committed-by-the-leader-alone': 'CommittedByQuorum',
  'operation-nobody-asked-for': 'Integrity',
};

describe('the search finds each mutant, and the live checks confirm it', () => {
  test.each(Object.entries(broken))('the mutant %s is found', (mutant, check) => {
    const { counterexample } = explored({ mutant });
    expect([counterexample!.check, counterexample!.finding.violation.check]).toEqual([check, check]);
    expect(counterexample!.finding.run.header.mutant).toBe(mutant);
  });

  test.each<[string, string, Partial<ExploreRequest>]>([
    ['truncates-too-much', 'CommittedHistory', {}],
    ['established-without-a-quorum', 'CommittedByQuorum', { crashes: 1 }],
  ])('the mutant %s is found in two epochs', (mutant, check, change) => {
    expect(explored({ mutant, nodes: 2, rounds: 2, ...change }).counterexample!.finding.violation.check).toBe(check);
  });
});

function runAfter(mutant: string | undefined, ...commands: readonly Command[]): ExploreRequest['from'] {
  const header = createHeader(protocolNamed('zab'), {
    nodes: 3,
    clients: 1,
    seed: 3,
    config: { load: { sessions: 0 } },
    ...(mutant !== undefined && { mutant }),
  });
  const cluster = new InlineCluster(header);
  cluster.runUntil(8_000_000);
  for (const command of commands) {
    cluster.command(command);
    cluster.runUntil(cluster.now + 1_000_000);
  }
  return { ...cluster.run(), end: { at: cluster.now, seq: cluster.scheduler.log.seq } };
}

const put = (value: string): Command => ({
  type: 'request',
  node: 16,
  request: { type: 'operate', operation: { type: 'put', key: 'x', value }, server: 3 },
});

describe('a search that starts from a run', () => {
  test.each<[string, readonly Command[]]>([
    ['with a proposal in flight', [put('red')]],
    [
      'with a partition that is about to break connections',
      [
        {
          type: 'partition',
          groups: [
            [1, 2],
            [3, 16],
          ],
        },
        put('red'),
      ],
    ],
    ['with a server that is down', [put('red'), { type: 'crash', node: 2, point: 'now' }]],
  ])('a search from a run (%s) finds no violation', SLOW, (_, commands) => {
    const exploration = explored({ from: runAfter(undefined, ...commands), statesMax: 20_000 });
    expect(exploration.counterexample).toBeNull();
    expect(exploration.progress.distinct).toBeGreaterThan(500);
    expect(unreached(exploration)).not.toContain('committed');
  });

  test('a search that starts from a run gives a counterexample that extends the journal of the run', () => {
    const from = runAfter('truncates-too-much', put('red'), put('blue'))!;
    const { counterexample } = explored({ mutant: 'truncates-too-much', from, statesMax: 200_000 });
    const { finding } = counterexample!;
    expect(finding.violation.check).toBe('CommittedHistory');
    expect(finding.run.journal.slice(0, from.journal.length)).toEqual(from.journal);
  });
});
