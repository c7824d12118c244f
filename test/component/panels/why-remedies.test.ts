import { afterEach, expect, it } from 'vitest';
import WhyPanel from '#renderer/panels/why/WhyPanel.vue';
import StageHeadline from '#renderer/stage/StageHeadline.vue';
import { useSelection } from '#renderer/stores/selection.ts';
import { useWhy } from '#renderer/stores/why.ts';
import { runOf } from '#test/support/scenarios.ts';
import { begin } from '../support/laws.ts';
import {
  advanceClock,
  clear,
  flushThrottled,
  one,
  play,
  scene,
  settled,
  show,
  type TestScene,
} from '../support/mounting.ts';
import { SLOW } from '#test/support/tiers.ts';

const SECOND = 1_000_000;
const TEA = '{ at: 2 s, type: propose, node: n1, value: tea, slot: 1 }';
const ALONE = `commands: [{ at: 1 s, type: partition, groups: [[n1], [n2, n3, n4, n5]] }, ${TEA}]`;

afterEach(clear);

async function askWhy(
  setup: string,
  head = 'protocol: paxos, config: { adaptiveTimeout: false }',
  seconds = 20,
): Promise<TestScene> {
  const on = await scene();
  const text = `{ synod: 1, title: Stall, seed: 7, ${head}, ${setup} }`;
  await begin(on, runOf(text).header, seconds * SECOND);
  show(StageHeadline, { slotNumber: 1 });
  await settled();
  one('button', 'Why?').click();
  show(WhyPanel);
  await settled();
  return on;
}

/** Lets the job take some steps, and returns the rows that are then listed. */
async function rowsAfter({ bridge }: TestScene, steps = Infinity): Promise<string[]> {
  await advanceClock(200);
  bridge.remedies.runSteps(steps);
  await advanceClock(200);
  return [...document.querySelectorAll('.played li')].map((row) =>
    [...row.children].map(({ textContent }) => textContent.trim()).join(' | '),
  );
}

const jobsOf = ({ bridge }: TestScene): number =>
  bridge.requests.filter(({ channel, argument }) => channel === 'future:remedies' && argument.question !== null).length;

it('Why? names the stall of a minority beside the decision that it explains, and lists rows as they finish', async () => {
  const on = await askWhy(`commands: [{ at: 1 s, type: partition, groups: [[n1, n2, n3], [n4, n5]] }, ${TEA}]`);
  const { digest } = on.bridge.cluster;
  expect(one('.why .summary').textContent).toMatch(/ Meanwhile: n4 reaches 2 of 5 acceptors, and needs 3\.$/);
  expect(one('.questions').textContent).toMatch(/Why\?\s*tries remedies/);
  expect(await rowsAfter(on, 10)).toEqual(['Change nothing | never | ']);
  const [first, ...rest] = await rowsAfter(on);
  expect(first).toMatch(/^Heal the partition \| 2\.\d s \| Do it$/);
  expect(rest).toContain('A longer backoff | never | no clear help');
  expect(document.querySelectorAll('.played button, .remedies')).toHaveLength(1);
  expect(on.bridge.cluster.digest).toBe(digest);
});

it('Why? begins with the selected server, although another leads', async () => {
  await askWhy(
    'commands: [{ at: 0 s, type: request, node: n1, request: { type: campaign } }, { at: 9 s, type: cut-pattern, pattern: deaf, nodes: [n3] }]',
    'protocol: multipaxos, nodes: 3',
    12,
  );
  expect(one('.why .summary').textContent).not.toContain('deaf');
  useSelection().selectNode(3);
  await settled();
  expect(one('.why .summary').textContent).toMatch(/^n3 gets answers from 1 of 3 members, and needs 2\. n3 is deaf/);
  expect(one('.why h2').textContent).toBe('What holds up n3?');
});

it('Why? tells a stall once, whichever of its servers is selected', async () => {
  await askWhy(`nodes: 4, commands: [{ at: 1 s, type: crash, node: n3 }, { at: 1 s, type: crash, node: n4 }, ${TEA}]`);
  const before = one('.why .summary').textContent;
  expect(before).toContain('n3 and n4 are down');
  for (const node of [1, 2, 3]) {
    useSelection().selectNode(node);
    await settled();
    expect(one('.why .summary').textContent).toBe(before);
  }
});

it('clients that are cut off are what Why? explains, and not the last election', async () => {
  await askWhy(
    'commands: [{ at: 15 s, type: partition, groups: [[n1, n2, n3], [c1]] }]',
    'protocol: raft, nodes: 3, clients: 1, config: { load: {} }',
    50,
  );
  expect(one('.why h2').textContent).toBe('What does the cluster wait for?');
  expect(one('.why .summary').textContent).toMatch(/^c1 can reach no server\./);
});

it('a proposer that waits in a minority is what Why? explains, and not the decision of the others', async () => {
  await askWhy(ALONE.replace(/]$/, ', { at: 3 s, type: propose, node: n2, value: red, slot: 1 }]'));
  expect(one('.why h2').textContent).toBe('What does instance 1 wait for?');
  expect(one('.why .summary').textContent).toMatch(/^n1 reaches 1 of 5 acceptors/);
});

it('the remedies are for the island that Why? explains', async () => {
  const split = '{ at: 1 s, type: partition, groups: [[n1], [n2, n3], [n4, n5]] }';
  await rowsAfter(await askWhy(`commands: [${split}, ${TEA}, ${TEA.replace('n1', 'n2')}]`));
  expect(one('.why .summary').textContent).toMatch(/^n2 reaches 2 of 5/);
  expect(one('.played > .note').textContent).toMatch(/^For n2 and n3\./);
});

it('Why? during a seek is about the moment that was sought', async () => {
  const later =
    '{ at: 30 s, type: partition, groups: [[n1, n2, n3, n4, n5]] }, { at: 50 s, type: propose, node: n2, value: red, slot: 2 }]';
  const on = await askWhy(ALONE.replace(/]$/, `, ${later}`));
  const stalled = on.run.liveSeq;
  await play(on, 60 * SECOND);
  await flushThrottled();
  on.timeline.seek(stalled);
  useWhy().explain(2, false);
  await flushThrottled();
  expect(one('.why h2').textContent).toBe('What does instance 1 wait for?');
});

it('a wait that is over says whose it was', async () => {
  await askWhy(
    `commands: [{ at: 1 s, type: fault, node: n1, fault: slow-disk, settings: { sync: 2 s } }, ${TEA}]`,
    'protocol: paxos',
    60,
  );
  expect(one('.shares caption').textContent).toMatch(/Earlier, n1 waited [\d.]+ s from 0:02/);
  expect(one('.shares tfoot').textContent).toBe('The disk of n1 took 2 s to sync.');
});

it('a healthy run starts no job', async () => {
  const on = await askWhy(`commands: [${TEA}]`);
  await flushThrottled();
  expect([jobsOf(on), document.querySelector('.played, .offer')]).toEqual([0, null]);
});

it('the button makes several changes as one act, which ends the stall and can be undone', async () => {
  const on = await askWhy(
    `nodes: 3, network: { loss: 1 }, commands: [{ at: 1 s, type: crash, node: n2 }, { at: 1 s, type: crash, node: n3 }, ${TEA}]`,
  );
  const state = () => [on.run.world.nodes.get(2).up, on.run.world.network.loss.probability];
  await rowsAfter(on);
  one('[aria-label="Do it: Restart n2 + No loss"]').click();
  await settled();
  await play(on, 30 * SECOND);
  expect([...state(), on.run.world.chosenCount]).toEqual([true, 0, 1]);
  await on.branches.undo();
  await settled();
  expect(state()).toEqual([false, 1]);
});

it('the notice names a setting by its label', SLOW, async () => {
  const on = await askWhy(`network: { latency: 4 s }, commands: [${TEA}]`);
  await rowsAfter(on);
  one('[aria-label="Do it: Fit the timers"]').click();
  await settled();
  expect(on.ui.toasts.at(-1)).toMatchObject({
    title: 'Fit the timers',
    detail: expect.stringMatching(/^Timeout \d+ s\.$/),
  });
});

it('a playing run keeps its list, and a past moment gets its own', async () => {
  const on = await askWhy(ALONE.replace(/]$/, ', { at: 30 s, type: partition, groups: [[n1, n2, n3, n4, n5]] }]'));
  const stalled = on.run.liveSeq;
  await on.run.setPlayback({ playing: true });
  await rowsAfter(on, 10);
  for (let i = 0; i < 4; i++) {
    await play(on, 5 * SECOND);
    await flushThrottled();
  }
  expect([(await rowsAfter(on))[0], jobsOf(on)]).toEqual([expect.stringMatching(/^Heal/), 1]);
  await on.run.setPlayback({ playing: false });
  await settled();
  expect((await rowsAfter(on)).join()).not.toContain('Heal');
  on.timeline.seek(stalled);
  await flushThrottled();
  expect((await rowsAfter(on))[0]).toMatch(/^Heal the partition .* Do it$/);
});

it('By hand keeps the plain remedy for what stands in the way', async () => {
  const on = await askWhy(ALONE);
  await on.run.command({ type: 'by-hand', on: true });
  await flushThrottled();
  expect(one('.remedies').textContent).toContain('Heal the network');
  expect(document.querySelector('.played, .offer')).toBeNull();
});

it.each([
  ['the network', `network: { loss: 1 }, commands: [${TEA}]`, ['End the loss']],
  [
    'single links',
    `commands: [{ at: 1 s, type: link, from: n1, both: true, settings: { loss: 1 } }, ${TEA}]`,
    ['End the loss'],
  ],
  ['a partitioned network', `network: { loss: 1 }, ${ALONE}`, ['Heal the network', 'End the loss']],
])('By hand, total loss on %s is ended, which no heal does', async (_, setup, titles) => {
  const on = await askWhy(setup);
  await on.run.command({ type: 'by-hand', on: true });
  await flushThrottled();
  const buttons = [...document.querySelectorAll<HTMLElement>('.remedies button')];
  expect(buttons.map(({ textContent }) => textContent.trim())).toEqual(titles);
  for (const button of buttons) {
    button.click();
    await settled();
  }
  await on.run.command({ type: 'by-hand', on: false });
  await play(on, 60 * SECOND);
  expect(on.run.world.chosenCount).toBe(1);
});
