import { describe, expect, test } from 'vitest';
import { DigestWatch, FILE_MARK_EVENTS } from '#scenario/digest-watch.ts';
import { driveInline, replayInline } from '#session/terminal/drive/inline.ts';
import type { DriveListener } from '#session/terminal/drive/drive.ts';
import { firstEvents, splitEvents } from '#cluster/events/packed-events.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { scriptedRunFile, shortRunFile } from '#test/support/run-files.ts';
import { SLOW } from '#test/support/tiers.ts';

const file = shortRunFile(7, 25_000_000);
const { run, end } = file;
const silent: DriveListener = { events: () => {}, problem: () => {} };

describe('an inline replay', () => {
  test('an inline replay emits every event and reproduces the digest', async () => {
    const watch = new DigestWatch(file.marks);
    const listener = { ...silent, events: watch.take.bind(watch) };
    const replayed = await replayInline({ run, end, enough: () => false, listener });
    expect(replayed).toMatchObject({ end, digest: file.digest, complete: true, divergence: null });
    expect([watch.digest, watch.difference, watch.same]).toEqual([file.digest, null, file.marks.at(-1)!.seq]);
    expect(watch.marks).toEqual(expect.arrayContaining([...file.marks]));
  });

  test('an inline replay of a run saved partway through its script ends at the same point', async () => {
    const half = scriptedRunFile();
    const { header, journal } = half.run;
    expect(journal.some(({ refused }) => refused)).toBe(true);
    expect(journal.filter(({ scripted }) => scripted !== undefined).length).toBeLessThan(header.script!.length);
    const replayed = await replayInline({ run: half.run, end: half.end, enough: () => false, listener: silent });
    expect(replayed).toMatchObject({ end: half.end, digest: half.digest, complete: true, divergence: null });
  });

  test('an inline replay stops early when asked to', async () => {
    let calls = 0;
    const replayed = await replayInline({ run, end, enough: () => ++calls > 2, listener: silent });
    expect(replayed).toMatchObject({ complete: false, divergence: null });
    expect(replayed.end.seq).toBeLessThan(end.seq);
  });

  test.each([
    ['another seed', { ...run, header: { ...run.header, seed: 8 } }],
    ['a missing command', { ...run, journal: run.journal.slice(1) }],
  ])('an inline replay with %s does not report the saved digest', async (_case, other) => {
    const replayed = await replayInline({ run: other, end, enough: () => false, listener: silent });
    expect(replayed.complete).toBe(true);
    expect(replayed.divergence === null ? replayed.digest : null).not.toBe(file.digest);
  });
});

describe('incremental digests', () => {
  const cluster = new InlineCluster(run.header);
  cluster.runUntil(2_000_000);
  const { log } = cluster.scheduler;
  const all = log.since({ chunk: 0, offset: 0, seq: 0, at: 0 })!;

  test("the digest equals the log's, however the events are batched", () => {
    const watch = new DigestWatch();
    const half = Math.floor(all.count / 2);
    watch.take(firstEvents(all, half));
    const before = watch.digest;
    watch.take(splitEvents(all, half, () => {}));
    expect(watch.digest).toBe(log.digest);
    expect(before).not.toBe(log.digest);
  });

  test('a difference is located between two marks', () => {
    const cut = (count: number): string => {
      const watch = new DigestWatch();
      watch.take(firstEvents(all, count));
      return watch.digest!;
    };
    const wrong = '0'.repeat(16);
    const watch = new DigestWatch([
      { seq: 100, digest: cut(100) },
      { seq: 200, digest: wrong },
      { seq: 300, digest: wrong },
    ]);
    watch.take(all);
    expect(watch.difference).toEqual({ same: 100, differs: 200 });
  });

  test('a mark is recorded every FILE_MARK_EVENTS events', SLOW, async () => {
    const watch = new DigestWatch();
    const { signal } = new AbortController();
    const listener = { ...silent, events: watch.take.bind(watch) };
    const driven = await driveInline({ header: run.header, until: 30_000_000, speed: 'max', signal, listener });
    expect(watch.marks).toHaveLength(Math.floor(driven.end.seq / FILE_MARK_EVENTS));
    expect(watch.marks.length).toBeGreaterThan(0);
    expect(watch.digest).toBe(driven.digest);
  });
});
