// @module-tag slow
/** A run's header and commands determine its events byte for byte, however it is split into time slices. */
import { describe, expect, it } from 'vitest';
import { CommandError } from '#cluster/commands/commands.ts';
import { readEvents, type EventLog } from '#cluster/events/event-log.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { replay } from '#cluster/inline/replay.ts';
import { createRandom, nextFloat, nextInteger } from '#util/random.ts';
import { Driver } from '#test/support/driver.ts';
import { randomCommand, randomRun } from '#test/support/random/random-run.ts';
import { breadth } from '#test/support/breadth.ts';

const SEEDS = breadth(50, 300);
/** Seeds per test, so that the runner shows progress. */
const SEEDS_PER_TEST = 50;
const shares = Array.from({ length: SEEDS / SEEDS_PER_TEST }, (_, i) => i * SEEDS_PER_TEST + 1);
const START = { chunk: 0, offset: 0, seq: 0, at: 0 };

const coveredCases = new Set<string>();

function note(log: EventLog): void {
  const packed = log.since(START);
  for (const event of packed === null ? [] : readEvents(packed)) {
    if (event.type === 'lost') coveredCases.add(`lost: ${event.cause}`);
    else if (event.type === 'crash') coveredCases.add(`crash: ${event.point}`);
    else if (event.type === 'start') coveredCases.add(`start: ${event.disk}`);
    else coveredCases.add(event.type);
  }
}

const everySeed = (from: number, check: (seed: number) => void): void => {
  for (let seed = from; seed < from + SEEDS_PER_TEST; seed++) check(seed);
};

describe('a random run', () => {
  it.each(shares)('a random run has the same digest when split, stepped or replayed (seeds from %i)', (from) => {
    everySeed(from, (seed) => {
      const { header, script, until } = randomRun(seed, 12, { protocol: 'mixed' });
      const whole = new InlineCluster({ ...header, script });
      whole.runUntil(until);
      note(whole.scheduler.log);

      const chopped = new InlineCluster({ ...header, script });
      const random = createRandom(seed, 5);
      while (chopped.now < until) chopped.runUntil(Math.min(until, chopped.now + nextInteger(random, 1, 200_000)));
      expect(chopped.digest, `seed ${seed}, chopped slices`).toBe(whole.digest);

      const stepped = new InlineCluster({ ...header, script });
      while (stepped.step(until));
      expect(stepped.digest, `seed ${seed}, single steps`).toBe(whole.digest);

      expect(replay(whole.run(), until).digest, `seed ${seed}, replayed`).toBe(whole.digest);
      expect(stepped.run(), `seed ${seed}, journal`).toEqual(whole.run());
    });
  });

  it.each(shares)('a random run replays exactly with live commands and dying threads (seeds from %i)', (from) => {
    everySeed(from, (seed) => {
      const { header } = randomRun(seed, 12, { protocol: 'mixed' });
      const random = createRandom(seed, 6);
      const live = new Driver(header);
      // Half of the runs have no dying threads.
      const deaths = nextFloat(random) < 0.5 ? 0 : nextFloat(random) * 0.05;
      for (let i = 0; i < 60; i++) {
        const single = nextInteger(random, 0, 2) === 0;
        const limit = single ? Infinity : live.scheduler.now + nextInteger(random, 0, 500_000);
        for (let slices = nextInteger(random, 1, 40); slices > 0; slices--) {
          if (!live.runNextSlice(limit, single, () => nextFloat(random) < deaths)) break;
        }
        try {
          live.command(randomCommand(random, header));
        } catch (error) {
          if (!(error instanceof CommandError)) throw error;
          coveredCases.add('refused');
        }
      }
      note(live.scheduler.log);
      if (live.scheduler.journal.some(({ command }) => command.type === 'died')) coveredCases.add('died');

      const { now, log } = live.scheduler;
      const again = replay(live.run(), now);
      while (again.scheduler.log.seq < log.seq && again.step());
      expect(again.digest, `seed ${seed}`).toBe(live.digest);
      expect(again.run(), `seed ${seed}, journal`).toEqual(live.run());
    });
  });

  it('the random runs cover every event type, loss cause and crash point', () => {
    const wanted = [
      ...['chosen', 'duplicate', 'partition', 'network', 'client', 'configure', 'reply', 'cancelTimer', 'note'],
      ...['lost: loss', 'lost: cut', 'lost: dead', 'start: new', 'start: kept', 'refused', 'died'],
      ...['crash: now', 'crash: before-step', 'crash: after-save', 'crash: after-step'],
    ];
    expect(wanted.filter((one) => !coveredCases.has(one))).toEqual([]);
  });
});
