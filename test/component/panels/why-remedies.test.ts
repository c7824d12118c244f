import { afterEach, expect, it } from 'vitest';
import WhyPanel from '#renderer/panels/why/WhyPanel.vue';
import StageHeadline from '#renderer/stage/StageHeadline.vue';
import { runOf } from '#test/support/scenarios.ts';
import { begin } from '../support/laws.ts';
import { clear, one, play, scene, settled, show } from '../support/mounting.ts';

const SECOND = 1_000_000;

afterEach(clear);

const propose = (at: string, node: number, value: string) =>
  `{ at: ${at}, type: propose, node: n${node}, value: ${value}, slot: 1 }`;
const TEA = propose('2 s', 1, 'tea');

it('Why? names the stall of a minority beside the decision that it explains', async () => {
  const split = '{ at: 1 s, type: partition, groups: [[n1, n2, n3], [n4, n5]] }';
  const on = await scene();
  await begin(
    on,
    runOf(`{ synod: 1, title: Split, protocol: paxos, commands: [${split}, ${TEA}] }`).header,
    9 * SECOND,
  );
  show(StageHeadline, { slotNumber: 1 });
  await settled();
  one('button', 'Why?').click();
  show(WhyPanel);
  await settled();
  expect(one('.why .summary').textContent).toMatch(/ Meanwhile: n4 reaches 2 of 5 acceptors, and needs 3\.$/);
  expect(one('.remedies').textContent).toContain('Heal');
});

it.each([
  ['Fit the timers', `network: { latency: 4 s }, commands: [${TEA}]`, /^n1 gives up after/],
  ['End the loss', `network: { loss: 0.9 }, commands: [${TEA}]`, /^\d+ of the \d+ messages that n1 needed were lost/],
  [
    'Mend the disk of n1',
    `commands: [{ at: 1 s, type: fault, node: n1, fault: slow-disk, settings: { sync: 20 s } }, ${TEA}]`,
    /^The disk of n1 takes 20 s to sync/,
  ],
  [
    'Mend the clock of n1',
    `commands: [{ at: 1 s, type: fault, node: n1, fault: clock, settings: { rate: 16 } }, ${TEA}]`,
    /^n1, whose clock is fast, gives up after/,
  ],
  [
    'Turn on backoff',
    `network: { latency: 500 ms }, config: { backoff: false }, commands: [${TEA}, ${propose('2.5 s', 5, 'red')}]`,
    /^n1 and n5 keep overtaking each other/,
  ],
])('“%s” in Why? ends the stall that the headline names', async (button, setup, headline) => {
  const on = await scene();
  await begin(on, runOf(`{ synod: 1, title: Stall, protocol: paxos, seed: 7, ${setup} }`).header, 20 * SECOND);
  show(StageHeadline, { slotNumber: 1 });
  await settled();
  expect(one('.headline .now').textContent).toMatch(headline);
  one('button', 'Why?').click();
  show(WhyPanel);
  await settled();
  expect(on.run.world.chosenCount).toBe(0);
  one('.remedies button', button).click();
  await settled();
  await play(on, 60 * SECOND);
  expect(one('.headline .now').textContent).toMatch(/^(Tea|Red) is chosen/);
  expect(one('.why h2').textContent).toMatch(/^Why (is|was)/);
});
