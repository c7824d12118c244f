import { afterEach, expect, test } from 'vitest';
import { createClusterApp } from '#renderer/features/experiments/cluster-app.ts';
import { clusterBridge, NEEDS_SINGLE_RUN } from '#renderer/features/experiments/cluster-bridge.ts';
import { InlineBridge } from '../../support/harness.ts';
import { advanceClock, clear, scene, settled } from '../../support/mounting.ts';

type Scope = ReturnType<typeof createClusterApp>;

const open: Scope[] = [];
afterEach(() => {
  for (const scope of open.splice(0)) scope.close();
  clear();
});

async function stageOf(
  protocol: string,
): Promise<{ readonly bridge: InlineBridge; readonly scope: Scope; readonly element: HTMLElement }> {
  const bridge = await InlineBridge.start({ protocol, nodes: 3, seed: 2 });
  bridge.cluster.runUntil(2_000_000);
  const scope = createClusterApp(bridge, { seek() {}, async play() {}, showTab() {}, causes: () => [] });
  open.push(scope);
  const element = document.body.appendChild(document.createElement('div'));
  scope.mount(element);
  await scope.run.attach();
  await settled();
  return { bridge, scope, element };
}

test('each stage shows its own run, and its commands reach no other run', async () => {
  const { run, bridge } = await scene({ nodes: 5 });
  const [raft, paxos] = [await stageOf('raft'), await stageOf('multipaxos')];
  expect([run, raft.scope.run, paxos.scope.run].map(({ protocol }) => protocol.name)).toEqual([
    'paxos',
    'raft',
    'multipaxos',
  ]);
  expect([raft, paxos].map(({ element }) => element.querySelectorAll('section[aria-label="Stage"]').length)).toEqual([
    1, 1,
  ]);
  await raft.scope.run.command({ type: 'crash', node: 2 });
  expect([raft, paxos].map((one) => one.bridge.commands.length)).toEqual([1, 0]);
  expect(bridge.commands).toEqual([]);
});

test('a key press acts on the stage that is not covered, even if the stores of another stage were used last', async () => {
  const { bridge } = await scene();
  const [raft, paxos] = [await stageOf('raft'), await stageOf('multipaxos')];
  paxos.scope.ui.covered = true;
  for (const key of ['2', 'i', 'a']) {
    paxos.scope.run.now();
    document.body.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
    await settled();
  }
  expect(raft.bridge.commands).toMatchObject([{ type: 'partition' }, { type: 'add' }]);
  expect([paxos.bridge.commands, bridge.commands]).toEqual([[], []]);
});

test('a request that needs a single run is refused with the topic that its pane turns into a hint', async () => {
  const { run, ui, bridge } = await scene();
  await run.withErrorToast('Undo', clusterBridge(bridge, 0, {} as never).request('session:undo'));
  expect(ui.toasts).toMatchObject([{ tone: 'refused', topic: NEEDS_SINGLE_RUN }]);
});

test("a stage's change of playback is answered with the last frame that its own cluster sent before it", async () => {
  const { bridge } = await scene();
  const sent = new Map<number, number>();
  bridge.on('compared-frames', ({ frames }) => frames.forEach(({ cluster, frame }) => sent.set(cluster, frame.frame)));
  const clusters = [{ protocol: 'paxos' }, { protocol: 'raft' }];
  await bridge.request('compare:new', { clusters, nodes: 3, seed: 1, network: {}, paused: true });
  const stages = clusters.map((_, cluster) => clusterBridge(bridge, cluster, {} as never));
  // A stage that attaches later has had fewer frames.
  for (const stage of stages) {
    await stage.request('session:attach', undefined);
    await advanceClock(200);
    bridge.compared!.live.turn();
  }
  expect(new Set(sent.values()).size).toBe(2);
  for (const [cluster, stage] of stages.entries())
    expect(await stage.request('playback:set', { playing: true })).toEqual({ ok: true, value: sent.get(cluster) });
});
