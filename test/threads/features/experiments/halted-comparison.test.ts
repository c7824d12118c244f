// @module-tag slow
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { expect, onTestFinished, test } from 'vitest';
import { connectComparison, type ComparisonThread } from '#features/experiments/window/comparison-thread.ts';
import { ResumingComparison } from '#features/experiments/window/resuming-comparison.ts';
import { outDir } from '#build/setup/paths.mjs';
import type { MainProblem } from '#session/contract/contract.ts';
import { createHeader } from '#cluster/setup/run.ts';
import type { ComparisonStatus } from '#features/experiments/compare/live.ts';
import { silenceError, threadFailure } from '#util/system/computer-failures.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { eventually } from '#test/support/eventually.ts';
import { inlineComparison } from '#test/support/inline-comparison.ts';

const SECOND = 1_000_000;
const starts = ['raft', 'zab'].map((title) => ({
  title,
  header: createHeader(protocolNamed(title), { nodes: 3, seed: 1 }),
  expected: null,
}));
const data = { comparison: 1, starts, playback: { playing: false, speed: 1 } };
const deaf = { frames() {}, news() {}, onLost() {} };
const crash = (thread: ComparisonThread, node: number) =>
  thread.ask('command', { cluster: 0, all: true, command: { type: 'crash', node, point: 'now' } });

function setUp() {
  const [workers, problems, statuses, lost] = [
    [] as Worker[],
    [] as MainProblem[],
    [] as ComparisonStatus[],
    [] as Error[],
  ];
  const system = { refusals: 0 };
  const thread = new ResumingComparison(
    {
      service: { showProblem: (problem) => problems.push(problem) },
      start(workerData, listener) {
        if (system.refusals-- > 0) throw threadFailure('a new thread', 'did not start');
        workers.unshift(new Worker(join(outDir, 'main', 'compare-worker.cjs'), { workerData }));
        return connectComparison(workers[0]!, listener);
      },
    },
    data,
    { ...deaf, news: ({ news }) => statuses.push(news), onLost: (error) => lost.push(error) },
  );
  onTestFinished(() => thread.close());
  const resumed = () => eventually(() => expect(problems.at(-1)!.title).toBe('The problem is over'));
  return { thread, twin: inlineComparison(data, deaf, () => 0), workers, problems, statuses, lost, system, resumed };
}

test('a comparison whose thread dies can be saved, and gets back its clusters, its past, its undo and its redo', async () => {
  const { thread, twin, workers, problems, resumed } = setUp();
  for (const one of [thread, twin]) {
    await one.ask('advance', { by: 8 * SECOND });
    await crash(one, 1);
    await expect(crash(one, 9)).rejects.toThrow('9');
    await one.ask('advance', { by: 5 * SECOND });
    await one.ask('seek', { at: 6 * SECOND });
    await crash(one, 2);
    await one.ask('advance', { by: SECOND });
    await crash(one, 3);
    await one.ask('undo', { redo: false });
    await one.ask('seek', { at: 2 * SECOND });
  }
  const expectSame = async () => expect(await thread.ask('whole', null)).toEqual(await twin.ask('whole', null));
  await expectSame();
  await workers[0]!.terminate();
  expect(problems).toMatchObject([{ title: 'The comparison is paused by a problem with this computer' }]);
  await expect(crash(thread, 1)).rejects.toThrow("the comparison's thread ended by itself");
  await expectSame();
  await resumed();
  await expectSame();
  for (const redo of [true, false, false, false]) {
    expect(await thread.ask('undo', { redo })).toEqual(await twin.ask('undo', { redo }));
    await expectSame();
  }
  expect(await thread.ask('seek', { at: null })).toBe(await twin.ask('seek', { at: null }));
});

test('a reopened comparison whose thread hangs shows a pause, and plays on once a thread can start', async () => {
  const { thread, twin, workers, statuses, system, resumed } = setUp();
  await crash(twin, 1);
  await twin.ask('advance', { by: SECOND });
  const saved = (await twin.ask('runs', null)).map((run) => ({ ...run, title: '', app: '', expect: null }));
  for (let done = await thread.ask('restore', saved); done < 1;) done = await thread.ask('restore', null);
  await thread.ask('playback', { playing: true, speed: 4 });
  await eventually(() => expect(statuses.at(-1)!.end).toBeGreaterThan(SECOND));
  system.refusals = 1;
  workers[0]!.emit('error', silenceError(60));
  const halted = statuses.splice(0).at(-1)!;
  expect(halted.playback.playing).toBe(false);
  await resumed();
  await eventually(() => expect(statuses.at(-1)!.playback).toEqual({ playing: true, speed: 4 }));
  expect(statuses[0]!.end).toBeGreaterThanOrEqual(halted.end);
  await twin.ask('advance', { by: (await thread.ask('advance', { by: 8 * SECOND })) - SECOND });
  expect(await thread.ask('runs', null)).toEqual(await twin.ask('runs', null));
});

test('a halted comparison is never saved without its last command, and closing it withdraws the notice', async () => {
  const { thread, workers, problems } = setUp();
  await thread.ask('whole', null);
  await crash(thread, 1);
  await workers[0]!.terminate();
  await expect(thread.ask('whole', null)).rejects.toThrow('ended by itself');
  await thread.close();
  expect(problems.at(-1)!.resolved).toBe(true);
});

test('a comparison that runs out of memory twice ends', async () => {
  const { workers, lost, resumed } = setUp();
  const error = Object.assign(new Error('heap'), { code: 'ERR_WORKER_OUT_OF_MEMORY' });
  workers[0]!.emit('error', error);
  await resumed();
  workers[0]!.emit('error', error);
  expect(lost).toEqual([error]);
});
