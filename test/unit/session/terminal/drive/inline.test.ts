import { createHook } from 'node:async_hooks';
import { expect, test } from 'vitest';
import type { DriveRequest } from '#session/terminal/drive/drive.ts';
import { driveInline, replayInline } from '#session/terminal/drive/inline.ts';
import { played, runOf } from '#test/support/scenarios.ts';

const RAFT = runOf('{ synod: 1, title: T, protocol: raft, nodes: 3, until: 60 s }');
const listener = { events() {}, problem() {} };
const request: DriveRequest = {
  header: RAFT.header,
  until: RAFT.until!,
  speed: 'max',
  signal: new AbortController().signal,
  listener,
};

/** Counts the timers that the driver sets during `work`. */
async function timersOf(work: () => Promise<unknown>): Promise<number> {
  let timers = 0;
  const hook = createHook({
    init(_id, type) {
      if (type === 'Timeout' && new Error().stack!.includes('Inline')) timers++;
    },
  }).enable();
  await work().finally(() => hook.disable());
  return timers;
}

test('a run at full speed and its replay set no timer, unlike a paced run', async () => {
  const timers = await timersOf(async () => {
    const { run, end, digest } = await driveInline(request);
    expect(digest).toBe(played(RAFT).digest);
    expect(await replayInline({ run, end, enough: () => false, listener })).toMatchObject({ digest });
  });
  expect(timers).toBe(0);
  // The abort comes within the first turn: from the event loop, it would race with that turn's timer.
  const paced = { ...request, until: Infinity, speed: 1, ...aborting((abort) => abort()) };
  expect(await timersOf(() => driveInline(paced))).toBe(1);
});

function aborting(schedule: (abort: () => void) => unknown = setImmediate) {
  const controller = new AbortController();
  const ready = async () => void schedule(() => controller.abort());
  return { signal: controller.signal, listener: { ...listener, ready } };
}

const DUEL = Array.from({ length: 200 }, (_, step) => `n1 prepares ${step + 1} with all`);

test.each([
  ['an endless run', RAFT],
  ['an endless run in which nothing happens', runOf('{ synod: 1, title: T, protocol: paxos, nodes: 3 }')],
  [
    'a trace, in which no time passes',
    runOf(`{ synod: 1, title: T, protocol: paxos, nodes: 5, trace: [${DUEL.join()}] }`),
  ],
])('an abort from the event loop soon stops %s, at a place that replays', async (_name, { header }) => {
  const { run, end, digest } = await driveInline({ ...request, header, until: Infinity, ...aborting() });
  expect(end.seq).toBeLessThan(1500);
  expect(await replayInline({ run, end, enough: () => false, listener })).toMatchObject({ digest, divergence: null });
});
