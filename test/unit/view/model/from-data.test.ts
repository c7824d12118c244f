/** What the view leaves out, shortens or hides, which no rewording of a sentence may change. */
import { describe, expect, it } from 'vitest';
import { shownIslands } from '#cluster/network/bridges.ts';
import type { World } from '#cluster/world/world.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { answersTo } from '#view/model/by-hand/acting-server.ts';
import { headlineOf } from '#view/model/headline/headline.ts';
import { islandStatus, shownStatus } from '#view/model/network/islands.ts';
import { detailOf, situationOf } from '#view/model/headline/situation.ts';
import { slotInFocus } from '#view/model/slots.ts';
import { ANSWER_FIRST, withheldSentence } from '#view/model/withheld.ts';
import { captionOf } from '#view/stage/captions.ts';
import { cardOf } from '#view/stage/nodes/cards.ts';
import { voteCell } from '#view/stage/rows/hand/votes.ts';
import { logRow, plainSentence } from '#view/text/log.ts';
import { played, runOf } from '#test/support/scenarios.ts';
import { Played } from '#test/support/trace.ts';
import { replayed } from '#test/support/traced.ts';

function at(setup: string, until: string, ...commands: string[]) {
  const run = runOf(
    `{ synod: 1, title: Test, seed: 7, ${setup}, commands: [${commands.map((one) => `{ ${one} }`)}], until: ${until} }`,
  );
  return replayed(run.header, played(run));
}

function lines(world: World, slot = slotInFocus(world, null)) {
  const situation = situationOf(world);
  const headline = headlineOf(world, slot, false);
  return { first: situation.text, detail: detailOf(headline, situation).join(' '), full: headline };
}

const PAXOS = 'protocol: paxos, nodes: 3, network: { latency: 100 ms }';
const propose = (seconds: number, node: number, value: string) =>
  `at: ${seconds} s, type: propose, node: n${node}, value: ${value}, slot: 1`;
const crash = (node: number, seconds = 1) => `at: ${seconds} s, type: crash, node: n${node}`;

describe('the second line of the headline', () => {
  it('does not say again that a deposed leader believes that it leads', () => {
    const run = Played.byHand({ protocol: 'raft', nodes: 3 });
    run.type('n1 asks for votes', 'all talk');
    run.command({ type: 'partition', groups: [[1], [2, 3, 16, 17]] });
    run.type('n2 times out', 'n3 times out', 'n2 asks for votes', 'all talk');
    const { first, detail, full } = lines(run.world, 0);
    expect(first).toMatch(/n2 leads .* thinks (that )?it leads/);
    expect(full.why).toContain('n1 still believes that it leads.');
    expect(detail).not.toMatch(/leads/);
    expect(detail).toMatch(/committed/);
  });

  it('does not say again what is chosen, but says who knows it', () => {
    const { first, detail, full } = lines(at(PAXOS, '5 s', propose(1, 1, 'red'), propose(1.25, 3, 'blue')).world);
    expect(first).toMatch(/^Red is chosen/);
    expect(full.lead).toBe('Red is chosen.');
    expect(detail).not.toMatch(/Red is chosen/);
    expect(detail).toContain(full.rest);
  });

  it('does not say again that no island can choose, but says why', () => {
    const { world, causes } = at(PAXOS, '3 s', crash(2), crash(3));
    const situation = situationOf(world, false, false, causes);
    expect(situation.text).toMatch(/^No island can choose: 1 of 3/);
    expect(detailOf(headlineOf(world, 0, false), situation)).toEqual(['1 of the 3 acceptors runs, and 2 are needed.']);
  });
});

describe('a caption', () => {
  const wordings = (world: World, nodes: number[]): string[] => [
    ...new Set(
      Array.from({ length: 80 }, (_, i) => captionOf(islandStatus(world, nodes), 12, 400 - 5 * i)).map(
        ({ verdict, count }) => `${verdict} ${count}`.trim(),
      ),
    ),
  ];

  it('drops the need, the count and the obstacle in turn as its room shrinks', () => {
    expect(wordings(at('protocol: twophase, nodes: 3', '2 s', crash(3)).world, [1, 2, 3])).toEqual([
      'Cannot commit without n3 (has 1 of 2, needs all)',
      'Cannot commit without n3 (has 1 of 2)',
      'Cannot commit without n3 (1 of 2)',
      'Cannot commit without n3',
      'Cannot commit',
      '1 of 2',
      '1/2',
    ]);
  });

  it.each([
    ['paxos', [2], ['cannot choose alone', 'can choose']],
    ['paxos', [2, 5], ['can choose only through n3', 'can choose only through n3']],
    ['raft', [2, 5], ['can elect a leader only through n3', 'can elect a leader only through n3']],
  ])('of a bridge in %s, with %j down, has the protocol’s verb', (protocol, down, verdicts) => {
    const links = [1, 2].flatMap((a) =>
      [4, 5].flatMap((b) => [
        { from: a, to: b },
        { from: b, to: a },
      ]),
    );
    const run = Played.byHand({ protocol, nodes: 5 }).command({ type: 'cut', links });
    for (const node of down) run.command({ type: 'crash', node, point: 'now' });
    expect(shownIslands(run.world).map((nodes) => shownStatus(run.world, nodes).verdict)).toEqual(verdicts);
  });
});

it('a narrow cell gives the gist of a refusal', () => {
  const run = Played.byHand({ protocol: 'raft', nodes: 3, config: { preVote: false } });
  run.type('n1 asks n2 for votes', 'n3 asks n2 for votes in term 1');
  expect(voteCell(run.world, 3, 2, answersTo(run.world, 3).get(2)).texts).toEqual([
    'refused: it has voted for n1 in term 1',
    'refused: voted for n1 in term 1',
    'no: voted for n1 in term 1',
    'refused',
  ]);
});

describe('while a question is open', () => {
  const card = (world: World, node: number, withholds: boolean) =>
    cardOf(world, world.nodes.get(node)!, { slot: 1, picked: false, now: world.at, leaving: new Map(), withholds });

  it('a restart is told without the verdict on its disk', () => {
    const { world } = at(PAXOS, '3 s', crash(2), 'at: 2 s, type: restart, node: n2, disk: erased');
    const row = logRow(world, { type: 'start', node: 2, disk: 'erased', seq: 0, at: 0 });
    expect(plainSentence(protocolNamed('paxos'), row)).toBe('n2 restarted with an erased disk: unsafe');
    expect(withheldSentence(row)).toBe('n2 restarted with an erased disk');
    expect([false, true].map((withholds) => card(world, 2, withholds).diskText)).toEqual([
      'with an erased disk, unsafe',
      'with an erased disk',
    ]);
  });

  it('a violation is hidden, and a note stays whole although it reads like a verdict', () => {
    expect(withheldSentence({ event: { type: 'violation' } })).toBe(ANSWER_FIRST);
    expect(withheldSentence({ event: { type: 'note', text: 'mode: unsafe' } })).toBeNull();
  });

  it.each([
    ['promises', '1.05 s', '1 promise'],
    ['votes that it has yet to hear of', '1.35 s', 'heard 1 vote'],
  ])('no wording of a proposer’s %s gives the size of a quorum away', (_, until, text) => {
    const { world } = at(PAXOS, until, propose(1, 1, 'red'));
    expect(card(world, 1, false).tally).toBe('1 of 2');
    const { proposalText, proposalBrief, tally } = card(world, 1, true);
    expect(proposalText).toBe(text);
    expect(`${proposalBrief} ${tally}`).not.toContain('2');
  });
});
