import { expect, it } from 'vitest';
import { decide } from '#cluster/world/world-log.ts';
import { CHOSEN_KEPT_MAX, createWorld, forkWorld, type World } from '#cluster/world/world.ts';
import { ownValueOf } from '#view/model/own-value.ts';
import { repeatOf } from '#view/model/repeats.ts';
import { runOf } from '../../../support/scenarios.ts';

const BEGIN = 'c1.1#3 begin';
const worldOf = (options = 'protocol: multipaxos') => createWorld(runOf(`synod: 1\ntitle: Retries\n${options}`).header);

function choose(world: World, ...entries: [slot: number, value: string][]): World {
  for (const [slot, value] of entries)
    decide(
      world,
      { slot, value, rank: { round: 1, node: 1 }, quorum: [1, 2, 3] } as never,
      { at: 0, seq: slot } as never,
    );
  return world;
}

const repeatsIn = (world: World) => [...world.chosen.keys()].sort((a, b) => a - b).map((slot) => repeatOf(world, slot));

it('only the same request repeats, not one that reads alike, nor a no-op', () => {
  const values = [BEGIN, 'c1.1#4 begin', 'c1.2#3 begin', 'no-op', 'no-op', BEGIN, BEGIN];
  const world = choose(worldOf(), ...values.map((value, i): [number, string] => [i + 1, value]));
  expect(repeatsIn(world)).toEqual([null, null, null, null, null, 1, 1]);
});

it('the higher slot is the repeat although it was chosen first, but not in the past', () => {
  const world = choose(worldOf(), [2, BEGIN]);
  const past = forkWorld(world);
  expect(repeatsIn(choose(world, [1, BEGIN]))).toEqual([null, 1]);
  expect(repeatsIn(past)).toEqual([null]);
});

it('the user’s write is said to be in its first slot, although its repeat was chosen first', () => {
  const world = choose(worldOf(), [2, BEGIN], [1, BEGIN]);
  const own = { wanted: { type: 'begin' }, prefix: 'c1.1#3 ', slot: null, reply: null, evicted: null };
  expect(ownValueOf(world, own as never)).toMatchObject({ slot: 1, sentence: 'Begin is chosen in slot 1' });
});

it('a repeat outlives the record of its first slot', () => {
  const world = choose(worldOf(), [1, BEGIN], [2, BEGIN]);
  for (let slot = 3; slot <= CHOSEN_KEPT_MAX + 1; slot++) choose(world, [slot, 'no-op']);
  expect([world.chosen.has(1), repeatOf(world, 2)]).toEqual([false, 1]);
});

it('a repeat is marked however long after its first slot, also when its session has moved on', () => {
  const put = (session: number, sequence: number) => `c1.${session}#${sequence} put x = 1`;
  const last = CHOSEN_KEPT_MAX + 200;
  const world = worldOf();
  for (let slot = 1; slot <= last; slot++) choose(world, [slot, put(slot % 2, slot)]);
  const late = [put(1, 1), put(0, 88), put(1, 199), put(1, 88), put(2, 1), put(1, 1)];
  const later = choose(forkWorld(world), ...late.map((value, i): [number, string] => [last + 1 + i, value]));
  expect(repeatsIn(later).slice(-late.length)).toEqual([1, 88, 199, null, null, 1]);
});

it('nothing repeats a slot in which two values are chosen', () => {
  expect(repeatsIn(choose(worldOf(), [1, BEGIN], [2, BEGIN], [1, 'no-op']))).toEqual([null, null]);
});

it.each([
  'protocol: paxos',
  'protocol: multipaxos\nmutant: no-client-deduplication',
  'protocol: raft\nmutant: snapshot-without-sessions',
])('nothing is called a repeat where it may take effect: %j', (options) => {
  expect(repeatsIn(choose(worldOf(options), [1, BEGIN], [2, BEGIN]))).toEqual([null, null]);
});
