// @module-tag slow
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { CommandError } from '#cluster/commands/commands.ts';
import { readEvents } from '#cluster/events/event-log.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { replay } from '#cluster/inline/replay.ts';
import { createRandom, nextInteger } from '#util/random.ts';
import { randomNodeCommand } from '#test/support/node-faults.ts';
import { randomCommand, randomRun } from '#test/support/random/random-run.ts';
import { scratch, startCluster } from '#test/support/threads/thread-cluster.ts';
import { breadth } from '#test/support/breadth.ts';

const SEEDS = 200;
/** Number of runs per test. */
const SHARE = 20;
/** Virtual seconds per run. */
const SECONDS = 6;
/** Concurrent clusters. Threads mostly wait for the disk. */
const TOGETHER = 4;

const shares = Array.from({ length: SEEDS / SHARE }, (_, i) => i * SHARE + 1);
const sometimes = new Set<string>();

async function forSeeds(from: number, count: number, work: (seed: number) => Promise<void>): Promise<void> {
  let next = from;
  const worker = async (): Promise<void> => {
    while (next < from + count) await work(next++);
  };
  await Promise.all(Array.from({ length: TOGETHER }, worker));
}

describe('a run on threads', () => {
  it.each(shares)('the digest matches the inline run (seeds from %i)', async (from) => {
    const folder = scratch();
    await forSeeds(from, SHARE, async (seed) => {
      const { header, script: base, until } = randomRun(seed, SECONDS, { protocol: 'mixed' });
      const random = createRandom(seed, 20);
      // Every third run adds freezes, slow, full or lying disks, and data loss at restart.
      const ofNodes = Array.from({ length: seed % 3 === 0 ? 25 : 0 }, () => ({
        at: nextInteger(random, 0, until - 1),
        command: randomNodeCommand(random, header),
      }));
      const script = [...base, ...ofNodes].sort((a, b) => a.at - b.at);
      const known = sometimes.size;
      const inline = new InlineCluster({ ...header, script });
      const start = inline.scheduler.log.mark();
      inline.runUntil(until);
      for (const event of readEvents(inline.scheduler.log.since({ ...start, offset: 0, seq: 0, at: 0 })!)) {
        sometimes.add(event.type === 'lost' ? event.cause : event.type === 'crash' ? event.point : event.type);
        if (event.type === 'start') sometimes.add(event.disk);
        else if (event.type === 'fault') sometimes.add(event.fault);
        else if (event.type === 'crash' && event.error !== '') sometimes.add(event.error.split(':')[0]!);
      }

      // Threads are slow to start, so a later seed is skipped unless it covers something that earlier seeds did not.
      if (seed > breadth(0, 60) && sometimes.size === known) return;
      const { cluster, problems } = await startCluster(
        { ...header, script },
        { directory: join(folder, String(seed)) },
      );
      const status = await cluster.runUntil(until);
      const { journal } = await cluster.run();
      await cluster.close();
      expect(problems.map(({ detail }) => detail)).toEqual(
        inline.scheduler.refused.map(({ error }) => expect.stringContaining(error)),
      );
      expect(status, `seed ${seed}`).toMatchObject({
        digest: inline.digest,
        events: inline.scheduler.log.seq,
        now: until,
        refused: inline.scheduler.refused,
      });
      expect(journal, `seed ${seed}`).toEqual(inline.scheduler.journal);
    });
  });

  it('the seeds covered every kind of loss, crash point, restart and node fault', () => {
    const wanted = [
      ...[
        'loss',
        'cut',
        'dead',
        'corrupt',
        'duplicate',
        'partition',
        'chosen',
        'synced',
        'violation',
        'its disk is full',
      ],
      ...['now', 'before-step', 'after-save', 'after-step', 'kept', 'last-lost', 'last-torn', 'erased'],
      ...['freeze', 'clock', 'slow-disk', 'full-disk', 'lying-disk'],
    ];
    expect(wanted.filter((one) => !sometimes.has(one))).toEqual([]);
  });
});

describe('a live run on threads', () => {
  it('a run with commands at arbitrary times replays inline to the same events', async () => {
    const folder = scratch();
    let played = 0;
    await forSeeds(1001, breadth(4, 12), async (seed) => {
      const { header } = randomRun(seed, SECONDS, { protocol: 'mixed' });
      const random = createRandom(seed, 8);
      const { cluster, problems } = await startCluster(header, {
        directory: join(folder, String(seed)),
        playback: { playing: true, speed: 'max' },
      });
      for (let i = 0; i < 25; i++) {
        // The timing depends on the machine; the journal records it.
        if (nextInteger(random, 0, 3) > 0)
          await new Promise((resume) => setTimeout(resume, nextInteger(random, 0, 15)));
        const answers = [
          cluster.command(randomCommand(random, header)),
          cluster.command(randomNodeCommand(random, header)),
        ];
        for (const answer of await Promise.allSettled(answers)) {
          if (answer.status === 'rejected') expect(answer.reason).toBeInstanceOf(CommandError);
        }
        if (nextInteger(random, 0, 9) === 0) {
          await cluster.step();
          await cluster.setPlayback({ playing: true });
        }
      }
      await cluster.setPlayback({ playing: false });
      const { now, digest, events } = await cluster.status();
      const run = await cluster.run();
      await cluster.close();
      expect(problems).toEqual([]);
      const again = replay(run, now);
      // After a single step, the run may be paused between events of one instant.
      while (again.scheduler.log.seq < events && again.step());
      expect([again.digest, again.scheduler.log.seq], `seed ${seed}`).toEqual([digest, events]);
      played += events;
    });
    expect(played).toBeGreaterThan(1000);
  });

  it('time advances while playing and stops while paused', async () => {
    const { header } = randomRun(3, SECONDS);
    const { cluster } = await startCluster(header, { playback: { playing: true, speed: 64 } });
    let before = (await cluster.status()).now;
    for (let i = 0; i < 3; i++) {
      for (let now = before; now <= before;) ({ now } = await cluster.status());
      before = (await cluster.status()).now;
    }
    await cluster.setPlayback({ playing: false });
    const paused = await cluster.status();
    await new Promise((resume) => setTimeout(resume, 100));
    expect(await cluster.status()).toEqual(paused);
    await cluster.step();
    expect((await cluster.status()).events).toBeGreaterThan(paused.events);
  });
});
