/**
 * Random traces give the same promises, votes, choices, refusals and sentences as a model of the paper that shares no
 * code with the engine (traces/).
 */
import { expect, it } from 'vitest';
import { breadth } from '#test/support/breadth.ts';
import { SLOW } from '#test/support/tiers.ts';
import { compare } from './traces/compare.ts';

const QUICK_SEEDS = 20;

const range = (from: number, to: number): number[] => Array.from({ length: to - from + 1 }, (_, at) => from + at);

it.each(range(1, QUICK_SEEDS))('the trace of seed %i agrees with the paper’s rules, step by step', (seed) => {
  expect(compare(seed)).not.toEqual(new Set());
});

it('random traces agree with the paper’s rules, and meet each of them', SLOW, () => {
  const seen = new Set(range(QUICK_SEEDS + 1, breadth(200, 2000)).flatMap((seed) => [...compare(seed)]));
  const refusals = [
    ...['of the 2 promises that it needs'],
    ...['must send', 'only one value', 'must be higher', 'is down', 'is on its way', 'forgot'],
    ...['cannot learn', 'not what happened', 'has reached', 'has not reached', 'without a reply', 'cannot be checked'],
    ...['is not chosen', 'TCP keeps', 'so that is chosen', 'is in two groups', 'delivers each message once'],
    ...['cut already', 'not cut'],
  ];
  const required = [
    ...['adoption', 'late accept', 'refused prepare', 'refused accept', 'a promise beyond the quorum decides'],
    ...['drop promise', 'drop accepted', 'duplicate accept', 'lost at a crashed node', 'lost at a cut'],
    ...['partition', 'cut-off', 'cut', 'mend', 'drop-all', 'talk', 'replied', 'chosen', 'sent again after a heal'],
    ...['an older nack arrives first', 'an accept leaves when it is named', 'chosen after the last step'],
    ...refusals.map((rule) => `impossible: ${rule}`),
  ];
  expect(required.filter((one) => !seen.has(one))).toEqual([]);
});

it.each(['reported-votes-ignored', 'accept-without-ballot-check', 'votes-lost-at-restart'])(
  'the model tells the mutant %s from Paxos',
  SLOW,
  (mutant) => {
    expect(() => range(1, 300).forEach((seed) => compare(seed, mutant))).toThrow(/seed \d+/);
  },
);
