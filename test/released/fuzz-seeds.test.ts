/** Each seed of a released fuzz plan must still generate the same run, so that old findings remain reproducible. */
import { describe, expect, it } from 'vitest';
import { drawsDigest, journalsDigest, releasedSeeds, stepsDigest } from '../support/random/fuzz-seeds.ts';
import { SLOW } from '../support/tiers.ts';

describe.each(Object.keys(releasedSeeds.deep))('the released seeds of %s', (protocol) => {
  it.each(['basic', 'deep'] as const)('the %s fuzz plan generates the same runs as its release', (plan) => {
    expect(drawsDigest(protocol, plan)).toBe(releasedSeeds[plan][protocol]!.draws);
  });

  it('the fuzz driver issues the same commands as its release', SLOW, () => {
    expect(journalsDigest(protocol)).toBe(releasedSeeds.deep[protocol]!.journals);
  });
});

// The runs of these seeds enter By hand.
it.each([
  ['paxos', [4, 20, 34, 37], [87, 'cc2b820b3750e3a4']],
  ['raft', [2, 4, 20, 34], [111, 'bb08802836261c52']],
])('a resumed %s job of engine 10 plays the same steps By hand', SLOW, (protocol, seeds, expected) => {
  expect(stepsDigest(protocol, 10, seeds)).toEqual(expected);
});
