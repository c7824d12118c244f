import { describe, expect, it } from 'vitest';
import type { Command } from '#cluster/commands/commands.ts';
import type { RunPrefix } from '#features/search/job.ts';
import { jobOf } from '#features/fuzz/plan.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { finish, replayTo } from '#cluster/inline/replay.ts';
import type { ServerState } from '#protocols/multipaxos/machine/state.ts';
import { defaultRun } from '#scenario/default-run.ts';
import { answerAt } from '#test/support/futures.ts';
import { count, runJobInline } from '#test/support/jobs.ts';
import { replayed, traced } from '#test/support/traced.ts';
import { SLOW } from '#test/support/tiers.ts';

const SECOND = 1_000_000;
const propose = (node: number, value: string): Command => ({ type: 'propose', node, value, slot: 1 });

/** Returns a run up to `until` in which two nodes propose different values. */
function duelUntil(until: number, nodes = 3): RunPrefix {
  const { cluster } = traced({
    nodes,
    seed: 3,
    until,
    commands: [
      [100_000, propose(1, 'red')],
      [120_000, propose(3, 'blue')],
    ],
  });
  return { ...cluster.run(), end: { at: cluster.now, seq: cluster.scheduler.log.seq } };
}

describe('the futures of dueling proposers', () => {
  it('the possible runs of dueling proposers include a run for each value, and are deterministic', () => {
    const answer = answerAt(duelUntil(300_000, 5), 1);
    expect(answer.outcomes.map(({ value }) => value).sort()).toEqual(['blue', 'red', 'something else']);
    expect(answer.futures.map(({ violation }) => violation.text).sort()).toEqual(['blue', 'red', 'something else']);
    expect(answerAt(duelUntil(300_000, 5), 1)).toEqual(answer);
  });
});

describe('the adversary', () => {
  it('the adversarial scheduler keeps both outcomes possible for the requested number of steps', SLOW, () => {
    const request = { type: 'adversary', protocol: 'paxos', from: duelUntil(300_000), slot: 1, steps: 25 } as const;
    const { result, findings } = runJobInline(jobOf(request));
    expect([count(result, 'steps'), result.complete]).toEqual([25, true]);
    const { run, end } = findings[0]!;
    const cluster = new InlineCluster(run.header);
    expect(finish(replayTo(cluster, run.journal, end))).toBeNull();
    expect(replayed(run.header, cluster).world.chosen.size).toBe(0);
  });

  it.each([
    ['raft', 4_350_000, 3],
    ['multipaxos', 4_100_000, 1],
    ['zab', 4_440_000, 1],
  ])('the adversarial scheduler keeps a log slot of %s undecided', SLOW, (protocol, until, slot) => {
    const put = (value: string, server: number): Command => ({
      type: 'request',
      node: 16,
      request: { type: 'operate', operation: { type: 'put', key: 'x', value }, server },
    });
    const { cluster } = traced({
      protocol,
      nodes: 3,
      seed: 4,
      until,
      commands: [
        [4_060_000, put('red', 3)],
        [4_061_000, put('blue', 1)],
      ],
    });
    const from = { ...cluster.run(), end: { at: cluster.now, seq: cluster.scheduler.log.seq }, settled: true };
    const { result, findings } = runJobInline(jobOf({ type: 'adversary', protocol, from, slot, steps: 10 }));
    expect([count(result, 'steps'), result.complete]).toEqual([10, true]);
    const { run, end } = findings[0]!;
    const future = new InlineCluster(run.header);
    expect(finish(replayTo(future, run.journal, end))).toBeNull();
    expect(replayed(run.header, future).world.chosen.has(slot)).toBe(false);
  });

  it('the adversarial scheduler cannot keep two-phase commit undecided', () => {
    const { cluster } = traced({
      protocol: 'twophase',
      nodes: 3,
      seed: 4,
      until: 150_000,
      commands: [[100_000, propose(1, 'pay')]],
    });
    const from = { ...cluster.run(), end: { at: cluster.now, seq: cluster.scheduler.log.seq }, settled: true };
    const { result } = runJobInline(jobOf({ type: 'adversary', protocol: 'twophase', from, slot: 1, steps: 30 }));
    expect(count(result, 'steps')).toBeGreaterThan(0);
    expect(result.complete).toBe(false);
  });

  it('the adversarial scheduler can do nothing once a value is chosen', () => {
    const { result, findings } = runJobInline(
      jobOf({ type: 'adversary', protocol: 'paxos', from: duelUntil(9 * SECOND), slot: 1, steps: 25 }),
    );
    expect([count(result, 'steps'), result.complete, findings]).toEqual([0, false, []]);
  });
});

it('the adversary plays on when a scripted crash leaves a broken connection', () => {
  const { header } = defaultRun({ protocol: 'zab', nodes: 3 }, 1);
  // On a slow network, the notice of the break is in flight for several of the adversary's turns.
  const commands = [
    { type: 'network', settings: { latency: { distribution: 'constant', min: 900_000 } } },
    { type: 'crash', node: 1, point: 'now' },
  ] as Command[];
  const script = commands.map((command, i) => ({ at: 8_100_000 + i * 100_000, command }));
  const cluster = new InlineCluster({ ...header, script });
  cluster.runUntil(8 * SECOND);
  const from = { ...cluster.run(), end: { at: cluster.now, seq: cluster.scheduler.log.seq } };
  const { result } = runJobInline(jobOf({ type: 'adversary', protocol: 'zab', from, slot: 9, steps: 1 }));
  expect(result.progress.done).toBe(1);
});

it('the adversary comes to an end when the leader’s window is full', () => {
  const { header } = defaultRun({ protocol: 'multipaxos', nodes: 3 }, 1);
  const cluster = new InlineCluster({ ...header, config: { ...(header.config as object), window: 1 } });
  cluster.runUntil(20 * SECOND);
  const { scheduler } = cluster;
  const isFull = (node: number) => (cluster.runnerOf(node)!.state as ServerState).term?.next === scheduler.slotNext + 1;
  while (!scheduler.servers.some(isFull)) cluster.step();
  const from = { ...cluster.run(), end: { at: cluster.now, seq: scheduler.log.seq }, settled: true };
  const request = { type: 'adversary', protocol: 'multipaxos', from, slot: scheduler.slotNext + 1, steps: 1 } as const;
  expect(runJobInline(jobOf(request)).result).toMatchObject({ progress: { done: 1 }, complete: false });
});
