import { afterEach, expect, it } from 'vitest';
import { defineComponent } from 'vue';
import { useCards } from '#renderer/stage/nodes/use-cards.ts';
import { cardsOf } from '#view/stage/nodes/cards.ts';
import { clear, scene, settled, show } from '../support/mounting.ts';

const NOBODY = new Map<number, string>();

afterEach(clear);

it('the nodes show views that arrive after their events, as when a fast run is paused', async () => {
  const { run, bridge } = await scene({ protocol: 'raft', seed: 3, us: 12_000_000 });
  let stage: ReturnType<typeof useCards>;
  show(
    defineComponent(() => {
      stage = useCards(
        () => NOBODY,
        () => {},
      );
      return () => null;
    }),
  );
  const before = stage.cards.value;
  const { node, view } = [...run.world.nodes.values()].find((one) => one.view.client);
  const waiting = [{ text: 'put late = 1', server: 1, attempts: 1 }];
  bridge.emit('frame', {
    ...bridge.frame(),
    views: [{ node, view: { ...view, client: { ...view.client, waiting } } }],
  });
  await settled();
  expect(JSON.stringify(stage.cards.value)).toContain('late = 1');
  expect(stage.cards.value).toEqual(cardsOf(run.world, stage.focus(), before));
});
