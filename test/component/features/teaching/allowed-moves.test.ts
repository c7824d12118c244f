/** A challenge offers all of its moves and no other, and a lesson only the modes that it can follow. */
import { afterEach, expect, it } from 'vitest';
import type { ChallengeMove } from '#cluster/commands/moves.ts';
import { challenges } from '#protocols/challenges.ts';
import { useActions } from '#renderer/actions/actions.ts';
import ChallengeCard from '#renderer/features/teaching/ChallengeCard.vue';
import ServerRows from '#renderer/panels/rows/ServerRows.vue';
import NextStep from '#renderer/panels/steps/NextStep.vue';
import StageView from '#renderer/stage/StageView.vue';
import { useByHand } from '#renderer/stores/by-hand/by-hand.ts';
import { useLesson } from '#renderer/features/teaching/lesson.ts';
import { useStage } from '#renderer/stores/stage.ts';
import { useTimeline } from '#renderer/stores/time/timeline.ts';
import { SLOW } from '#test/support/tiers.ts';
import { flushThrottled, one, play, scene, settled, show } from '../../support/mounting.ts';
import { clearStage, drag, node, stubStageLayout } from '../../stage/stage-scene.ts';

afterEach(clearStage);

const LOSE_A_WRITE = `synod: 1
title: Lose a write
protocol: raft
names: [A, B, C]
trace: [A is elected by B, A is asked to put x = 1]
challenge: { goal: [an entry on 1 server is overwritten], moves: [MOVES], par: 3 }`;

/** The entries of a node's menu and of a packet's that make each move. */
const ENTRIES: Partial<Record<ChallengeMove, RegExp>> = {
  propose: /^Propose/,
  request: /^Send/,
  crash: /^(Crash|Shut down)/,
  partition: /^(Isolate|Move to)/,
  cut: /^Cut/,
  fire: /^Fire timer/,
  drop: /^Drop/,
  duplicate: /^Duplicate/,
  delay: /^Delay/,
  deliver: /^Deliver/,
};

const texts = (selector: string) => [...document.querySelectorAll(selector)].map((one) => one.textContent.trim());

async function open(name: string) {
  const on = await scene();
  await useLesson().open(name);
  await play(on, 1);
  return on;
}

it.each(Object.keys(challenges))('the menus of %s have its moves, and no others', SLOW, async (name) => {
  stubStageLayout();
  const on = await open(name);
  const { run } = on;
  const { moves } = run.session!.header.challenge!;
  const proposer = run.nodes.at(-1)!;
  if (moves.includes('propose')) await run.command({ type: 'propose', node: proposer, value: 'X' });
  else if (run.world!.byHand) await run.command({ type: 'step', step: { type: 'timeout', node: 1 } });
  if (!run.world!.byHand) await play(on, 1_200_000);
  show(StageView);
  await settled();
  node(proposer).dispatchEvent(new MouseEvent('contextmenu', { bubbles: true, cancelable: true }));
  await settled();
  const ofNode = texts('[role="menuitem"]');
  useStage().openPacket([...run.world!.packets.keys()].at(-1)!, { x: 10, y: 10 });
  await settled();
  const offered = [...ofNode, ...texts('[role="menuitem"]')]
    .filter((text) => !/^(Inspect|Packets in flight)/.test(text))
    .map((text) => Object.entries(ENTRIES).find(([, pattern]) => pattern.test(text))?.[0] ?? text);
  // No node is down, so no menu has these.
  const restarts = useActions()
    .offered()
    .flatMap(({ id }) => (id.startsWith('restart') ? id : []));
  expect(new Set([...offered, ...restarts])).toEqual(new Set(moves));
});

it.each([
  ['deliver, fire, request', ['Stand', 'Copy', 'Ask a server', 'times out', 'all talk']],
  ['crash, drop', ['Crash', 'crashes', 'drop all']],
])('By hand, the moves %s leave only their controls and advice', async (moves, expected) => {
  const on = await scene();
  await on.run.switchRun('Open', on.bridge.request('scenario:open', { text: LOSE_A_WRITE.replace('MOVES', moves) }));
  await play(on, 1);
  show(ServerRows);
  show(NextStep);
  show(ChallengeCard, { challenge: on.run.session!.header.challenge });
  await flushThrottled();
  const shown = texts('[data-log-control], .next button, .next span');
  const all = ['Stand', 'Copy', 'Crash', 'Ask a server', 'times out', 'crashes', 'all talk', 'drop all'];
  expect(all.filter((label) => shown.includes(label))).toEqual(expected);
  expect(one('.challenge').textContent).toContain(`“${expected[0]}”`);
  expect(one('.challenge').textContent).not.toContain('time limit');
  await useByHand().leave();
  expect(/drop all|crashes/.test(on.ui.toasts.at(-1)!.detail)).toBe(expected.includes('drop all'));
});

it.each([
  ['fewest-cuts', 'crash', 'does not let you crash a node'],
  ['fewest-cuts', 'by-hand', 'not played By hand'],
  ['overwrite-by-hand', 'by-hand', 'can only be solved By hand'],
  ['accepted-by-hand', 'by-hand', 'can only be solved By hand'],
  ['lesson-2', 'by-hand', 'Leave the lesson first'],
  ['lesson-2', 'start-by-hand', 'Leave the lesson first'],
])('%s does not offer %s, and its key says why', async (name, id, why) => {
  const { run, ui } = await open(name);
  const actions = useActions();
  expect(actions.offered().map((action) => action.id)).not.toContain(id);
  actions.perform(id, 1);
  await settled();
  expect([ui.toasts.at(-1)!.detail, run.changes]).toEqual([expect.stringContaining(why), 0]);
});

it('a challenge that can only be solved By hand stays By hand, and its card keeps its moves in the past', async () => {
  const on = await open('overwrite-by-hand');
  show(ChallengeCard, { challenge: on.run.session!.header.challenge });
  await flushThrottled();
  const rules = texts('h3, .moves li');
  expect(rules).toContain('Deliver messages: “Ask” and “Copy” in the logs');
  useActions().perform('play-pause');
  await settled();
  expect([on.run.world!.byHand, on.ui.toasts.at(-1)!.title]).toEqual([true, expect.stringContaining('By hand')]);
  useTimeline().seek(0);
  await settled();
  expect([on.run.world!.byHand, texts('h3, .moves li')]).toEqual([false, rules]);
});

it('a drag that a challenge forbids ends before the drop, and says why', SLOW, async () => {
  stubStageLayout();
  const { ui } = await open('fewest-cuts');
  show(StageView);
  await settled();
  await drag(5, { x: 20, y: 20 });
  expect(ui.toasts.at(-1)!.detail).toContain('does not let you move nodes between islands');
});
