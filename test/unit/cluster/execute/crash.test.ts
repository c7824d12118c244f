import { describe, expect, it } from 'vitest';
import type { CrashPoint, RestartDisk } from '#cluster/events/events.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { eventsOf } from '#test/support/events.ts';
import { puppet, puppetHeader, puppetScript, type Action } from '#test/support/puppet.ts';

const MS = 1000;
const STEP: readonly Action[] = [
  ['note', 'one'],
  ['save', 'a', 1],
  ['note', 'two'],
  ['send', 2, [['note', 'heard']]],
  ['save', 'b', 2],
  ['note', 'three'],
];

function crashing(point: CrashPoint) {
  const cluster = new InlineCluster(puppetHeader(2), { protocol: puppet, observe: true });
  cluster.runUntil(MS);
  const from = cluster.scheduler.log.mark();
  cluster.command({ type: 'crash', node: 1, point });
  if (point !== 'now') cluster.command({ type: 'propose', node: 1, value: puppetScript(...STEP) });
  cluster.runUntil(10 * MS);
  const notes = eventsOf(cluster.scheduler.log, from).flatMap((event) => (event.type === 'note' ? [event.text] : []));
  return { cluster, notes, events: () => eventsOf(cluster.scheduler.log, from) };
}

describe('a crash', () => {
  it.each<[CrashPoint, string[], object]>([
    ['now', [], {}],
    ['before-step', [], {}],
    ['after-save', ['one'], { a: 1 }],
    ['after-step', ['one', 'two', 'three', 'heard'], { a: 1, b: 2 }],
  ])('a crash at point %s leaves the notes %j and the disk %j', (point, said, disk) => {
    const { cluster, notes, events } = crashing(point);
    expect(notes).toEqual(said);
    expect(cluster.inspect(1)).toEqual({ up: false, memory: null, disk });
    expect(events().filter(({ type }) => type === 'crash')).toMatchObject([{ at: MS, node: 1, point, error: '' }]);
    expect(cluster.scheduler.stateOf(1)).toMatchObject({ up: false, armed: 'now', nextDue: Infinity });
  });

  it('a crash before a step still logs the input that the node did not process', () => {
    const { events } = crashing('before-step');
    expect(events().map(({ type }) => type)).toEqual(['request', 'crash']);
  });

  it('a crash after a save waits for a step that saves', () => {
    const cluster = new InlineCluster(puppetHeader(1), { protocol: puppet });
    cluster.command({ type: 'crash', node: 1, point: 'after-save' });
    for (const word of ['first', 'second'])
      cluster.command({ type: 'propose', node: 1, value: puppetScript(['note', word]) });
    cluster.runUntil(MS);
    expect(cluster.scheduler.stateOf(1)).toMatchObject({ up: true, armed: 'after-save' });
    cluster.command({ type: 'propose', node: 1, value: puppetScript(['save', 'k', 1]) });
    cluster.runUntil(2 * MS);
    expect(cluster.scheduler.stateOf(1).up).toBe(false);
    cluster.command({ type: 'restart', node: 1, disk: 'kept' });
    cluster.command({ type: 'propose', node: 1, value: puppetScript(['save', 'k', 2]) });
    cluster.runUntil(3 * MS);
    expect(cluster.inspect(1)).toMatchObject({ up: true, disk: { k: 2 } });
  });

  it('a crash cancels an armed crash, and the latest armed crash point wins', () => {
    const cluster = new InlineCluster(puppetHeader(1), { protocol: puppet });
    cluster.command({ type: 'crash', node: 1, point: 'before-step' });
    cluster.command({ type: 'crash', node: 1, point: 'after-step' });
    cluster.runUntil(MS);
    expect(eventsOf(cluster.scheduler.log).map(({ type }) => type)).toEqual(['start', 'note', 'crash']);
    cluster.command({ type: 'restart', node: 1, disk: 'kept' });
    cluster.command({ type: 'crash', node: 1, point: 'before-step' });
    cluster.command({ type: 'crash', node: 1, point: 'now' });
    cluster.command({ type: 'restart', node: 1, disk: 'kept' });
    cluster.runUntil(2 * MS);
    expect(cluster.scheduler.stateOf(1)).toMatchObject({ up: true, incarnation: 3 });
  });

  it("a crash discards the node's self-sent packets, requests and timers, and packets that arrive while it is down", () => {
    const cluster = new InlineCluster(puppetHeader(2), { protocol: puppet });
    cluster.runUntil(MS);
    const from = cluster.scheduler.log.mark();
    const word = puppetScript(['send', 1, [['note', 'to myself']]], ['timer', 't', 5 * MS, [['note', 'timer']]]);
    cluster.command({ type: 'propose', node: 1, value: word });
    cluster.command({ type: 'propose', node: 2, value: puppetScript(['send', 1, [['note', 'too late']]]) });
    cluster.command({ type: 'crash', node: 1, point: 'after-step' });
    cluster.command({ type: 'propose', node: 1, value: puppetScript(['note', 'never asked']) });
    cluster.runUntil(20 * MS);
    expect(
      eventsOf(cluster.scheduler.log, from).flatMap((event) =>
        event.type === 'lost' ? [[event.at, event.cause, event.progress]] : [],
      ),
    ).toEqual([
      [MS, 'dead', 1],
      [2 * MS, 'dead', 1],
    ]);
    expect(eventsOf(cluster.scheduler.log, from).filter(({ type }) => type === 'note')).toEqual([]);
    expect(cluster.scheduler.stateOf(1)).toMatchObject({ inputs: [], given: [], selfPackets: [] });
    expect(cluster.scheduler.stateOf(1).asked.size).toBe(0);
  });

  it('a crash caused by an exception keeps earlier steps and logs the error', () => {
    const cluster = new InlineCluster(puppetHeader(2), { protocol: puppet });
    cluster.command({ type: 'propose', node: 1, value: puppetScript(['save', 'k', 1]) });
    cluster.command({
      type: 'propose',
      node: 1,
      value: puppetScript(['note', 'lost with it'], ['throw', 'on purpose']),
    });
    cluster.runUntil(MS);
    expect(eventsOf(cluster.scheduler.log).at(-1)).not.toMatchObject({ type: 'note', text: 'lost with it' });
    expect(eventsOf(cluster.scheduler.log).find(({ type }) => type === 'crash')).toMatchObject({
      node: 1,
      point: 'now',
      error: 'TypeError: on purpose',
    });
    expect(cluster.inspect(1).disk).toEqual({ k: 1 });
    expect(cluster.inspect(2).up).toBe(true);
  });
});

describe('a restart', () => {
  it.each<[RestartDisk, string]>([
    ['kept', 'up with [{"key":"a","value":1},{"key":"b","value":2}]'],
    ['erased', 'up with []'],
  ])('a restart with the disk %s loads the remaining records', (disk, said) => {
    const { cluster } = crashing('after-step');
    const from = cluster.scheduler.log.mark();
    cluster.command({ type: 'restart', node: 1, disk });
    cluster.runUntil(11 * MS);
    expect(eventsOf(cluster.scheduler.log, from)).toMatchObject([
      { type: 'start', node: 1, incarnation: 2, disk },
      { type: 'note', text: said },
    ]);
    cluster.command({ type: 'crash', node: 1, point: 'now' });
    cluster.command({ type: 'restart', node: 1, disk: 'kept' });
    cluster.runUntil(12 * MS);
    expect(eventsOf(cluster.scheduler.log).at(-1)).toMatchObject({ type: 'note', text: said });
  });

  it('a restarted node gets a new seed', () => {
    const seeds: number[] = [];
    const noting: typeof puppet = { ...puppet, init: (setup) => (seeds.push(setup.seed), puppet.init(setup)) };
    const cluster = new InlineCluster(puppetHeader(2), { protocol: noting });
    cluster.command({ type: 'crash', node: 1, point: 'now' });
    cluster.command({ type: 'restart', node: 1, disk: 'kept' });
    expect(seeds).toHaveLength(3);
    expect(new Set(seeds).size).toBe(3);
  });

  it('a restarted node gets the current configuration', () => {
    const cluster = new InlineCluster(puppetHeader(2), { protocol: puppet });
    cluster.command({ type: 'crash', node: 2, point: 'now' });
    cluster.command({ type: 'configure', config: { limit: 7 } });
    cluster.runUntil(MS);
    const requests = eventsOf(cluster.scheduler.log).filter(({ type }) => type === 'request');
    expect(requests).toMatchObject([{ node: 1, client: 'operator' }]);
    let config: unknown;
    const noting: typeof puppet = { ...puppet, init: (setup) => ((config = setup.config), puppet.init(setup)) };
    const again = new InlineCluster(puppetHeader(1), { protocol: noting });
    again.command({ type: 'configure', config: { limit: 7 } });
    again.command({ type: 'crash', node: 1, point: 'now' });
    again.command({ type: 'restart', node: 1, disk: 'kept' });
    expect(config).toEqual({ limit: 7 });
  });
});

describe('a node whose thread dies', () => {
  it('a node whose thread dies crashes with the error, and a second death logs no event', () => {
    const cluster = new InlineCluster(puppetHeader(2), { protocol: puppet });
    cluster.runUntil(MS);
    cluster.command({ type: 'died', node: 1, error: 'out of memory' });
    expect(eventsOf(cluster.scheduler.log).at(-1)).toMatchObject({
      type: 'crash',
      node: 1,
      point: 'now',
      error: 'out of memory',
    });
    const { digest } = cluster;
    cluster.command({ type: 'died', node: 1, error: 'again' });
    expect(cluster.digest).toBe(digest);
    expect(cluster.run().journal).toHaveLength(2);
  });
});
