import { expect, it } from 'vitest';
import { faceOf } from '#protocols/kits.ts';
import { fold, slotsFrom, spanText, totalWidth } from '#view/stage/rows/folding.ts';
import { abridger, emsOf, labelOf } from '#view/stage/rows/labels.ts';

it('100,000 slots fold around the wanted ones, and only those are measured', () => {
  const measured: number[] = [];
  const spans = fold([12, ...slotsFrom(100_000, 40, -1)], 100_000, 460, (slot) => measured.push(slot) && 72);
  expect(spans.map(({ from, to }) => spanText(from, to)).join(' ')).toBe('1…11 12 13…99997 99998 99999 100000');
  expect(totalWidth(spans)).toBeLessThanOrEqual(460);
  expect(measured).toHaveLength(5);
});

it.each([
  [
    ['c1.1500#1 begin', 'c2.1500#1 begin'],
    ['c1 begin', 'c2 begin'],
  ],
  [
    ['c1.1#1 put x = 1', 'c2.1#1 put x = 2'],
    ['x=1', 'x=2'],
  ],
  [
    ['c1.1#1 get x', 'c2.1#1 get x'],
    ['c1: get x', 'c2: get x'],
  ],
  [
    ['c1.1#1 get x', 'c1.1#2 get x'],
    ['c1.1#1 get x', 'c1.1#2 get x'],
  ],
])('the rival commands %j get different labels', (values, labels) => {
  expect(values.map((value) => labelOf(faceOf({ name: 'multipaxos' }), value, values))).toEqual(labels);
});

it('long values stay different when abridged, and no number is cut', () => {
  const same = 'a rather long common part';
  const labels = ['red', 'blue'].flatMap((start) => [123, 124].map((end) => `${same} ${start} ${same} ${end} ${same}`));
  for (let ems = 5; ems < 50; ems++) {
    const abridge = abridger(labels);
    const texts = labels.map((label) => abridge(label, ems));
    expect(new Set(texts).size).toBe(labels.length);
    expect(texts.map((text) => /\d+/.exec(text)![0])).toEqual(['123', '124', '123', '124']);
    expect(Math.max(...texts.map(emsOf))).toBeLessThanOrEqual(ems + 0.4);
  }
});
