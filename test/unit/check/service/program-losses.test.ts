import { describe, expect, it } from 'vitest';
import { periodStory } from '#check/service/period-story.ts';
import { readEvents } from '#engine/cluster/events/event-log.ts';
import { programHeader } from '#engine/cluster/program.ts';
import { applyEvent, createWorld } from '#engine/cluster/world/world.ts';
import type { Programs } from '#kit/programs.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { InlineCluster } from '#simulator/inline.ts';
import { LOG_START } from '#test/support/events.ts';
import { followPeriods } from '#test/support/follow-periods.ts';
import { memoryPrograms, programRun, type MemoryProgram } from '#test/support/memory-programs.ts';
import { disguised, edited, inMemory } from '#test/support/program-bugs.ts';
import { reported } from '#test/support/reported.ts';
import { recoveryOf } from '#view/model/recovery.ts';

const RAFT = edited('javascript/raft.mjs', []);

/** Cuts off the server that leads, or else n1, has its client write 777, and heals. */
function healed(programs: Programs, fields: object = {}) {
  const header = { ...programHeader({ command: './node', mode: 'lock-step', nodes: 3, seed: 1 }), ...fields };
  const cluster = new InlineCluster(header, { programs });
  const eventsSoFar = () => [...readEvents(cluster.scheduler.log.since(LOG_START)!)];
  cluster.runUntil(1_500_000);
  const alone = eventsSoFar().findLast(({ type }) => type === 'lead')?.node ?? 1;
  cluster.command({ type: 'partition', groups: [[alone], [1, 2, 3].filter((node) => node !== alone)] });
  const request = { type: 'operate', operation: { type: 'put', key: '9', value: '777' } };
  cluster.command({ type: 'request', node: 15 + alone, request });
  cluster.runUntil(4_000_000);
  cluster.command({ type: 'partition', groups: [[1, 2, 3]] });
  cluster.command({ type: 'request', node: 17, request: { type: 'operate', operation: { type: 'get', key: '9' } } });
  cluster.runUntil(5_500_000);
  const [events, account, world] = [eventsSoFar(), followPeriods(header), createWorld(header)];
  for (const event of events) {
    account.take(event);
    applyEvent(world, event);
  }
  const periods = account.periods();
  const stories = periods.map((period) => periodStory(period, protocolNamed('program')).join(' '));
  return { cluster, alone, events, stories, period: periods[2]!, recovery: recoveryOf(world, periods[2]!) };
}

describe('after a program’s isolated leader has returned', () => {
  it('the story, the terminal and the headline tell what it caught up on and what it lost', () => {
    const { cluster, alone, events, stories, period, recovery } = healed(inMemory(RAFT));
    // The example saves each entry under its index, which gives an answer without its reports.
    const keys = events
      .filter(({ type, node }) => type === 'save' && node === alone)
      .flatMap(({ records }) => records.filter(({ key, value }) => key.startsWith('log/') && value !== null))
      .map(({ key }) => key);
    const count = keys.length - new Set(keys).size;
    const decidedBy = (isOwn: boolean) =>
      events.findLast(({ type, node, at }) => type === 'decided' && (node === alone) === isOwn && at < 4_000_000).slot;
    expect(period.islands[0]!.discards).toMatchObject([{ node: alone, count }]);
    const lost = new RegExp(`n${alone} dropped ${count} uncommitted entries, which held [^.]*“write 9 = 777 `);
    const caughtUp = `n${alone} caught up on ${decidedBy(false) - decidedBy(true)} entries`;
    for (const text of [
      stories[2]!,
      reported(cluster).replaceAll(/\s+/g, ' '),
      [recovery!.lead, ...recovery!.details].join(' '),
    ]) {
      expect(text).toMatch(lost);
      expect(text).toContain(caughtUp);
      expect(text).toMatch(/“put 9 = 777”[^.]* given up without a majority, and no client (has )?read/);
    }
    expect(stories[1]).not.toMatch(/dropped|without a majority/);
  });

  it('a run of an older engine has no event for the lost entries', () => {
    expect(healed(inMemory(RAFT), { engine: 9 }).events.filter(({ type }) => type === 'discarded')).toEqual([]);
  });

  it('nothing is said about a log that it does not report', () => {
    expect(healed(inMemory(disguised(RAFT))).stories[2]).not.toMatch(/dropped|caught up/);
  });
});

it.each([
  [true, 'but a client read its value'],
  [false, 'and no client read its value'],
])('a write that was given up took effect (%s): %s', (takesEffect, told) => {
  let stored = null;
  const mute: MemoryProgram = (io) => (message) => {
    if (message.body.type === 'read') io.reply(message, { type: 'read_ok', value: stored });
    else if (takesEffect) stored = message.body.value;
  };
  const { config } = programHeader({ command: './node', mode: 'lock-step', nodes: 3, seed: 1 });
  const idle = { config: { ...config, load: { ...config.load, sessions: 0 } } };
  expect(healed(memoryPrograms('lock-step', mute), idle).stories[2]).toContain(
    `“put 9 = 777” was given up without a majority, ${told}.`,
  );
});

const log = (...entries: string[]) => entries.map(([value, term]) => ({ value, term: Number(term) }));

it.each([
  ['a replaced entry and those after it', 'raft', [{ from: 2, log: log('x2') }], ['b', 'c']],
  ['a truncated entry', 'raft', [{ from: 3, log: [] }], ['c']],
  ['an entry of Raft whose value returns in another term', 'raft', [{ from: 3, log: log('c2') }], ['c']],
  ['no value of Paxos that returns in another ballot', 'paxos', [{ from: 3, log: log('c2') }], []],
  [
    'nothing that the same step writes back',
    'raft',
    [
      { from: 2, log: [] },
      { from: 2, log: log('b1', 'c1') },
    ],
    [],
  ],
  ['nothing under a snapshot whose contents are unknown', 'raft', [{ snapshot: 5, log: [] }], []],
  [
    'under a snapshot, the entry that lost to a committed one',
    'raft',
    [{ snapshot: 3, log: [] }],
    ['c'],
    log('a1', 'b1', 'y2'),
  ],
])('of a reported log, %s counts as discarded', (_, protocol, reports, values, committed = []) => {
  const program: MemoryProgram = (io, { body: { node_id: self } }) => {
    const report = (fields: object) => io.send('synod', { type: 'report', ...fields });
    report(
      self === 'n1'
        ? { protocol, log: log('a1', 'b1', 'c1'), commit: 1 }
        : { log: committed, commit: committed.length },
    );
    if (self === 'n1') io.send('synod', { type: 'set_timer', name: 'change', after: 10 });
    return ({ src }) => src === 'synod' && reports.forEach(report);
  };
  const run = programRun('lock-step', program);
  run.play(0.02);
  expect(run.eventsOf('discarded').flatMap(({ entries }) => entries.map(({ value }) => value))).toEqual(values);
});
