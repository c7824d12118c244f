// @module-tag slow
/**
 * A scripted run continues byte for byte from a checkpoint, a moment in its replayer, a run file or an autosave journal.
 */
import { describe, expect, it } from 'vitest';
import { CommandError } from '#cluster/commands/commands.ts';
import { sessionText } from '#cluster/run-file/journal.ts';
import { parseSession } from '#cluster/run-file/read-journal.ts';
import { parseRunFile, runFileText } from '#cluster/run-file/run-file.ts';
import type { RunPlace, Run } from '#cluster/setup/run.ts';
import { Replayer } from '#cluster/replayer/replayer.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { finish, replayTo } from '#cluster/inline/replay.ts';
import { createRandom, nextInteger } from '#util/random.ts';
import { protocolOf } from '#protocols/kits.ts';
import { scriptedRun, advanceRandomly } from '#test/support/random/scripted-run.ts';
import { wildCommand } from '#test/support/random/wild-run.ts';
import { breadth } from '#test/support/breadth.ts';

const SECONDS = 8;
const SEEDS_PER_TEST = breadth(12, 25);
const shares = (seeds: number): number[] =>
  Array.from({ length: seeds / SEEDS_PER_TEST }, (_, i) => i * SEEDS_PER_TEST + 1);

const everySeed = (from: number, check: (seed: number) => void): void => {
  for (let seed = from; seed < from + SEEDS_PER_TEST; seed++) check(seed);
};

const endOf = (cluster: InlineCluster): RunPlace => ({ at: cluster.now, seq: cluster.scheduler.log.seq });

const wholeRuns = new Map<number, InlineCluster>();

/** Tests share the result, and only read it. */
function undisturbed(seed: number): InlineCluster {
  if (wholeRuns.has(seed)) return wholeRuns.get(seed)!;
  const { header, until } = scriptedRun(seed, SECONDS);
  const cluster = new InlineCluster(header);
  cluster.runUntil(until);
  wholeRuns.set(seed, cluster);
  return cluster;
}

function cutShort(seed: number, salt: number): InlineCluster {
  const { header, until } = scriptedRun(seed, SECONDS);
  const cluster = new InlineCluster(header);
  advanceRandomly(cluster, createRandom(seed, salt), until);
  return cluster;
}

function replayedCluster(run: Run, end: RunPlace): InlineCluster {
  const cluster = new InlineCluster(run.header);
  expect(finish(replayTo(cluster, run.journal, end))).toBeNull();
  return cluster;
}

function expectSameEnding(cluster: InlineCluster, whole: InlineCluster, what: string): void {
  cluster.runUntil(whole.now);
  expect(cluster.digest, what).toBe(whole.digest);
  expect(cluster.run(), what).toEqual(whole.run());
}

describe('resuming a scripted run', () => {
  it.each(shares(breadth(SEEDS_PER_TEST, 150)))(
    'a scripted run resumes exactly from a checkpoint (seeds from %i)',
    (from) => {
      everySeed(from, (seed) => {
        const whole = undisturbed(seed);
        for (let salt = 1; salt <= 3; salt++) {
          const before = cutShort(seed, salt);
          const resumed = InlineCluster.resume(before.run(), structuredClone(before.checkpoint()));
          expectSameEnding(resumed, whole, `seed ${seed} from ${JSON.stringify(endOf(before))}`);
          expectSameEnding(before, whole, `seed ${seed}, paused`);
        }
      });
    },
  );

  it.each(shares(breadth(SEEDS_PER_TEST, 150)))(
    'a scripted run resumes exactly from any prefix of its journal (seeds from %i)',
    (from) => {
      everySeed(from, (seed) => {
        const whole = undisturbed(seed);
        for (let salt = 4; salt <= 6; salt++) {
          const before = cutShort(seed, salt);
          const loaded = replayedCluster(before.run(), endOf(before));
          expect(loaded.digest, `seed ${seed}`).toBe(before.digest);
          expect(loaded.run(), `seed ${seed}`).toEqual(before.run());
          expectSameEnding(loaded, whole, `seed ${seed} from ${JSON.stringify(endOf(before))}`);
        }
      });
    },
  );

  it.each(shares(breadth(SEEDS_PER_TEST, 100)))(
    'a scripted run resumes exactly from a run file and from an autosave journal (seeds from %i)',
    (from) => {
      everySeed(from, (seed) => {
        const whole = undisturbed(seed);
        const before = cutShort(seed, 7);
        const [run, end, digest] = [before.run(), endOf(before), before.digest];
        const text = runFileText({ title: '', app: '', run, end, digest, marks: [], expect: null });
        const file = parseRunFile(text, 'half.synod');
        expect(runFileText(file)).toBe(text);
        expectSameEnding(replayedCluster(file.run, file.end), whole, `seed ${seed}, file`);
        const branch = { id: 1, name: 'Branch 1', parent: null, forkedAt: null, chosen: 0, run, end, digest };
        const journal = sessionText(
          { title: '', app: '', branches: [branch], live: 1 },
          { pid: 1, start: '', host: '' },
        );
        const [restored] = parseSession(journal, 'half.journal').branches;
        expectSameEnding(replayedCluster(restored!.run, restored!.end), whole, `seed ${seed}, journal`);
      });
    },
  );

  it.each(shares(breadth(SEEDS_PER_TEST, 100)))(
    'a scripted run resumes exactly from any moment of its replayer (seeds from %i)',
    (from) => {
      everySeed(from, (seed) => {
        const whole = undisturbed(seed);
        const replayer = new Replayer({ protocolOf });
        expect(finish(replayer.load(whole.run(), endOf(whole), 1, null)).divergence).toBeNull();
        const random = createRandom(seed, 8);
        for (let i = 0; i < 5; i++) {
          const seq = nextInteger(random, 0, endOf(whole).seq);
          const place = replayer.checkpointAt(seq);
          expectSameEnding(InlineCluster.resume(place.run, place.checkpoint), whole, `seed ${seed} from event ${seq}`);
          expectSameEnding(replayedCluster(place.run, place.end), whole, `seed ${seed} from event ${seq}, loaded`);
        }
      });
    },
  );
});

function disturbed(seed: number): {
  readonly cluster: InlineCluster;
  readonly before: InlineCluster;
  readonly index: number;
} {
  const { header, until } = scriptedRun(seed, SECONDS);
  const random = createRandom(seed, 9);
  const cluster = new InlineCluster(header);
  let [before, index] = [new InlineCluster(header), 0];
  for (let i = nextInteger(random, 2, 12); i > 0; i--) {
    advanceRandomly(cluster, random, until);
    const kept = cluster.checkpoint();
    const commands = cluster.scheduler.journal.length;
    try {
      cluster.command(wildCommand(random, header));
      [before, index] = [InlineCluster.resume(cluster.run(), kept), commands];
    } catch (error) {
      if (!(error instanceof CommandError)) throw error;
    }
    if (nextInteger(random, 0, 2) > 0) cluster.step();
  }
  return { cluster, before, index };
}

describe('a scripted run with user commands', () => {
  it.each(shares(breadth(SEEDS_PER_TEST, 200)))(
    'a scripted run with user commands replays and resumes exactly, also after undo (seeds from %i)',
    (from) => {
      everySeed(from, (seed) => {
        const { cluster, before, index } = disturbed(seed);
        const run = cluster.run();
        const loaded = replayedCluster(run, endOf(cluster));
        expect(loaded.digest, `seed ${seed}`).toBe(cluster.digest);
        cluster.runUntil(cluster.now + 3_000_000);
        expectSameEnding(loaded, cluster, `seed ${seed}`);
        const undone = replayedCluster({ ...run, journal: run.journal.slice(0, index) }, endOf(before));
        before.runUntil(cluster.now);
        expectSameEnding(undone, before, `seed ${seed}, undone`);
      });
    },
  );

  it('the seeds cover timed, conditional, user and refused commands', () => {
    const seen = new Set<string>();
    for (let seed = 1; seed <= 50; seed++) {
      const { header, journal } = disturbed(seed).cluster.run();
      for (const { scripted, refused } of journal) {
        const kind = scripted === undefined ? 'person' : 'at' in header.script![scripted]! ? 'timed' : 'conditional';
        seen.add(refused === undefined ? kind : `${kind}, refused`);
      }
    }
    expect([...seen].sort()).toEqual(['conditional', 'conditional, refused', 'person', 'timed', 'timed, refused']);
  });
});

describe('a journal with script commands out of order', () => {
  it('a journal with script commands out of order fails to replay', () => {
    const { run, end } = { run: undisturbed(1).run(), end: endOf(undisturbed(1)) };
    const scripted = run.header.script!.findIndex((one) => 'at' in one);
    const journal = [{ ...run.journal[0]!, scripted }, ...run.journal.map((entry) => ({ ...entry, scripted }))];
    expect(finish(replayTo(new InlineCluster(run.header), journal, end))).toContain('it is not the turn of command');
  });
});
