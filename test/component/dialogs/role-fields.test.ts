import { afterEach, expect, it } from 'vitest';
import NewRunDialog from '#renderer/dialogs/NewRunDialog.vue';
import RoleFields from '#renderer/dialogs/RoleFields.vue';
import QuorumEditor from '#renderer/panels/settings/QuorumEditor.vue';
import { looks, slideLooks } from '#view/stage/layout/look.ts';
import { cardOf } from '#view/stage/nodes/cards.ts';
import { figureOf, hasRoomForRoles } from '#view/stage/nodes/figure.ts';
import { rolesLine } from '#view/stage/nodes/roles.ts';
import { SLOW } from '#test/support/tiers.ts';
import { clear, one, scene, settled, show } from '../support/mounting.ts';

afterEach(clear);

const CLASSIC = [['acceptor'], ['acceptor'], ['acceptor'], ['proposer'], ['proposer'], ['learner']];

async function click(selector: string, text: string): Promise<void> {
  one(selector, text).click();
  await settled();
}

async function start(): Promise<void> {
  one<HTMLFormElement>('#new-run').requestSubmit();
  await settled();
}

it('the classic layout is ready, and its quorums and regions count the acceptors', SLOW, async () => {
  const { run } = await scene();
  const dialog = show(NewRunDialog);
  await settled();
  await click('[aria-label="Roles"] button', 'Separate proposers, acceptors and learners');
  expect(dialog.findComponent(QuorumEditor).props('voters')).toEqual([1, 2, 3]);
  dialog.findComponent(QuorumEditor).vm.$emit('update:modelValue', { type: 'counted', phase1: 3, phase2: 1 });
  await click('[aria-label="Regions"] button', 'Three zones');
  await start();
  const { config, regions, nonVoting = [] } = run.session!.header;
  expect(config).toMatchObject({ roles: CLASSIC, quorum: { type: 'counted', phase1: 3, phase2: 1 } });
  expect([regions!.map(({ nodes }) => String(nodes)), nonVoting]).toEqual([['1,6', '2,5', '3,4'], []]);
});

it('too many nodes do not start, and another protocol has no roles to choose', SLOW, async () => {
  const { run, bridge } = await scene();
  const dialog = show(NewRunDialog, { separatesRoles: true });
  await settled();
  dialog.findComponent(RoleFields).vm.$emit('update:counts', { acceptor: 13, proposer: 2, learner: 1 });
  await settled();
  expect(one('#new-run .warn-text').textContent).toContain('That makes 16 nodes, and a cluster has at most 15');
  await start();
  expect(bridge.run).toBe(1);
  await click('.protocol', 'Raft');
  expect(dialog.findComponent(RoleFields).exists()).toBe(false);
  await start();
  expect([run.protocol.name, run.nodes.length]).toEqual(['raft', 5]);
});

it('the dialog offers the roles of the current run again', SLOW, async () => {
  await scene({ nodes: 4, config: { roles: [['acceptor'], ['proposer'], ['learner'], ['learner']] } });
  show(NewRunDialog);
  await settled();
  expect(one('#new-run .note').textContent).toContain('4 nodes: acceptor n1, proposer n2, learners n3–n4.');
});

it('the stage names each role at every size, on a slide, and beside a full plate', async () => {
  const { run } = await scene({ nodes: 6, config: { roles: CLASSIC }, us: 1000 });
  const world = run.world!;
  const busy = { proposal: 'walnut', instead: 'red', proposalText: '1 of 2 promises' };
  for (const [at, [role]] of CLASSIC.entries()) {
    const card = cardOf(world, world.nodes.get(at + 1)!, { slot: 1, picked: false, now: 0, leaving: new Map() });
    for (const look of [...looks, ...slideLooks].filter((one) => (one.isBare ? one.plateWidth > 0 : one.radius >= 20)))
      for (const shown of look.form === 'tiny' ? [card] : [card, { ...card, ...busy }]) {
        const { lines, tags } = figureOf(shown, look);
        expect([...lines, ...tags].filter((line) => line?.text === role)).toHaveLength(1);
      }
  }
  expect(rolesLine(world, hasRoomForRoles(looks.at(-1)!))).toBe(
    'Proposers: n4 and n5 · Acceptors: n1, n2 and n3 · Learner: n6',
  );
});
