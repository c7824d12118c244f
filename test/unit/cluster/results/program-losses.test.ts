import { describe, expect, it } from 'vitest';
import { wholeStory } from '#test/support/view/whole-story.ts';
import { readEvents } from '#cluster/events/event-log.ts';
import { programHeader } from '#cluster/setup/program.ts';
import { applyEvent, createWorld } from '#cluster/world/world.ts';
import type { Programs } from '#protocols/kit/programs.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { LOG_START } from '#test/support/events.ts';
import { followPeriods } from '#test/support/view/follow-periods.ts';
import { memoryPrograms, type MemoryProgram } from '#test/support/programs/memory-programs.ts';
import { disguised, edited, inMemory } from '#test/support/programs/program-bugs.ts';
import { reported } from '#test/support/reported.ts';
import { recoveryOf } from '#view/model/headline/recovery.ts';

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
  const stories = periods.map((period) => wholeStory(period, protocolNamed('program')).join(' '));
  return { cluster, alone, events, stories, recovery: recoveryOf(world, periods[2]!) };
}

describe('after a program’s isolated leader has returned', () => {
  it('the story, the terminal and the headline tell what it caught up on and what it lost', () => {
    const { cluster, alone, events, stories, recovery } = healed(inMemory(RAFT));
    const decidedBy = (isOwn: boolean) =>
      events.findLast(({ type, node, at }) => type === 'decided' && (node === alone) === isOwn && at < 4_000_000).slot;
    const caughtUp = `n${alone} caught up on ${decidedBy(false) - decidedBy(true)} entries`;
    for (const text of [
      stories[2]!,
      reported(cluster, { only: ['whole-story'] }).replaceAll(/\s+/g, ' '),
      [recovery!.lead, ...recovery!.details].join(' '),
    ]) {
      expect(text).toContain(caughtUp);
      expect(text).toMatch(/“put 9 = 777”[^.]* given up without a majority, and no client (has )?read/);
    }
    expect(stories[1]).not.toMatch(/without a majority/);
  });

  it('nothing is said about a log that it does not report', () => {
    expect(healed(inMemory(disguised(RAFT))).stories[2]).not.toMatch(/caught up/);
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
