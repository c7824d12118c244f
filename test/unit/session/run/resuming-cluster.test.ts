import { expect, onTestFinished, test, vi } from 'vitest';
import type { Frame } from '#cluster/events/frames.ts';
import { programHeader } from '#cluster/setup/program.ts';
import { ClusterService } from '#session/run/cluster-service.ts';
import type { ClusterHandle, Engine } from '#session/run/handles.ts';
import { defaultRunStart } from '#session/run/runs.ts';
import { SystemFailure } from '#util/system-failure.ts';
import { testService } from '../cluster.ts';

test('a halted run keeps the playback that was asked for, although an older frame was still on its way', async () => {
  const { options, clusters } = testService();
  const service = new ClusterService(options);
  onTestFinished(() => service.close());
  const { run, playback } = await service.begin(defaultRunStart({ nodes: 3, seed: 1 }));
  const threads: ClusterHandle = clusters[0]!;
  const events = { firstSeq: 0, count: 0, baseAt: 0, bytes: new Uint8Array(0) };
  vi.spyOn(threads, 'setPlayback').mockImplementation(async () =>
    threads.onFrame({ run, frame: 1, now: 0, playback, world: null, events, views: [] }),
  );
  await service.setPlayback({ speed: 4 });
  threads.onFailure!(new SystemFailure({ reason: 'a thread has ended', remedy: 'Free some memory.' }));
  expect(service.document.info.playback).toEqual({ playing: false, speed: 4 });
});

const NO_THREADS = new SystemFailure({ reason: 'no thread can start', remedy: 'Close other programs.' });

test('a first run whose threads cannot be created opens halted, and the cause is logged', async () => {
  const { options } = testService();
  const logFailure = vi.fn<(failure: SystemFailure) => void>();
  const engine = { ...options.engine, logFailure, startCluster: () => Promise.reject(NO_THREADS) };
  const service = new ClusterService({ ...options, engine });
  onTestFinished(() => service.close());
  await service.begin(defaultRunStart({ nodes: 3, seed: 1 }));
  expect(service.document.session.cluster.failure).toBe(NO_THREADS);
  expect(service.document.info.playback.playing).toBe(false);
  expect(logFailure.mock.calls).toEqual([[NO_THREADS]]);
});

test('a later run whose threads cannot be created is refused, and the open run stays', async () => {
  const { options } = testService();
  const service = new ClusterService(options);
  onTestFinished(() => service.close());
  const { run } = await service.begin(defaultRunStart({ nodes: 3, seed: 1 }));
  vi.spyOn(options.engine, 'startCluster').mockRejectedValue(NO_THREADS);
  await expect(service.begin(defaultRunStart({ nodes: 3, seed: 2 }))).rejects.toBe(NO_THREADS);
  expect(await service.info()).toMatchObject({ run });
});

/** Fails the threads of a run that has made `seq` events and no frame. Its replayer does not answer. */
async function failedBeforeFirstFrame(seq: number) {
  const { options, clusters } = testService();
  const replayer = options.engine.startReplayer(true);
  const service = new ClusterService({ ...options, engine: { ...options.engine, startReplayer: () => replayer } });
  onTestFinished(() => service.close());
  await service.begin(defaultRunStart({ nodes: 3, seed: 1 }));
  await service.attach();
  const frames: Frame[] = [];
  service.document.session.onFrame = (frame) => frames.push(frame);
  vi.spyOn(replayer, 'load').mockReturnValue(new Promise(() => {}));
  const threads: ClusterHandle = clusters[0]!;
  threads.onJournal([], { end: { at: 0, seq }, digest: null });
  threads.onFailure!(NO_THREADS);
  return { frames, replayer };
}

const EMPTY_PAUSED_FRAME = { playback: { playing: false }, world: null, events: { count: 0 } };

test('a new run that fails before its first frame is shown paused without waiting for the replayer', async () => {
  const { frames } = await failedBeforeFirstFrame(0);
  expect(frames).toMatchObject([EMPTY_PAUSED_FRAME]);
});

test('a run with a past is shown empty and paused only once its replayer has failed too', async () => {
  const { frames, replayer } = await failedBeforeFirstFrame(1);
  expect(frames).toEqual([]);
  Object.assign(replayer, { failure: NO_THREADS }).onFailure!(NO_THREADS);
  expect(frames).toMatchObject([EMPTY_PAUSED_FRAME]);
});

/** Starts a program on the real clock, whose threads fail after `seq` events, before any frame. */
async function failedProgram(seq: number) {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const { options, clusters } = testService();
  // No process runs here, so the threads get a built-in protocol.
  const standIn = defaultRunStart({ nodes: 3, seed: 1 }).header;
  const startCluster: Engine['startCluster'] = (start) => options.engine.startCluster({ ...start, header: standIn });
  const service = new ClusterService({ ...options, engine: { ...options.engine, startCluster } });
  onTestFinished(() => service.close());
  const header = programHeader({ command: 'node', mode: 'wall-clock', nodes: 3, seed: 1 });
  await service.begin({ title: '', header, launch: { command: 'node', cwd: '.' } });
  const { session } = service.document;
  const [frames, titles] = [[] as Frame[], [] as string[]];
  session.onFrame = (frame) => frames.push(frame);
  session.onProblem = ({ title }) => titles.push(title);
  const threads: ClusterHandle = clusters[0]!;
  threads.onJournal([], { end: { at: 0, seq }, digest: null });
  threads.onFailure!(NO_THREADS);
  await service.attach();
  await vi.advanceTimersByTimeAsync(0);
  expect(frames.at(-1)).toMatchObject({ playback: { playing: false }, world: { seq: 0 }, events: { count: seq } });
  return { session, clusters, titles };
}

test('a program on the real clock that fails before its first event is paused, and starts later', async () => {
  const { session, clusters, titles } = await failedProgram(0);
  expect(titles[0]).toContain('is paused');
  await vi.advanceTimersByTimeAsync(1000);
  expect([session.cluster.failure, clusters[1]!.playback.playing]).toEqual([null, true]);
});

test('a program on the real clock that is stopped during that pause does not start later', async () => {
  const { session, clusters } = await failedProgram(0);
  await session.recording!.stop();
  await vi.advanceTimersByTimeAsync(60_000);
  expect(clusters).toHaveLength(1);
});

test('a program on the real clock that fails after its first event is shown stopped, and never starts again', async () => {
  const { clusters, titles } = await failedProgram(1);
  await vi.advanceTimersByTimeAsync(60_000);
  expect([titles, clusters.length]).toEqual([['The run has stopped'], 1]);
});
