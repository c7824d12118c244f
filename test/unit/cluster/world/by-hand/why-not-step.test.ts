import { expect, it } from 'vitest';
import { whyNotStep } from '#cluster/world/by-hand/world-view.ts';
import { Played } from '#test/support/trace.ts';

it.each([
  ['raft', {}, null],
  ['raft', { byHand: false }, 'steps are played By hand, and the run is not in that mode'],
  ['raft', { engine: 8 }, expect.stringContaining('begun with Synod 1.1 or earlier')],
  ['paxos', {}, 'Single-decree Paxos has no steps for elections, entries or operations'],
])('an election needs a current run of a log, By hand: %s with %j', (protocol, fields, why) => {
  const { world } = Played.byHand({ protocol });
  expect(whyNotStep({ ...world, ...fields }, { type: 'elect', node: 1 })).toEqual(why);
});
