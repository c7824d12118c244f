import { describe, expect, it } from 'vitest';
import { Measures } from '#features/experiments/compare/measures.ts';
import type { ScenarioRun } from '#scenario/start.ts';
import { eventsOf } from '#test/support/events.ts';
import { played } from '#test/support/scenarios.ts';
import { ALL_SLOW, slowDisk, writersRun } from '#test/support/random/shared-syncs.ts';
import { DiagramLog } from '#view/picture/diagram/trace.ts';
import { faceOf } from '#protocols/kits.ts';
import { Reader } from '#util/codec.ts';
import { SLOW } from '#test/support/tiers.ts';

function measure(run: ScenarioRun) {
  const { scheduler } = played(run);
  expect([scheduler.violations, scheduler.refused]).toEqual([[], []]);
  const [measures, events] = [new Measures(run.header), eventsOf(scheduler.log)];
  for (const event of events) measures.take(event);
  const { service } = measures.measured(run.until!, []);
  const leads = events.filter((event) => event.type === 'lead' && event.on);
  // Rounding hides the few milliseconds of the network.
  return { ...service, events, leads, writeMs: 20 * Math.round((service.latency?.median ?? NaN) / 20_000) };
}

describe('with syncs of 200 ms', () => {
  it.each([
    ['zookeeper', 1, '', 200],
    ['zookeeper', 8, '', 400],
    // The followers' acknowledgements arrive just after the leader has started its next sync.
    ['zookeeper', 8, 'syncMode: group', 600],
    ['zookeeper', 8, 'syncMode: serial', 1600],
    ['zookeeper', 8, 'snapshotEvery: 3, snapshotKeep: 0', 400],
    ['etcd', 1, '', 500],
    ['etcd', 8, '', 500],
    ['etcd', 8, 'snapshotEvery: 8', 500],
    ['etcd', 1, 'backendInterval: 0', 200],
    ['etcd', 1, 'backendInterval: 40 ms', 440],
    ['etcd', 8, 'backendInterval: 0, syncMode: serial', 1600],
  ])('a write to %s with %i writers and {%s} takes %i ms', SLOW, (like, writers, config, ms) => {
    expect(measure(writersRun(like, ALL_SLOW, { writers, config })).writeMs).toBe(ms);
  });

  it.each(['etcd', 'zookeeper'])('a single %s server answers only after its own sync', (like) => {
    const { firstAnswer, writeMs } = measure(writersRun(like, [slowDisk('n1', '200 ms')], { writers: 8, nodes: 1 }));
    expect(firstAnswer).toBeGreaterThan(2_200_000);
    expect(writeMs).toBeLessThanOrEqual(500);
  });
});

describe('a slow disk at the leader', () => {
  const stall = slowDisk('leader', '30 s');

  it('costs etcd one sync, or a commit of its database if the writer never pauses', () => {
    const slow = [slowDisk('leader', '400 ms')];
    expect(measure(writersRun('etcd', slow, { pause: '2 s', until: '15 s' }))).toMatchObject({
      writeMs: 400,
      failover: null,
    });
    expect(measure(writersRun('etcd', slow))).toMatchObject({ writeMs: 900, failover: null });
  });

  it('does not delay ZooKeeper, even across snapshots', SLOW, () => {
    const options = { pause: '500 ms', until: '40 s', config: 'snapshotEvery: 10' };
    const { latency, failover, leads, answered } = measure(writersRun('zookeeper', [stall], options));
    expect([failover, leads.length]).toEqual([null, 1]);
    expect(answered).toBeGreaterThan(50);
    expect(latency!.max).toBeLessThan(20_000);
  });

  it('delays ZooKeeper once the quorum needs the leader', () => {
    const commands = [slowDisk('leader', '1 s'), 'at: 2 s, type: crash, node: n1'];
    expect(measure(writersRun('zookeeper', commands)).writeMs).toBe(1000);
  });

  it.each([
    ['etcd', '', '6 s'],
    ['etcd', 'syncMode: serial', '6 s'],
    ['zookeeper', 'syncMode: serial', '15 s'],
  ])('is a failover of %s with {%s}, from the stalled save to the next leader', (like, config, until) => {
    const { failover, leads, events } = measure(writersRun(like, [stall], { config, until }));
    const from = events.find(({ type, at }) => type === 'save' && at >= 2_000_000)!.at;
    expect(failover).toEqual({ from, us: leads[1]!.at - from, open: false });
  });

  it('is no failover in a run of engine 6, which keeps its figures', () => {
    const run = writersRun('etcd', [stall], { config: 'syncMode: serial, backendInterval: 0' });
    const { failover, leads } = measure({ ...run, header: { ...run.header, engine: 6 } });
    expect([failover, leads.length]).toEqual([null, 2]);
  });
});

it.each(['etcd', 'zookeeper'])('a crash of %s within a shared sync keeps only the saves synced so far', (like) => {
  const run = writersRun(like, ALL_SLOW, { writers: 8, until: '2.3 s' });
  const cluster = played(run);
  const leader = cluster.scheduler.roles.leader!;
  while (cluster.runnerOf(leader)!.queue.syncing < 2 && cluster.step(4_000_000));
  const before = cluster.stored(leader).length;
  expect(cluster.runnerOf(leader)!.queue.syncing).toBeGreaterThan(1);
  cluster.command({ type: 'crash', node: leader, point: 'after-save' });
  cluster.runUntil(cluster.now + 300_000);
  expect(cluster.stored(leader)).toHaveLength(before + 1);
});

it.each(['etcd', 'zookeeper'])('healthy disks give %s the same events in every mode', (like) => {
  const [shared, serial] = ['', 'syncMode: serial'].map((config) =>
    measure(writersRun(like, [], { config, until: '2.1 s' })).events.map(({ type, at }) => [type, at]),
  );
  expect(shared).toEqual(serial);
});

it('the diagram ties each acknowledgement of a shared sync to its own proposal', () => {
  const { protocol, log } = played(writersRun('zookeeper', ALL_SLOW, { writers: 8, until: '3 s' })).scheduler;
  const trace = new DiagramLog(protocol, faceOf(protocol));
  for (const event of eventsOf(log)) trace.take(event, null);
  const read = ({ kind, body }: DiagramLog['flights'][number]) => protocol.decode(kind, new Reader(body));
  const acks = trace.flights.filter((one) => one.sentAt > 2_000_000 && read(one).type === 'ack');
  expect(acks.length).toBeGreaterThan(16);
  expect(acks.map((ack) => read(ack.sentBy!.took!).index)).toEqual(acks.map((ack) => read(ack).upTo));
});
