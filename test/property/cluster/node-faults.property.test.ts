// @module-tag slow
/**
 * Runs with node, clock and disk faults produce the same events byte for byte, however they are split into time slices.
 */
import { describe, expect, it } from 'vitest';
import { CommandError } from '#cluster/commands/commands.ts';
import type { RunHeader } from '#cluster/setup/run.ts';
import type { TimedCommand } from '#cluster/script/scripted.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { replay } from '#cluster/inline/replay.ts';
import { nameOf } from '#protocols/kit/protocol.ts';
import { createRandom, nextFloat, nextInteger, type Random } from '#util/random.ts';
import { Driver } from '#test/support/driver.ts';
import { eventsOf } from '#test/support/events.ts';
import { randomNodeCommand } from '#test/support/node-faults.ts';
import { randomCommand, randomRun } from '#test/support/random/random-run.ts';
import { breadth } from '#test/support/breadth.ts';

const SEEDS = breadth(40, 300);
const SEEDS_PER_TEST = breadth(40, 75);
const SECONDS = 10;
const shares = Array.from({ length: SEEDS / SEEDS_PER_TEST }, (_, i) => i * SEEDS_PER_TEST + 1);

const coveredCases = new Set<string>();

function note(log: InlineCluster['scheduler']['log']): void {
  for (const event of eventsOf(log)) {
    if (event.type === 'fault') coveredCases.add(event.fault);
    else if (event.type === 'start') coveredCases.add(event.disk);
    else if (event.type === 'lost') coveredCases.add(`lost: ${event.cause}`);
    else if (event.type === 'crash') coveredCases.add(event.error === '' ? event.point : event.error.split(':')[0]!);
    else if (event.type === 'note' && event.text.startsWith('has no timer')) coveredCases.add('no timer');
    else coveredCases.add(event.type);
  }
}

function command(random: Random, header: RunHeader) {
  return nextInteger(random, 0, 3) === 0 ? randomCommand(random, header) : randomNodeCommand(random, header);
}

describe('a random run with node faults', () => {
  it.each(shares)(
    'a run with node faults has the same digest when split, stepped or replayed (seeds from %i)',
    (from) => {
      for (let seed = from; seed < from + SEEDS_PER_TEST; seed++) {
        const { header, until } = randomRun(seed, SECONDS, { protocol: 'mixed' });
        const random = createRandom(seed, 17);
        const script: TimedCommand[] = Array.from({ length: nextInteger(random, 5, 60) }, () => ({
          at: nextInteger(random, 0, until - 1),
          command: command(random, header),
        }));
        const whole = new InlineCluster({ ...header, script });
        whole.runUntil(until);
        note(whole.scheduler.log);

        const chopped = new InlineCluster({ ...header, script });
        while (chopped.now < until) chopped.runUntil(Math.min(until, chopped.now + nextInteger(random, 1, 100_000)));
        expect(chopped.digest, `seed ${seed}, chopped slices`).toBe(whole.digest);

        const stepped = new InlineCluster({ ...header, script });
        while (stepped.step(until));
        expect(stepped.digest, `seed ${seed}, single steps`).toBe(whole.digest);

        expect(replay(whole.run(), until).digest, `seed ${seed}, replayed`).toBe(whole.digest);
        expect(stepped.run(), `seed ${seed}, journal`).toEqual(whole.run());
        for (const node of whole.scheduler.actors)
          expect(stepped.inspect(node), `seed ${seed}, ${nameOf(node)}`).toEqual(whole.inspect(node));
      }
    },
  );

  it.each(shares)(
    'a run with node faults replays exactly with live commands and dying threads (seeds from %i)',
    (from) => {
      for (let seed = from; seed < from + SEEDS_PER_TEST; seed++) {
        const { header } = randomRun(seed, SECONDS, { protocol: 'mixed' });
        const random = createRandom(seed, 18);
        const live = new Driver(header);
        const deaths = nextFloat(random) < 0.5 ? 0 : nextFloat(random) * 0.05;
        for (let i = 0; i < 60; i++) {
          const single = nextInteger(random, 0, 2) === 0;
          const limit = single ? Infinity : live.scheduler.now + nextInteger(random, 0, 500_000);
          for (let slices = nextInteger(random, 1, 40); slices > 0; slices--) {
            if (!live.runNextSlice(limit, single, () => nextFloat(random) < deaths)) break;
          }
          try {
            live.command(command(random, header));
          } catch (error) {
            if (!(error instanceof CommandError)) throw error;
          }
        }
        note(live.scheduler.log);
        const { now, log } = live.scheduler;
        const again = replay(live.run(), now);
        while (again.scheduler.log.seq < log.seq && again.step());
        expect(again.digest, `seed ${seed}`).toBe(live.digest);
        expect(again.run(), `seed ${seed}, journal`).toEqual(live.run());
      }
    },
  );

  it.each(shares)('a run has the same digest when nodes are rebuilt from their saved state (seeds from %i)', (from) => {
    for (let seed = from; seed < from + SEEDS_PER_TEST; seed++) {
      const { header, until } = randomRun(seed, SECONDS, { protocol: 'mixed' });
      const random = createRandom(seed, 19);
      const script: TimedCommand[] = Array.from({ length: 40 }, () => ({
        at: nextInteger(random, 0, until - 1),
        command: command(random, header),
      }));
      const whole = new Driver({ ...header, script });
      while (whole.runNextSlice(until, false));
      const moved = new Driver({ ...header, script });
      const kept: { readonly saved: unknown; readonly copy: unknown }[] = [];
      while (moved.runNextSlice(until, nextInteger(random, 0, 3) === 0)) {
        if (nextInteger(random, 0, 30) > 0) continue;
        const saved = moved.save();
        const copy = structuredClone(saved);
        kept.push({ saved, copy });
        // Covers both hosts: a thread is restored from a clone, and an inline node from the saved state itself.
        if (nextInteger(random, 0, 1) === 0)
          moved.restore(nextInteger(random, 0, 1) === 0 ? saved : structuredClone(copy));
      }
      expect(moved.digest, `seed ${seed}`).toBe(whole.digest);
      // Later steps must not mutate saved state.
      for (const { saved, copy } of kept) expect(saved, `seed ${seed}`).toEqual(copy);
    }
  });

  it('the random runs cover every fault, disk state and crash point', () => {
    const wanted = [
      ...['freeze', 'clock', 'slow-disk', 'full-disk', 'lying-disk', 'synced', 'its disk is full', 'no timer'],
      ...['kept', 'last-lost', 'last-torn', 'erased', 'now', 'before-step', 'after-save', 'after-step', 'lost: dead'],
      ...['lost: corrupt', 'chosen'],
    ];
    expect(wanted.filter((one) => !coveredCases.has(one))).toEqual([]);
  });
});
