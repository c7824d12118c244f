// @module-tag slow
/** Earlier engines forgot all but 2,000 slots, and counted votes in only 600. These runs go far beyond both. */
import { describe, expect, it } from 'vitest';
import { createRecheck } from '#cluster/checks/recheck.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { ENGINE_FORGETS_NOTHING } from '#protocols/kit/engine.ts';
import type { Violation } from '#protocols/kit/proofs/checker.ts';
import { eventsOf } from '#test/support/events.ts';
import { backdated } from '#test/support/older-run.ts';
import { outcome, played, runOf } from '#test/support/scenarios.ts';

const scenarioOf = (fields: object) =>
  runOf(JSON.stringify({ synod: 1, title: 'Old slots', nodes: 3, seed: 1, network: { latency: '1 ms' }, ...fields }));
const at = (seconds: number, type: string, fields: object = {}) => ({ at: `${seconds} s`, type, ...fields });
const checksIn = (violations: readonly Violation[], last: number) =>
  [...new Set(violations.filter(({ slot }) => slot > 0 && slot <= last).map(({ check }) => check))].sort();

const QUICK = { heartbeat: '20 ms', clientTimeout: '200 ms', load: { sessions: 4, pause: '2 ms', reads: 0 } };
const ELECTIONS = { electionMin: '100 ms', electionMax: '200 ms' };
const CONFIGS: Record<string, object> = {
  multipaxos: { ...QUICK, ...ELECTIONS },
  raft: { ...QUICK, ...ELECTIONS },
  zab: { ...QUICK, syncLimit: '200 ms', initLimit: '400 ms', voteAgain: '50 ms' },
};

/** Red is chosen in instance 1, and 3,000 instances follow. Then the given commands run, from 5 s on. */
const paxosWith = (late: object[], fields: object = {}) =>
  scenarioOf({
    protocol: 'paxos',
    network: { latency: '0.1 ms' },
    client: { enabled: false, interval: '1 ms', proposers: ['n1'] },
    commands: [
      at(0, 'partition', { groups: [['n1', 'n2'], ['n3']] }),
      at(0, 'propose', { node: 'n1', value: 'crimson', slot: 1 }),
      at(0.1, 'client', { settings: { enabled: true } }),
      at(3.2, 'client', { settings: { enabled: false } }),
      ...late,
    ],
    until: '8 s',
    ...fields,
  });
const secondProposal = (disk: string) => [
  at(5, 'crash', { node: 'n2' }),
  at(5.1, 'restart', { node: 'n2', disk }),
  at(5.2, 'partition', { groups: [['n1'], ['n2', 'n3']] }),
  at(5.3, 'propose', { node: 'n3', value: 'navy', slot: 1 }),
];

/** n3 misses all but the first slots. The given commands run from 4 s on. */
const logWith = (protocol: string, fields: { mutant?: string; config?: object }, late: object[] = []) =>
  scenarioOf({
    protocol,
    clients: 2,
    ...fields,
    config: { ...CONFIGS[protocol], ...fields.config },
    commands: [at(0.3, 'crash', { node: 'n3' }), ...late],
    until: '5 s',
  });

describe('Paxos', () => {
  it('every rule is judged in the first instance', () => {
    const { violations } = played(paxosWith(secondProposal('kept'), { mutant: 'reported-votes-ignored' })).scheduler;
    expect(checksIn(violations, 1)).toEqual(['Agreement', 'Consensus', 'Phase2a', 'ShowsSafeAt']);
  });

  it('conditions see the first instance, without the help of a check', () => {
    const expected = ['never two values', 'never navy chosen', 'n2 accepts navy'];
    const run = paxosWith(secondProposal('erased'), { expect: expected });
    const cluster = new InlineCluster(run.header, { checks: false });
    cluster.runUntil(run.until!);
    expect(outcome(run, cluster).map(({ state }) => state)).toEqual(['broken', 'broken', 'met']);
  });

  it('a script waits for a value in the first instance', () => {
    const commands = [...secondProposal('erased'), { when: 'navy chosen', type: 'crash', node: 'n1' }];
    const events = eventsOf(played(paxosWith(commands)).scheduler.log);
    expect(events.filter(({ type }) => type === 'crash')).toMatchObject([{ node: 2 }, { node: 1 }]);
  });

  it('a correct proposer in the first instance, after a restart, raises no alarm', () => {
    const expected = [
      'never a check violated',
      'never two values',
      'n3 learns crimson',
      'at least 2500 instances chosen',
    ];
    const run = paxosWith(secondProposal('kept'), { expect: expected });
    expect(outcome(run, played(run)).map(({ state }) => state)).toEqual(expected.map(() => 'met'));
  });

  it('a late window sees violations after the first hundred, and of a check that has failed before', () => {
    const erase = (seconds: number) => [
      at(seconds, 'crash', { node: 'n2' }),
      at(seconds + 0.1, 'restart', { node: 'n2', disk: 'erased' }),
    ];
    const commands = [
      ...erase(4),
      at(5, 'crash', { node: 'n3' }),
      at(5.5, 'crash', { node: 'n1' }),
      at(6, 'restart', { node: 'n1', disk: 'erased' }),
    ];
    const expected = [
      'never a check violated within 400 ms after n3 crashes',
      'never a check violated after n3 crashes',
    ];
    const run = paxosWith(commands, { expect: expected });
    expect(outcome(run, played(run)).map(({ state }) => state)).toEqual(['met', 'broken']);
  });
});

const ALONE = [at(4, 'crash', { node: 'n1' }), at(4, 'crash', { node: 'n2' }), at(4, 'restart', { node: 'n3' })];
const WITH_N2 = [...ALONE, at(4.1, 'restart', { node: 'n2' })];

it.each([
  { protocol: 'multipaxos', mutant: undefined, harm: 'Agreement', late: ALONE },
  { protocol: 'raft', mutant: 'logs-not-compared', harm: 'StateMachineSafety', late: WITH_N2 },
  { protocol: 'zab', mutant: 'histories-not-compared', harm: 'CommittedHistory', late: WITH_N2 },
])(
  '$protocol: harm in an old slot is found, and by the recheck of an earlier engine',
  ({ protocol, mutant, harm, late }) => {
    const quorum = mutant === undefined && { quorum: { type: 'counted', phase1: 1, phase2: 1 } };
    const run = logWith(protocol, { mutant, config: { snapshotEvery: 0, ...quorum } }, late);
    const until = protocol === 'zab' ? 7e6 : 4.5e6;
    const { violations } = played({ ...run, until }).scheduler;
    const old = played({ ...run, until, header: backdated(run.header, ENGINE_FORGETS_NOTHING - 1) }).scheduler;
    const recheck = createRecheck(old.header, old.protocol)!;
    for (const event of eventsOf(old.log)) recheck.take(event);
    const found = [violations, old.violations, recheck.merged(old.violations).all];
    expect(found.map((list) => checksIn(list, 1_000).includes(harm))).toEqual([true, false, true]);
  },
);

describe.each(['multipaxos', 'raft', 'zab'])('%s', (protocol) => {
  it.each([0, 200])('a long correct run raises no alarm, also when resumed; snapshots every %i', (snapshotEvery) => {
    const run = logWith(protocol, { config: { snapshotEvery } }, [
      at(4, 'restart', { node: 'n3' }),
      at(4.5, 'crash', { node: 'n1' }),
      at(4.6, 'restart', { node: 'n1', disk: 'erased' }),
      at(5, 'retire', { node: 'n1', replace: true }),
      at(6, 'crash', { node: 'n2' }),
      at(6.1, 'restart', { node: 'n2' }),
    ]);
    const cluster = new InlineCluster(run.header);
    cluster.runUntil(3_900_000);
    const resumed = InlineCluster.resume(cluster.run(), structuredClone(cluster.checkpoint()));
    for (const one of [cluster, resumed]) one.runUntil(6_500_000);
    const slots = eventsOf(cluster.scheduler.log).flatMap((event) =>
      event.type === 'chosen' && event.at < 4e6 ? event.slot : [],
    );
    expect(slots.at(-1)).toBeGreaterThan(3_000);
    expect(cluster.scheduler.violations).toEqual([]);
    expect(resumed.digest).toBe(cluster.digest);
  });
});
