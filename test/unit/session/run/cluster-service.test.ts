import { expect, test } from 'vitest';
import { ClusterService } from '#session/run/cluster-service.ts';
import { defaultRunStart } from '#session/run/runs.ts';
import { CommandError } from '#cluster/commands/commands.ts';
import { testService } from '../cluster.ts';

const start = (nodes = 3) => defaultRunStart({ nodes, seed: 1 });

test('a new run is playing, and the window attaches to it', async () => {
  const { options, clusters } = testService();
  const service = new ClusterService(options);
  const info = await service.begin(start(5));
  expect(info).toMatchObject({ run: 1, title: '', playback: { playing: true, speed: 1 } });
  expect(await service.attach()).toEqual(info);
  expect(clusters[0]).toMatchObject({ attached: 1, directory: '/runs/test-1' });
});

test('attaching waits for the first run to start', async () => {
  const service = new ClusterService(testService().options);
  const beginning = service.begin(start());
  expect(await service.attach()).toEqual(await beginning);
});

test.each(['ends', 'answers'])('attaching returns the new run if the old one is replaced before it %s', async (how) => {
  const { options, clusters } = testService();
  const service = new ClusterService(options);
  await service.begin(start());
  let settle: (() => void) | null = null;
  clusters[0]!.attach = () =>
    new Promise((answer, end) => (settle = how === 'ends' ? () => end(new Error('the cluster was closed')) : answer));
  const attaching = service.attach();
  await expect.poll(() => settle).not.toBeNull();
  await service.begin(start(4));
  settle!();
  expect(await attaching).toMatchObject({ run: 2 });
  expect(clusters[1]!.attached).toBe(1);
});

test('attaching rejects with the cause if the threads do not start', async () => {
  const { options, clusters } = testService();
  const service = new ClusterService(options);
  await service.begin(start());
  clusters[0]!.attach = () => Promise.reject(new Error('out of memory'));
  await expect(service.attach()).rejects.toThrow('out of memory');
});

test('a new run is announced before its first frame, and the old one ends and is removed', async () => {
  const { options, clusters, sent, discarded } = testService();
  const service = new ClusterService(options);
  await service.begin(start());
  await service.attach();
  await service.begin(start(4));
  clusters[0]!.frame(9);
  clusters[1]!.frame(1);
  const told = sent.filter(({ channel }) => channel === 'session' || channel === 'frame');
  expect(told.map(({ channel, message }) => [channel, (message as { run: number }).run])).toEqual([
    ['session', 2],
    ['frame', 2],
  ]);
  expect(clusters[1]!.attached).toBe(1);
  await expect.poll(() => discarded).toEqual(['/runs/test-1']);
  expect(clusters[0]!.closed).toBe(true);
});

test('a run that fails to start leaves the current run open', async () => {
  const { options, clusters, failures } = testService();
  const service = new ClusterService(options);
  await service.begin(start());
  failures.push(new Error('no room on the disk'));
  await expect(service.begin(start())).rejects.toThrow('no room on the disk');
  expect(await service.attach()).toMatchObject({ run: 1 });
  expect(clusters[0]!.closed).toBe(false);
});

test('requests are refused until a run has started', async () => {
  const { options, failures } = testService();
  const service = new ClusterService(options);
  failures.push(new Error('no room on the disk'));
  await expect(service.begin(start())).rejects.toThrow();
  await expect(service.attach()).rejects.toThrow('no run is open');
  await service.begin(start());
  expect(await service.attach()).toMatchObject({ run: 2 });
});

test('commands reach the cluster, and its refusals are passed on', async () => {
  const { options, clusters } = testService();
  const service = new ClusterService(options);
  await service.begin(start());
  expect(await service.command({ type: 'crash', node: 2, point: 'now' })).toEqual({ at: 0, seq: 0 });
  await expect(service.command({ type: 'crash', node: 2, point: 'now' })).rejects.toThrow('n2 is down already');
  await expect(service.command({ type: 'died', node: 1, error: 'x' })).rejects.toThrow(CommandError);
  expect(clusters[0]!.journal).toHaveLength(1);
  expect(await service.inspect(2)).toMatchObject({ up: false, memory: null });
  await expect(service.inspect(4)).rejects.toThrow('there is no n4');
});

test('speed and playing state change independently, a step pauses, and a frame from the cluster overrides both', async () => {
  const { options, clusters } = testService();
  const service = new ClusterService(options);
  await service.begin(start());
  await service.setPlayback({ speed: 4 });
  expect(clusters[0]!.playback).toEqual({ playing: true, speed: 4 });
  await service.step();
  expect((await service.attach()).playback).toEqual({ playing: false, speed: 4 });
  clusters[0]!.playback = { playing: true, speed: 2 };
  clusters[0]!.frame(1);
  expect((await service.attach()).playback).toEqual({ playing: true, speed: 2 });
});

test('frame acknowledgements for an earlier run are ignored', async () => {
  const { options, clusters } = testService();
  const service = new ClusterService(options);
  await service.begin(start());
  await service.begin(start());
  service.acknowledge(1, 5);
  service.acknowledge(2, 6);
  expect(clusters.map((cluster) => cluster.acknowledged)).toEqual([[], [6]]);
});

test('problems are queued until a window attaches', async () => {
  const { options, clusters, sent } = testService();
  const service = new ClusterService(options);
  await service.begin(start());
  const problem = { title: 'The disk of n1 is full', detail: 'Make room.' };
  clusters[0]!.onProblem(problem);
  expect(sent).toEqual([]);
  await service.attach();
  expect(sent.filter(({ channel }) => channel === 'problem')).toEqual([{ channel: 'problem', message: problem }]);
});

test('closing ends the threads, removes their storage and refuses new runs', async () => {
  const { options, clusters, replayers, journals, discarded } = testService();
  const service = new ClusterService(options);
  await service.begin(start());
  await service.close();
  expect([clusters[0]!.closed, replayers[0]!.closed, journals[0]!.left]).toEqual([true, true, 'nothing']);
  expect(discarded).toEqual(['/runs/test-1']);
  await expect(service.begin(start())).rejects.toThrow('closing');
});

test.each(['multipaxos', 'raft', 'zab'])('the default run of %s has clients that make plain writes', (protocol) => {
  const { config } = defaultRunStart({ protocol, nodes: 3, seed: 1 }).header;
  expect(config).toMatchObject({ load: { plain: true, transactions: 0, sessions: 1 } });
});
