import { afterEach, beforeEach, expect, it } from 'vitest';
import { leaderOf } from '#view/model/leader.ts';
import { changeText } from '#view/stage/captions.ts';
import { looks } from '#view/stage/layout/look.ts';
import { cardOf } from '#view/stage/nodes/cards.ts';
import { figureOf } from '#view/stage/nodes/figure.ts';
import { fittedValue, widthOf } from '#view/stage/nodes/fit-text.ts';
import { rolesLine } from '#view/stage/nodes/roles.ts';
import { one, play, scene, type TestScene } from '../support/mounting.ts';
import { clearStage, node, stage, stubStageLayout } from './stage-scene.ts';
import { SLOW } from '../../support/tiers.ts';

beforeEach(stubStageLayout);
afterEach(clearStage);

const IDLE = { load: { sessions: 0 } };
const FOCUS = { slot: 1, picked: false, now: 0, leaving: new Map() };
const words = (id: number): string => node(id).querySelector('.plate')?.textContent.trim() ?? '';
const texts = (selector: string): string[] =>
  [...document.querySelectorAll(selector)].map(({ textContent }) => textContent.trim());

async function split(groups: number[][]): Promise<TestScene> {
  const on = await stage(0);
  await on.run.command({ type: 'client', settings: { enabled: false } });
  await on.run.command({ type: 'partition', groups });
  return on;
}

it('a value that is spelled like a slot or a role does not pass for that slot or role', async () => {
  const { run } = await scene({ us: 1000 });
  const plain = cardOf(run.world!, run.world!.nodes.get(1)!, FOCUS);
  const card = { ...plain, disc: { ...plain.disc, rank: '1.1' }, mainRole: 'acceptor', showsRoles: true };
  const parts = (fields: object) =>
    looks.map((look) => {
      const { disc, tags } = figureOf({ ...card, ...fields }, look);
      return [disc.lines.map(({ kind }) => kind), tags.map(({ text }) => text)];
    });
  const elsewhere = { otherSlot: 'slot 4', frozen: true };
  expect(parts({ ...elsewhere, unsaved: 'slot 4' })).toEqual(parts({ ...elsewhere, unsaved: 'slot 5' }));
  expect(parts({ unsaved: 'acceptor' })).toEqual(parts({ unsaved: 'accepter' }));
});

it('no word or number on a node is cut, at any size', async () => {
  const { run } = await scene({ us: 1000 });
  const plain = cardOf(run.world!, run.world!.nodes.get(1)!, FOCUS);
  const cards = [
    { rank: '888', rankName: 'epoch 888', campaign: 'pre-candidate', campaignTally: '12 of 15 pre-votes' },
    { rank: '888.15', rankName: '888.15', proposal: 'walnut', proposalText: '12 of 15 promises', showsRoles: true },
  ].map(({ rank, rankName, ...fields }) => ({
    ...plain,
    disc: { ...plain.disc, rank, rankName },
    have: 12,
    goal: 15,
    ...fields,
  }));
  for (const look of looks) {
    for (const card of cards) {
      const { disc, lines } = figureOf(card, look);
      const rank = disc.lines.find(({ kind }) => kind === 'rank');
      // Only a rank that would need less than 12 px is left out.
      if (look.radius >= 20 && widthOf(card.disc.rank, 12, true) <= 1.62 * look.radius)
        expect(rank!.text).toContain(card.disc.rank);
      expect(rank?.size ?? 12).toBeGreaterThanOrEqual(12);
      expect(widthOf(rank?.text ?? '', rank?.size ?? 0)).toBeLessThan(1.7 * look.radius);
      expect(lines.length * look.lineHeight).toBeLessThanOrEqual(look.plateHeight);
      expect(lines.length > 0).toBe(look.form !== 'tiny');
      for (const { text, tone } of lines) {
        expect(text).not.toMatch(/[….]/);
        expect(widthOf(text, look.fontSize, tone !== 'quiet')).toBeLessThanOrEqual(look.plateWidth);
      }
    }
  }
});

it.each([
  [['transfer 100 to Bob', 'transfer 100 to Alice', 'transfer 7 to Bob', 'something else']],
  [['transfer 100 euros to Bob today', 'transfer 100 euros to Alice today']],
  [['order-2026-000017', 'order-2026-000018']],
])('long values that differ look different: %j', (values) => {
  for (const letters of [6, 9, 13]) {
    const shown = values.map((value) => fittedValue(value, values.join('\n'), ({ length }) => length <= letters));
    expect(new Set(shown).size).toBe(values.length);
    expect(shown.filter(({ length }) => length > letters)).toEqual([]);
  }
});

it('a proposer that is cut off keeps its proposal in sight while the others go on, until Heal', async () => {
  const on = await split([
    [1, 2, 3],
    [4, 5],
  ]);
  await on.run.command({ type: 'propose', node: 4, value: 'maple', slot: 1 });
  await on.run.command({ type: 'propose', node: 1, value: 'kiwi', slot: 2 });
  await play(on, 2_000_000);
  expect(words(4)).toBe('proposes maple 2 of 3 promises');
  expect(cardOf(on.run.world!, on.run.world!.nodes.get(4)!, { ...FOCUS, withholds: true }).proposalText).toBe(
    '2 promises',
  );
  expect(node(5).querySelector('.rank')!.textContent.trim()).toBe('1.4');
  expect(texts('.caption')).toEqual(['Can choose (has 3 of 5)', 'Cannot choose (has 2 of 5, needs 3)']);
  one('.heal button').click();
  await play(on, 30_000_000);
  expect(texts('.heal, .plate')).toEqual([]);
});

it.each([
  ['erased', ['learned red not blue', 'learned blue not red'], true],
  ['kept', ['', ''], false],
] as const)('nodes show a conflict and its cause only if there is one: disk %s', async (disk, said, isBroken) => {
  const on = await split([
    [1, 2, 3],
    [4, 5],
  ]);
  await on.run.command({ type: 'propose', node: 1, value: 'red', slot: 1 });
  await play(on, 4_000_000);
  await on.run.command({ type: 'crash', node: 3 });
  await on.run.command({
    type: 'partition',
    groups: [
      [1, 2],
      [3, 4, 5],
    ],
  });
  await play(on, 1000);
  expect(words(3)).toBe('down');
  await on.run.command({ type: 'restart', node: 3, disk });
  await on.run.command({ type: 'propose', node: 5, value: 'blue', slot: 1 });
  for (let i = 0; i < 12; i++) await play(on, 1_000_000);
  expect([words(1), words(5)]).toEqual(said);
  expect([node(1).classList.contains('conflict'), words(3).includes('disk erased')]).toEqual([isBroken, isBroken]);
  expect(cardOf(on.run.world!, on.run.world!.nodes.get(1)!, { ...FOCUS, withholds: true }).rival).toBe('');
});

it.each([
  ['paxos', 'Every node is proposer, acceptor and learner'],
  ['multipaxos', 'Every node is proposer, acceptor and learner'],
  ['twophase', 'Coordinator: n1 · Participants: n2, n3, n4 and n5'],
  ['raft', ''],
  ['zab', ''],
])('one line names the roles of %s that the nodes do not show', async (protocol, line) => {
  const { run } = await scene({ protocol, us: 1000 });
  expect(rolesLine(run.world!, false)).toBe(line);
});

it('the line about roles that all nodes share gives way to the strip', async () => {
  const on = await stage(1000);
  await on.run.command({ type: 'client', settings: { enabled: false } });
  expect(texts('.cast')).toEqual(['Every node is proposer, acceptor and learner']);
  await on.run.command({ type: 'propose', node: 2, value: 'blue', slot: 2 });
  await play(on, 4_000_000);
  expect([texts('.cast'), texts('.decision')]).toEqual([[], ['2 blue']]);
});

it('a client shows its pending request, and then the answer', SLOW, async () => {
  const on = await stage(20_000_000, { protocol: 'multipaxos', config: IDLE });
  for (const [operation, pending, answer] of [
    [{ type: 'begin' }, 'begin …', 'ID 1'],
    [{ type: 'put', key: 'x', value: '142' }, 'x = 142 …', 'x = 142 ✓'],
    [{ type: 'get', key: 'x' }, 'get x …', 'x is 142'],
  ] as const) {
    await on.run.command({ type: 'request', node: 16, request: { type: 'operate', operation } });
    await play(on, 1000);
    expect(words(16)).toBe(pending);
    await play(on, 8_000_000);
    expect([words(16), words(17)]).toEqual([answer, '']);
  }
});

it('a leader that is cut off offers a write, and a lone follower campaigns', SLOW, async () => {
  const on = await stage(20_000_000, { protocol: 'raft', config: { ...IDLE, preVote: false, checkQuorum: false } });
  expect(texts('.stale-write, .plate')).toEqual([]);
  const leader = leaderOf(on.run.world!)!.node;
  const [lone, ...others] = on.run.actors.filter((id) => id !== leader);
  await on.run.command({ type: 'partition', groups: [[leader], [lone!], others] });
  await play(on, 10_000_000);
  expect([words(leader), words(lone!)]).toEqual(['lacks 1 decision', 'candidate 1 of 3 votes lacks 1 decision']);
  expect(texts('.stale-write')).toEqual(['Send it a write']);
});

it('a pre-candidate shows its own tally instead of its last vote', async () => {
  const on = await scene({
    protocol: 'raft',
    nodes: 2,
    config: { ...IDLE, preVote: true, checkQuorum: false },
    us: 20_000_000,
  });
  const from = leaderOf(on.run.world!)!.node;
  await on.run.command({ type: 'cut', links: [{ from, to: 3 - from }] });
  await play(on, 10_000_000);
  const card = cardOf(on.run.world!, on.run.world!.nodes.get(3 - from)!, { ...FOCUS, withholds: true });
  expect(card).toMatchObject({ campaign: 'pre-candidate', campaignTally: '1 pre-vote', votedFor: 0 });
});

it('a pre-candidate is not called a candidate, however narrow its plate', async () => {
  const { run } = await scene({ us: 1000 });
  const card = { ...cardOf(run.world!, run.world!.nodes.get(1)!, FOCUS), campaign: 'pre-candidate', trial: true };
  const look = looks.find(({ form }) => form === 'small')!;
  const widths = Array.from({ length: 100 }, (_, i) => 20 + i);
  const said = widths.flatMap((plateWidth) => figureOf(card, { ...look, plateWidth }).lines.map(({ text }) => text));
  expect(said).toContain('pre-vote');
  expect(said).not.toContain('candidate');
});

it('roles give way to the value that a proposer gave up', async () => {
  const { run } = await scene({ us: 1000 });
  const plain = cardOf(run.world!, run.world!.nodes.get(1)!, FOCUS);
  const card = { ...plain, showsRoles: true, roles: 'proposer, learner', proposal: 'blue', instead: 'red' };
  expect(figureOf(card, looks[0]!).lines.map(({ text }) => text)).toContain('instead of blue');
});

it('a change that keeps the number of members says how many it swaps', () => {
  expect(changeText({ from: [1, 2, 3], to: [1, 4, 5] })).toBe('swaps 2 members');
});

it.each(['raft', 'zab'])(
  'in %s, the stage and its captions agree about a change of members',
  SLOW,
  async (protocol) => {
    const on = await stage(20_000_000, { protocol, nodes: 3, config: IDLE });
    await on.run.command({ type: 'add', node: 4 });
    for (let i = 0; i < 100 && texts('.cast').length === 0; i++) await play(on, 300_000);
    await on.run.command({ type: 'partition', groups: [[1, 2, 3, 16, 17], [4]] });
    await play(on, 1000);
    expect(texts('.cast')).toEqual(['3 → 4 members']);
    expect(texts('.caption')).toEqual([expect.stringContaining('3 of 4 new'), expect.stringContaining('0 of 3 old')]);
    await play(on, 5_000_000);
    expect(texts('.cast')).toEqual([]);
  },
);

it('a ZAB server that has more votes than it needs does not count them “of” the quorum', async () => {
  const on = await scene({ protocol: 'zab', config: IDLE, us: 0 });
  const tallies = new Set<string>();
  while (leaderOf(on.run.world!) === null) {
    await play(on, 50_000);
    const world = on.run.world!;
    for (const one of world.nodes.values()) {
      tallies.add(cardOf(world, one, FOCUS).campaignTally);
      for (const { more } of one.view?.replica ? on.run.face.lines!(one.view.replica, true) : []) tallies.add(more);
    }
  }
  expect([...tallies]).toEqual(expect.arrayContaining(['1 of 3 votes', '4 votes', '4 agree, as far as it knows']));
  expect([...tallies].filter((text) => /[45] of 3/.test(text))).toEqual([]);
});
