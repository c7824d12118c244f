import { expect, it } from 'vitest';
import { outcomeOf, type TrialObservations } from '#features/experiments/atlas/classes.ts';

/** In these observations, the network is cut at time 100 and heals at 200, and the longest election timeout is 10. */
const seen: TrialObservations = { cut: 100, healed: 200, timeout: 10, chosen: [], led: [50], possible: true };
const every = (step: number, from: number, to: number) =>
  Array.from({ length: Math.floor((to - from) / step) + 1 }, (_, i) => from + i * step);

it.each<readonly [string, Partial<TrialObservations>, object]>([
  ['decisions never pause', { chosen: every(2, 100, 210) }, { class: 'keeps', after: null, at: 112 }],
  [
    'a new leader is elected soon',
    { chosen: [...every(2, 120, 210)], led: [50, 118] },
    { class: 'recovers', after: 2, at: 120 },
  ],
  [
    'a new leader takes over without a pause',
    { chosen: every(2, 100, 210), led: [50, 119] },
    { class: 'recovers', after: 1.9, at: 120 },
  ],
  ['leaders keep changing', { chosen: every(2, 100, 210), led: every(10, 50, 199) }, { class: 'unstable', at: 190 }],
  ['decisions pause again and again', { chosen: every(8, 100, 210) }, { class: 'unstable' }],
  [
    'leaders change, and nothing is chosen',
    { chosen: [99, 205], led: every(10, 50, 199) },
    { class: 'livelock', at: 190 },
  ],
  ['the leader stays but decides nothing', { chosen: [99, 205] }, { class: 'deadlock', at: 120 }],
  ['no server could lead', { chosen: [99, 205], possible: false }, { class: 'healing', at: 205 }],
  ['the healed network does not help', { chosen: [99] }, { class: 'never' }],
])('a run is classified correctly when %s', (_, own, outcome) =>
  expect(outcomeOf({ ...seen, ...own })).toMatchObject(outcome),
);
