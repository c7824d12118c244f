import { expect, it } from 'vitest';
import { impossible } from '#cluster/by-hand/obstacles.ts';
import { nextInExchange } from '#cluster/by-hand/talk.ts';
import { handViewOf } from '#cluster/world/by-hand/world-view.ts';
import { programHeader } from '#cluster/setup/program.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { finish, replayTo } from '#cluster/inline/replay.ts';
import { memoryPrograms, type MemoryProgram } from '#test/support/programs/memory-programs.ts';
import { withTrace } from '#test/support/random/random-trace.ts';
import { Played } from '#test/support/trace.ts';
import { replayed } from '#test/support/traced.ts';
import { MessageIndex } from '#cluster/by-hand/message-index.ts';
import { SLOW } from '#test/support/tiers.ts';

it('a leader among those who talk sends one heartbeat, which tells them its commit', () => {
  const played = Played.byHand({ protocol: 'raft' });
  played.type('n1 times out', 'n1, n2 talk');
  expect([...played.world.chosen.get(1)!.knownTo.keys()]).toEqual([1, 2]);
  const { sent } = played.world.counters;
  expect(played.type('n2, n3 talk')).toBe('Nothing arrives.');
  expect(played.world.counters.sent).toBe(sent);
});

it('an exchange goes on up to its last allowed packet, and no further', () => {
  const played = Played.byHand();
  played.type('n1 prepares 1 for red');
  const { protocol } = played.cluster.scheduler;
  const prepare = [...played.world.packets.values()].findLast(({ from, to }) => from === 1 && to === 2)!;
  const held = new MessageIndex(protocol, [{ ...prepare, packet: 9 }]);
  const exchange = { type: 'exchange', selection: { among: [1, 2] } } as const;
  const next = (last: number) => nextInExchange(protocol, handViewOf(played.world), held, { ...exchange, last });
  expect(next(9)).toEqual([
    { type: 'deliver', packet: 9 },
    { ...exchange, after: 9, last: 9 },
  ]);
  expect(next(8)).toEqual(impossible('endless', { count: 5000, labels: ['prepare'] }));
});

it('a talk that never ends is an impossible step, which stops the trace and replays', SLOW, () => {
  const echo: MemoryProgram = (io, { body }) => {
    if (body.node_id === 'n1') io.send('n2', { type: 'ping' });
    return ({ src }) => io.send(src, { type: 'ping' });
  };
  const start = programHeader({ command: './node', mode: 'lock-step', nodes: 3, seed: 1 });
  const header = withTrace(start, [{ type: 'talk' }, { type: 'drop-all' }], true);
  const cluster = new InlineCluster(header, { programs: memoryPrograms('lock-step', echo) });
  cluster.runUntil(1_000_000);
  expect(replayed(header, cluster).world.steps).toMatchObject([
    { impossible: true, outcome: expect.stringMatching(/never end.* ping/) },
  ]);
  expect(cluster.now).toBe(0);
  const again = new InlineCluster(header);
  expect(finish(replayTo(again, cluster.run().journal, { at: 0, seq: cluster.scheduler.log.seq }))).toBeNull();
  expect(again.digest).toBe(cluster.digest);
});
