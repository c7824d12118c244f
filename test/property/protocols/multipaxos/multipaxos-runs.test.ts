// @module-tag slow
import { describe, expect, it } from 'vitest';
import type { Command } from '#cluster/commands/commands.ts';
import { createHeader } from '#cluster/setup/run.ts';
import type { TimedCommand } from '#cluster/script/scripted.ts';
import { completeNetwork } from '#cluster/network/settings.ts';
import { multipaxos } from '#protocols/multipaxos/machine/multipaxos.ts';
import { checkRun, type CheckedLogRun } from '#test/support/protocols/log-check.ts';
import { logRun } from '#test/support/random/log-run.ts';
import { randomRun, type RandomRun } from '#test/support/random/random-run.ts';
import { breadth, searchSeeds } from '#test/support/breadth.ts';

const SEEDS_PER_TEST = 50;
const SECONDS = 8;
const shares = (seeds: number): number[] =>
  Array.from({ length: seeds / SEEDS_PER_TEST }, (_, i) => i * SEEDS_PER_TEST + 1);

const coveredCases = new Set<string>();
let answered = 0;
let unknown = 0;

function note(checked: CheckedLogRun): void {
  answered += checked.answered;
  if (checked.linearizable === null) unknown++;
  const terms = new Set<number>();
  for (const event of checked.events) {
    if (event.type === 'start') coveredCases.add(`start: ${event.disk}`);
    else if (event.type === 'chosen') coveredCases.add(`chosen: ${event.sort}`);
    else if (event.type === 'apply') coveredCases.add(`apply: ${event.by}`);
    else if (event.type === 'lead' && event.on) terms.add(event.node);
    else coveredCases.add(event.type);
  }
  if (terms.size > 2) coveredCases.add('several leaders');
}

describe('in random Multi-Paxos runs', () => {
  it.each(shares(breadth(SEEDS_PER_TEST, 500)))(
    'invariants hold and histories are linearizable (seeds from %i)',
    (from) => {
      for (let seed = from; seed < from + SEEDS_PER_TEST; seed++) {
        const checked = checkRun(logRun(seed, SECONDS, { reads: ['log', 'quorum'] }), true);
        expect(checked.wrong, `seed ${seed}`).toEqual([]);
        note(checked);
      }
    },
  );

  it.each(shares(breadth(SEEDS_PER_TEST, 200)))(
    'invariants hold with any network, configuration and command (seeds from %i)',
    (from) => {
      for (let seed = from; seed < from + SEEDS_PER_TEST; seed++) {
        const checked = checkRun(randomRun(seed, SECONDS, { protocol: 'multipaxos' }), false);
        expect(checked.wrong, `seed ${seed}`).toEqual([]);
      }
    },
  );

  it.each(shares(breadth(SEEDS_PER_TEST, 200)))(
    'lease reads are linearizable while clocks are accurate (seeds from %i)',
    (from) => {
      for (let seed = from; seed < from + SEEDS_PER_TEST; seed++) {
        // Freezes and slow disks are excluded too, because a blocked node notices the end of its lease too late.
        const checked = checkRun(
          logRun(seed, SECONDS, { reads: ['lease'], without: ['clock', 'freeze', 'slow-disk'] }),
          true,
        );
        expect(checked.wrong, `seed ${seed}`).toEqual([]);
      }
    },
  );

  it('the seeds cover every event kind and answer enough operations', () => {
    const wanted = [
      ...[
        'start: new',
        'start: kept',
        'start: erased',
        'apply: log',
        'apply: snapshot',
        'chosen: command',
        'chosen: no-op',
        'chosen: members',
      ],
      ...[
        'several leaders',
        'members',
        'added',
        'removed',
        'crash',
        'lost',
        'duplicate',
        'partition',
        'cut',
        'fault',
        'synced',
      ],
    ];
    expect(wanted.filter((one) => !coveredCases.has(one))).toEqual([]);
    expect(answered).toBeGreaterThan(breadth(1000, 10_000));
    expect(unknown).toBeLessThan(breadth(3, 30));
  });
});

describe('the linearizability check', () => {
  it('the linearizability check catches local reads in random runs', () => {
    const isCaught = (seed: number) =>
      checkRun(logRun(seed, SECONDS, { reads: ['local'] }), false).linearizable === false;
    expect(searchSeeds(100, 92).some(isCaught)).toBe(true);
  });

  const partitionedLeader = (reads: string, rate: number) => checkRun(partitionedLeaderRun(reads, rate), false);

  it('the linearizability check catches local reads and slow-clock lease reads at a partitioned leader', () => {
    expect(partitionedLeader('local', 1)).toMatchObject({ wrong: [], answered: 3, linearizable: false });
    expect(partitionedLeader('lease', 0.1)).toMatchObject({ wrong: [], answered: 3, linearizable: false });
  });

  it('the history stays linearizable when a partitioned leader refuses a read for lack of a lease or quorum', () => {
    expect(partitionedLeader('lease', 1)).toMatchObject({ wrong: [], answered: 2, linearizable: true });
    expect(partitionedLeader('quorum', 0.1)).toMatchObject({ wrong: [], answered: 2, linearizable: true });
    expect(partitionedLeader('log', 0.1)).toMatchObject({ wrong: [], answered: 2, linearizable: true });
  });
});

/** Leader n1, whose clock runs at `rate`, is cut off with c1. The others write, then c1 reads at n1. */
function partitionedLeaderRun(reads: string, rate: number): RandomRun {
  const header = createHeader(multipaxos, {
    nodes: 3,
    clients: 2,
    seed: 7,
    network: completeNetwork({ latency: { distribution: 'constant', min: 10_000 } }),
    config: {
      reads,
      lease: 2_000_000,
      heartbeat: 500_000,
      electionMin: 3_000_000,
      electionMax: 4_000_000,
      load: { sessions: 0 },
    },
  });
  const at = (seconds: number, command: Command): TimedCommand => ({ at: seconds * 1_000_000, command });
  const ask = (seconds: number, node: number, server: number, operation: object): TimedCommand =>
    at(seconds, { type: 'request', node, request: { type: 'operate', operation, server } });
  const script = [
    at(0.001, { type: 'request', node: 1, request: { type: 'campaign' } }),
    ask(2, 16, 1, { type: 'put', key: 'x', value: 'old' }),
    at(3, { type: 'fault', node: 1, fault: 'clock', settings: { rate } }),
    at(4, {
      type: 'partition',
      groups: [
        [1, 16],
        [2, 3, 17],
      ],
    }),
    ask(10, 17, 2, { type: 'put', key: 'x', value: 'new' }),
    ask(13, 16, 1, { type: 'get', key: 'x' }),
  ];
  return { header, script, until: 20_000_000 };
}
