import { expect, it } from 'vitest';
import { ServiceLog } from '#cluster/results/service-log.ts';
import { ServiceTally } from '#cluster/results/summary.ts';
import type { Command } from '#cluster/commands/commands.ts';
import type { RunEvent } from '#cluster/events/events.ts';
import { applyEvent, createWorld } from '#cluster/world/world.ts';
import { eventsOf } from '#test/support/events.ts';
import { played, runOf } from '#test/support/scenarios.ts';

const S = 1_000_000;
const FAULT_AT = 15 * S;
const run = runOf('synod: 1\ntitle: T\nprotocol: raft\nnodes: 3\nseed: 1\nuntil: 15 s');

function tallyOf(events: readonly RunEvent[]) {
  const world = createWorld(run.header);
  const log = new ServiceLog(world);
  for (const event of events) log.take(event, world, applyEvent(world, event));
  const tally = new ServiceTally();
  for (const record of log.records()) tally.add(record);
  return tally;
}

const serviceIn = (events: readonly RunEvent[], now: number) => tallyOf(events).service(now);
/** The first time without a working leader, after the first election. */
const gapIn = (events: readonly RunEvent[], now: number) => tallyOf(events).gaps(now)[1] ?? null;

type Faults = (leader: number, followers: number[]) => Command[];

function eventsAfter(commands: Faults, seconds: number): RunEvent[] {
  const cluster = played(run);
  const { log, header } = cluster.scheduler;
  const leader = eventsOf(log).findLast((event) => event.type === 'lead')!.node;
  for (const command of commands(
    leader,
    header.nodes.filter((node) => node !== leader),
  ))
    cluster.command(command);
  cluster.runUntil(FAULT_AT + seconds * S);
  return eventsOf(log);
}

const gapAfter = (commands: Faults, seconds = 1) => gapIn(eventsAfter(commands, seconds), FAULT_AT + seconds * S);

const freeze = (node: number): Command => ({ type: 'fault', node, fault: 'freeze', settings: { duration: S / 10 } });
const slowDisk = (node: number, sync = 60 * S): Command => ({
  type: 'fault',
  node,
  fault: 'slow-disk',
  settings: { sync },
});

it('a leader needs a running quorum', () => {
  const gap = gapAfter((_, followers) => followers.map((node) => ({ type: 'crash', node, point: 'now' })));
  expect(gap?.from).toBe(FAULT_AT);
});

it('a leader needs links in both directions', () => {
  const gaps = [true, false].map((isOutward) =>
    gapAfter((leader, followers) => [
      {
        type: 'cut',
        links: followers.map((one) => (isOutward ? { from: leader, to: one } : { from: one, to: leader })),
      },
    ]),
  );
  expect(gaps.map((one) => one?.from)).toEqual([FAULT_AT, FAULT_AT]);
});

it('a frozen leader does not count until it resumes', () => {
  expect(gapAfter((leader) => [freeze(leader)])).toEqual({ from: FAULT_AT, us: S / 10, open: false });
});

it('a leader does not count while its disk, or that of every follower, has stalled', () => {
  expect(gapAfter((leader) => [slowDisk(leader)], 10)).not.toBeNull();
  const events = eventsAfter((_, followers) => followers.map((node) => slowDisk(node)), 10);
  // The leader saves the next entry first, and then both followers do.
  const saves = events.filter(({ type, at }) => type === 'save' && at >= FAULT_AT);
  const stalledAt = [...new Set(saves.map(({ node }) => node))].map(
    (one) => saves.find(({ node }) => node === one)!.at,
  );
  expect(gapIn(events, FAULT_AT + 10 * S)?.from).toBe(stalledAt[2]);
});

it.each<[string, boolean, Faults]>([
  ['is frozen', true, (leader) => [{ ...freeze(leader), settings: { duration: 60 * S } }]],
  ['is cut off', true, (leader, followers) => [{ type: 'partition', groups: [[leader], [...followers, 16, 17]] }]],
  ['has lost its followers', false, (_, followers) => followers.map((node) => ({ type: 'crash', node, point: 'now' }))],
  ['was frozen for a moment', false, (leader) => [freeze(leader)]],
])('a failover is under way if the leader %s: %s', (_, isUnderWay, faults) => {
  const { failover } = serviceIn(eventsAfter(faults, 1), FAULT_AT + S);
  expect(failover).toEqual(isUnderWay ? { from: FAULT_AT, us: S, open: true } : null);
});

it('a disk that is merely slow has not stalled', () => {
  expect(gapAfter((leader) => [slowDisk(leader, S / 100)], 10)).toBeNull();
});

it('an error of a program is no answer', () => {
  const call = { node: 16, session: 1, sequence: 1, at: 1 };
  const events = [
    { type: 'invoke', seq: 0, operation: '{"type":"put","key":"x","value":"1"}', ...call },
    { type: 'return', seq: 1, result: '{"type":"did-not-happen","why":"busy"}', ...call },
  ];
  expect(serviceIn(events as RunEvent[], S)).toMatchObject({ answered: 0, unfinished: 1 });
});
