// @module-tag slow
import { describe, expect, it } from 'vitest';
import type { Command } from '#cluster/commands/commands.ts';
import { createHeader } from '#cluster/setup/run.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { replayOnThreads } from '#test/support/threads/replay-on-threads.ts';
import { scratch, startCluster } from '#test/support/threads/thread-cluster.ts';
import { realWorkers } from '#test/support/threads/workers.ts';

const SECOND = 1_000_000;
const END = 6 * SECOND;

const commands: readonly (readonly [at: number, command: Command])[] = [
  [
    1 * SECOND,
    {
      type: 'partition',
      groups: [
        [1, 16],
        [2, 3],
      ],
    },
  ],
  [3 * SECOND, { type: 'crash', node: 2, point: 'after-save' }],
  [4 * SECOND, { type: 'restart', node: 2, disk: 'kept' }],
  [4 * SECOND, { type: 'partition', groups: [[1, 2, 3, 16]] }],
];

const quick = { heartbeat: 200_000, electionMin: 600_000, electionMax: 1_200_000, load: { pause: 100_000 } };
const headers = [
  createHeader(protocolNamed('paxos'), {
    nodes: 3,
    seed: 5,
    client: { interval: 200_000 },
    mutant: 'promise-not-saved',
  }),
  createHeader(protocolNamed('multipaxos'), {
    nodes: 3,
    clients: 1,
    seed: 5,
    config: { ...quick, checkQuorum: false, preVote: false },
    mutant: 'chosen-before-quorum',
  }),
];

describe.each(headers)('$protocol with $mutant', (header) => {
  it('the events are the same on threads as inline, live and replayed', async () => {
    const mine =
      header.clients > 0 ? commands : commands.map(([at, command]) => [at, withoutClients(command)] as const);
    const inline = new InlineCluster(header);
    const { cluster, problems } = await startCluster(header);
    for (const [at, command] of mine) {
      inline.runUntil(at);
      inline.command(command);
      await cluster.runUntil(at);
      await cluster.command(command);
    }
    inline.runUntil(END);
    const status = await cluster.runUntil(END);
    expect(inline.scheduler.violations.length).toBeGreaterThan(0);
    expect(status).toMatchObject({ digest: inline.digest, events: inline.scheduler.log.seq });
    expect(problems).toEqual([]);

    const end = { at: inline.now, seq: inline.scheduler.log.seq };
    const again = await replayOnThreads(inline.run(), end, { directory: scratch(), workers: realWorkers });
    expect(again).toMatchObject({ divergence: null, digest: inline.digest });
  });
});

function withoutClients(command: Command): Command {
  if (command.type !== 'partition') return command;
  return { ...command, groups: command.groups.map((group) => group.filter((node) => node !== 16)) };
}
