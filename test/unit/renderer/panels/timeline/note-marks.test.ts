/** Positions of note marks on a 500 px track with 12 px of padding at each end. */
import { expect, it } from 'vitest';
import { notePositionsOf, spreadApart } from '#renderer/panels/timeline/mark-clusters.ts';

it.each([
  ['stay where they have room', [12, 100, 488], [12, 100, 488]],
  ['move on where they would cover each other', [20, 22, 30, 200], [20, 35, 50, 200]],
  ['stay on the track at its end', [100, 488, 488, 488], [100, 458, 473, 488]],
])('note marks on the timeline %s', (_name, wanted, places) => {
  expect(spreadApart(wanted, 15, 500)).toEqual(places);
});

it('note marks are spread evenly when the track is too short for them', () => {
  expect(spreadApart([12, 12, 12], 15, 44)).toEqual([12, 22, 32]);
});

it('a note mark avoids marks above the line, and ignores those below', () => {
  const mark = { kind: 'chosen', count: 1, from: 0, to: 1 } as const;
  expect(
    notePositionsOf([100, 200], 476, 500, [
      { ...mark, x: 118, lane: 'above' },
      { ...mark, x: 212, lane: 'below' },
    ]),
  ).toEqual([106, 212]);
});
