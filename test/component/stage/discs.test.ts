import { afterEach, beforeEach, expect, it } from 'vitest';
import { useByHand } from '#renderer/stores/by-hand/by-hand.ts';
import { useSelection } from '#renderer/stores/selection.ts';
import { looks, slideLooks } from '#view/stage/layout/look.ts';
import { cardOf, cardsOf } from '#view/stage/nodes/cards.ts';
import { figureOf } from '#view/stage/nodes/figure.ts';
import { firstLetters, wordWidth } from '#view/stage/nodes/fit-text.ts';
import { drawNode } from '#view/stage/svg/draw-node.ts';
import { fitStrip, stripOf } from '#view/stage/strip.ts';
import { one, play, settled, type TestScene } from '../support/mounting.ts';
import { clearStage, node, stage, stubStageLayout } from './stage-scene.ts';
import { SLOW } from '#test/support/tiers.ts';

beforeEach(stubStageLayout);
afterEach(clearStage);

const SECOND = 1_000_000;
const textsOf = (within: ParentNode, selector: string): string[] =>
  [...within.querySelectorAll(selector)].map(({ textContent }) => textContent.trim());
const disc = (id: number): string => [node(id).dataset.disc, ...textsOf(node(id), '.disc > :not(.label)')].join(' ');
const ribbon = (id: number): string[] =>
  [...node(id).querySelectorAll('.ribbon [data-slot]')].map(({ className }) => className);
const focusOn = (slot: number, more = {}) => ({ slot, picked: false, now: 0, leaving: new Map(), ...more });

/** n1, n2 and n3 choose the values, while n4 and n5 are cut off. */
async function majorityChooses(...values: string[]): Promise<TestScene> {
  const on = await stage(0);
  await on.run.command({ type: 'client', settings: { enabled: false } });
  await on.run.command({
    type: 'partition',
    groups: [
      [1, 2, 3],
      [4, 5],
    ],
  });
  for (const [i, value] of values.entries()) {
    await on.run.command({ type: 'propose', node: 1, value, slot: i + 1 });
    await play(on, 4 * SECOND);
  }
  return on;
}

it('a disc is filled once its node has learned, and keeps only its vote through a crash', async () => {
  const on = await majorityChooses('red');
  expect([disc(2), disc(4), ribbon(2)]).toEqual(['filled ✓ red', 'neutral', []]);
  await on.run.command({ type: 'crash', node: 2 });
  await play(on, 1000);
  expect([disc(2), node(2).classList.contains('down')]).toEqual(['ring red 1.1', true]);
});

it('a promise above the vote stands apart, at every size', async () => {
  const on = await majorityChooses('red');
  await on.run.command({ type: 'partition', groups: [[1, 3], [2, 4], [5]] });
  await on.run.command({ type: 'crash', node: 2 });
  await on.run.command({ type: 'restart', node: 2 });
  await on.run.command({ type: 'propose', node: 4, value: 'blue', slot: 1 });
  await play(on, SECOND);
  expect([disc(2), textsOf(node(2), '.plate')]).toEqual(['ring red 1.1', ['promised 1.4']]);
  const card = cardOf(on.run.world!, on.run.world!.nodes.get(2)!, focusOn(1));
  for (const look of [...looks, ...slideLooks]) {
    const { disc: own, tags, lines } = figureOf(card, look);
    const [inside, beside] = [own.lines, [...tags, ...lines]].map((all) => all.map(({ text }) => text).join(' '));
    expect(`${inside} ${beside}`, `radius ${look.radius}`).toContain('red');
    expect(inside).not.toContain('1.4');
    expect(beside, `radius ${look.radius}`).toMatch(/(promised |↑)1\.4/);
    if (look.radius >= 18)
      expect([inside, beside]).toEqual([expect.stringContaining('1.1'), expect.stringContaining('promised 1.4')]);
    expect(drawNode(card, look, 'below').join('')).toMatch(/data-disc="ring".*stroke="--value-red".*>red</s);
  }
});

it('a node that is down says what it did in another instance, since that is not where it crashed', async () => {
  const on = await majorityChooses('kiwi', 'lime');
  await on.run.command({ type: 'propose', node: 4, value: 'plum', slot: 1 });
  await play(on, 1000);
  await on.run.command({ type: 'crash', node: 4, point: 'now' });
  await play(on, 1000);
  const card = cardOf(on.run.world!, on.run.world!.nodes.get(4)!, focusOn(2));
  const said = looks.map((look) =>
    figureOf(card, look)
      .lines.map(({ text }) => text)
      .join(' '),
  );
  expect(said).toContainEqual(expect.stringContaining('down promised in instance 1'));
  expect(said.filter((text) => /down (in )?instance/.test(text))).toEqual([]);
});

it('the minority is seen falling behind, and catching up after the heal', async () => {
  const on = await majorityChooses('kiwi', 'lime', 'plum');
  expect([ribbon(1), ribbon(4)]).toEqual([Array(3).fill('known'), Array(3).fill('empty')]);
  expect(node(4).getAttribute('aria-label')).toContain('lacks 3 values');
  const card = cardOf(on.run.world!, on.run.world!.nodes.get(4)!, focusOn(3));
  for (const look of looks) {
    const { tags, lines } = figureOf(card, look);
    expect([...tags, ...lines].map(({ text }) => text).join(' '), `radius ${look.radius}`).toMatch(
      /(lacks |−)3|3 behind/,
    );
  }
  one('.heal button').click();
  await play(on, 30 * SECOND);
  expect([ribbon(4), disc(4), textsOf(node(4), '.plate, .worn')]).toEqual([
    Array(3).fill('known'),
    'filled ✓ plum',
    [],
  ]);
});

it('a node that was left behind in an instance says what it accepted there', SLOW, async () => {
  const on = await majorityChooses();
  await on.run.command({ type: 'propose', node: 1, value: 'red', slot: 1 });
  while (node(2).dataset.disc !== 'ring') await play(on, 10_000);
  await on.run.command({ type: 'partition', groups: [[2], [1, 3, 4, 5]] });
  await on.run.command({ type: 'propose', node: 3, value: 'kiwi', slot: 2 });
  await play(on, 20 * SECOND);
  expect([disc(2), ribbon(2)]).toEqual(['neutral 1.1', ['held', 'empty']]);
  expect(textsOf(node(2), '.plate')[0]).toContain('accepted red in instance 1');
  const card = cardOf(on.run.world!, on.run.world!.nodes.get(2)!, focusOn(2));
  for (const [other, said] of [
    [card, /red in instance 1|r(ed?)? ?#1/],
    [{ ...card, proposal: 'plum', otherVote: '' }, /instance 1|#1/],
    [{ ...card, otherVote: '' }, /instance 1|#1/],
  ] as const)
    for (const look of looks) {
      const { tags, lines } = figureOf(other, look);
      expect([...tags, ...lines].map(({ text }) => text).join(' '), `${look.form} ${look.radius}`).toMatch(said);
    }
});

it('a vote that a mutant has not saved, and a value learned without a quorum, are marked', async () => {
  const on = await stage(0, { mutant: 'vote-not-saved', nodes: 3 });
  await on.run.command({ type: 'client', settings: { enabled: false } });
  await on.run.command({ type: 'propose', node: 1, value: 'red', slot: 1 });
  await play(on, 5 * SECOND);
  expect(textsOf(node(2), '.plate')).toEqual(['no quorum unsaved: red']);
});

it('a click on a value of the strip puts its instance in focus, and another returns to the latest', async () => {
  await majorityChooses('kiwi', 'lime');
  expect([textsOf(document, '.strip > *'), disc(1)]).toEqual([['Chosen', '1 kiwi', '2 lime'], 'filled ✓ lime']);
  one('[data-decision="1"]').click();
  await settled();
  expect([useSelection().slot, disc(1)]).toEqual([1, 'filled ✓ kiwi']);
  one('[data-decision="1"]').click();
  await settled();
  expect(disc(1)).toBe('filled ✓ lime');
});

it('the strip keeps the latest values that fit, and tells long ones apart', async () => {
  const { run } = await majorityChooses('transfer 100 euros to Bob', 'transfer 100 euros to Alice', 'kiwi');
  for (let room = 70; room < 600; room += 7) {
    const { chips, width } = fitStrip(stripOf(run.world!), room, 13);
    expect(width).toBeLessThanOrEqual(room);
    expect(chips.map(({ slot }) => slot)).toEqual([1, 2, 3].slice(-chips.length));
    expect(new Set(chips.map(({ text }) => text)).size).toBe(chips.length);
  }
});

it('a long value is shortened to the width of its disc', async () => {
  const { run } = await majorityChooses('transfer 100 euros to Bob');
  const card = cardOf(run.world!, run.world!.nodes.get(1)!, focusOn(1));
  for (const look of looks)
    for (const { text, size } of figureOf(card, look).disc.lines)
      expect(wordWidth(text, size)).toBeLessThanOrEqual(2 * look.radius);
});

it.each([
  ['lotus', [], 3, 'lo…'],
  ['strawberry', ['kiwi'], 6, 'straw…'],
  ['blueberry', ['blue'], 4, 'eb…y'],
  ['maple2', ['maple'], 4, '…e2'],
])('%s beside %j keeps its first letters only if they are its own', (value, rivals, room, shown) => {
  expect(firstLetters(value, [value, ...rivals].join('\n'), ({ length }) => length <= room)).toBe(shown);
});

it('an open question hides who is behind, and leaves what each node holds', async () => {
  const { run } = await majorityChooses('kiwi', 'lime');
  const cards = cardsOf(run.world!, focusOn(2, { withholds: true }), []);
  expect(cards.map(({ disc, lag }) => `${disc.word}${lag}`)).toEqual(['lime', 'lime', 'lime', '', '']);
});

it('above 4× the discs do not follow each instance, and a node that lags says so', async () => {
  const on = await majorityChooses('kiwi', 'lime');
  await on.run.setPlayback({ playing: true, speed: 4 });
  await settled();
  expect(disc(1)).toBe('filled ✓ lime');
  await on.run.setPlayback({ playing: true, speed: 8 });
  await settled();
  expect([disc(1), ribbon(1), textsOf(node(4), '.worn')]).toEqual(['neutral', [], ['lacks 2 values']]);
});

it('a proposer loses its crown once a quorum has promised a higher ballot', async () => {
  const on = await stage(0);
  await on.run.command({ type: 'client', settings: { enabled: false } });
  await useByHand().enter();
  const crowned = async (step: object): Promise<number[]> => {
    await on.run.command({ type: 'step', step });
    await play(on, 0);
    return cardsOf(on.run.world!, focusOn(1), []).flatMap(({ node, hasCrown }) => (hasCrown ? node : []));
  };
  expect(await crowned({ type: 'prepare', node: 1, round: 1, value: 'red', to: [1, 2, 3] })).toEqual([]);
  expect(await crowned({ type: 'accept', node: 1, to: [2] })).toEqual([1]);
  expect(await crowned({ type: 'prepare', node: 5, round: 2, value: 'blue', to: [4, 5] })).toEqual([1]);
  expect(await crowned({ type: 'prepare', node: 5, round: 2, to: [3, 4, 5] })).toEqual([]);
  expect(await crowned({ type: 'accept', node: 5, to: [4] })).toEqual([5]);
});
