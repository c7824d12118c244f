import { afterEach, expect, it } from 'vitest';
import { defineComponent } from 'vue';
import { useCards } from '#renderer/stage/nodes/use-cards.ts';
import { clear, play, scene, show, flushThrottled } from '../support/mounting.ts';

const NOBODY = new Map<number, string>();

afterEach(clear);

async function firstDecision(protocol: string) {
  const on = await scene({ protocol, seed: 3 });
  const waved: number[] = [];
  show(
    defineComponent(() => {
      useCards(
        () => NOBODY,
        (node) => waved.push(node),
      );
      return () => null;
    }),
  );
  for (let step = 0; step < 10; step++) {
    await play(on, 500_000);
    await flushThrottled();
  }
  return { waved: waved.sort(), chosen: on.run.world!.chosen.get(1)! };
}

it('the decision animation passes once through the quorum, and skips nodes that learn the value later', async () => {
  const { waved, chosen } = await firstDecision('paxos');
  expect(waved).toHaveLength(3);
  expect(waved).toEqual([...chosen.quorum].sort());
});

it('the decision animation passes through the learners in a protocol without quorums', async () => {
  expect((await firstDecision('twophase')).waved).toEqual([1, 2, 3, 4, 5]);
});
