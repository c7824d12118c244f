// @module-tag slow
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { Command } from '#cluster/commands/commands.ts';
import { readEvents } from '#cluster/events/event-log.ts';
import { createHeader } from '#cluster/setup/run.ts';
import { applyEvent, createWorld } from '#cluster/world/world.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { finish, replayTo } from '#cluster/inline/replay.ts';
import { createRandom, nextInteger } from '#util/random.ts';
import { protocolNamed, protocols } from '#protocols/kits.ts';
import { drawSteps, withTrace } from '#test/support/random/random-trace.ts';
import { replayOnThreads } from '#test/support/threads/replay-on-threads.ts';
import { scratch, startCluster } from '#test/support/threads/thread-cluster.ts';
import { headerWith } from '#test/support/trace.ts';
import { realWorkers } from '#test/support/threads/workers.ts';

const SECOND = 1_000_000;

it.each([
  ['paxos', 1],
  ['paxos', 2],
  ['multipaxos', 3],
])('a hand-scheduled run of %s replays exactly inline and on threads (seed %i)', async (protocol, seed) => {
  const cluster = new InlineCluster(createHeader(protocolNamed(protocol), { nodes: 3, seed }));
  const { scheduler } = cluster;
  const world = createWorld(scheduler.header);
  const random = createRandom(seed);
  let mark = { chunk: 0, offset: 0, seq: 0, at: 0 };
  cluster.runUntil(3 * SECOND);
  for (let hand = 0; hand < 30; hand++) {
    for (const event of readEvents(scheduler.log.since(mark)!)) applyEvent(world, event);
    mark = scheduler.log.mark();
    const packets = [...world.packets.values()].filter(({ from, to }) => from !== to);
    const timers = [...world.nodes.values()].flatMap(({ node, timers }) =>
      [...timers.keys()].map((timer) => ({ node, timer })),
    );
    const choices: Command[] = [
      ...packets.map(({ packet }): Command => ({ type: 'packet', packet, action: 'deliver', by: 1 })),
      ...timers.map(({ node, timer }): Command => ({ type: 'fire', node, timer })),
    ];
    const { now } = cluster;
    cluster.command(choices[nextInteger(random, 0, choices.length - 1)]!);
    while (cluster.step(cluster.now + 1));
    expect(cluster.now).toBe(now);
    if (hand % 10 === 9) cluster.runUntil(cluster.now + SECOND / 2);
  }
  const run = cluster.run();
  const end = { at: cluster.now, seq: scheduler.log.seq };
  expect(run.journal).toHaveLength(30);
  const again = new InlineCluster(run.header);
  expect(finish(replayTo(again, run.journal, end))).toBeNull();
  expect(again.digest).toBe(cluster.digest);
  const threads = await replayOnThreads(run, end, { directory: join(scratch(), 'run'), workers: realWorkers });
  expect(threads).toMatchObject({ divergence: null, digest: cluster.digest, events: end.seq, now: end.at });
});

it.each(protocols.map(({ name }, at) => [name, at] as const))(
  'a trace of %s gives the same events on threads',
  async (protocol, at) => {
    const header = headerWith({ protocol, ...(at % 2 === 0 && { transport: 'tcp' }) });
    const talk = { type: 'talk' } as const;
    const last = [{ type: 'cut-off', nodes: [1] }, talk, { type: 'heal' }, talk, { type: 'drop-all' }] as const;
    const cluster = new InlineCluster(withTrace(header, [...drawSteps(header), ...last], true));
    cluster.runUntil(2 * SECOND);
    const end = { at: cluster.now, seq: cluster.scheduler.log.seq };
    const threads = await replayOnThreads(cluster.run(), end, {
      directory: join(scratch(), 'run'),
      workers: realWorkers,
    });
    expect(threads).toMatchObject({ divergence: null, digest: cluster.digest, now: 2 * SECOND });
  },
);

it.each(['play', 'step'])('a script’s later steps are all played once %s reaches them', async (how) => {
  const step: Command = { type: 'step', step: { type: 'talk' } };
  const commands: Command[] = [{ type: 'by-hand', on: true }, ...Array.from({ length: 200 }, () => step)];
  const script = commands.map((command) => ({ at: 1000, command }));
  const { cluster } = await startCluster({ ...headerWith({ protocol: 'raft' }), script });
  let played = 0;
  while (played === 0) {
    await (how === 'play' ? cluster.setPlayback({ playing: true }) : cluster.step());
    played = (await cluster.run()).journal.length;
  }
  expect(played).toBe(commands.length);
});
