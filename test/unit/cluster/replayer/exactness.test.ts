import { expect, it } from 'vitest';
import type { Command } from '#cluster/commands/commands.ts';
import { CheckpointIndex, type PastCheckpoint } from '#cluster/replayer/checkpoint-index.ts';
import { Replayer } from '#cluster/replayer/replayer.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { finish } from '#cluster/inline/replay.ts';
import { puppet, puppetHeader, puppetScript, type Action } from '#test/support/puppet.ts';

// The fold knows only built-in protocols, by name. It reads nothing that these puppets do.
const protocol = { ...puppet, name: 'twophase' };
const header = { ...puppetHeader(1), protocol: protocol.name };
const propose = (...actions: Action[]): Command => ({ type: 'propose', node: 1, value: puppetScript(...actions) });
/** Enough events for a checkpoint. */
const flood = (text: string) => propose(...Array<Action>(5000).fill(['note', text]));

/** Gives each command at its time, µs. */
function recorded(...commands: [number, Command][]) {
  const cluster = new InlineCluster(header, { protocol });
  for (const [at, command] of commands) {
    cluster.runUntil(at);
    cluster.command(command);
  }
  cluster.runUntil(10_000);
  return { run: cluster.run(), end: { at: cluster.now, seq: cluster.scheduler.log.seq }, digest: cluster.digest };
}

it('a run is not exact until all its events have been compared', () => {
  const { run, end, digest } = recorded();
  const replayer = new Replayer({ protocolOf: () => protocol });
  finish(replayer.load(run, null, 1, null));
  replayer.follow({ from: 0, entries: [], events: null, end, digest, total: end.seq + 1 });
  expect(replayer.takeUpdate()!.exactness.state).toBe('checking');
});

it('a load executes only what follows the common prefix, and keeps nothing beyond it', () => {
  let steps = 0;
  const counting: typeof puppet = { ...protocol, step: (state, input) => (steps++, puppet.step(state, input)) };
  const replayer = new Replayer({ protocolOf: () => counting });
  const stepsFor = ({ run, end, digest }: ReturnType<typeof recorded>): number => {
    steps = 0;
    expect(finish(replayer.load(run, end, 1, null)).digest).toBe(digest);
    return steps;
  };
  expect(stepsFor(recorded([0, flood('a')]))).toBe(2);
  expect(stepsFor(recorded([0, flood('a')], [5000, propose()]))).toBe(1);
  expect(stepsFor(recorded([0, flood('b')]))).toBe(2);
  expect(stepsFor(recorded([0, flood('b')], [0, propose()]))).toBe(3);
});

it('a checkpoint is due every 5,000 events', () => {
  const past = new CheckpointIndex();
  past.keep({ at: 0, seq: 0 } as PastCheckpoint);
  expect([4999, 5000].map((seq) => past.isCheckpointDue(seq))).toEqual([false, true]);
});
