/** Explains why an entry has just been overwritten: a server that lacked it was elected. */
import { say } from '#protocols/kit/face/claim.ts';
import { sameRank } from '#protocols/kit/votes/rank.ts';
import { faceIn } from '../cluster.ts';
import { leaderOf } from '../leader.ts';
import { entryName, latestOverwrite, whoOverwrote } from '../headline/overwrite.ts';
import { slotOf } from '../slots.ts';
import { slotWord } from '../words.ts';
import { electionReasons } from './entry.ts';
import type { Explanation, WhyContext } from './reason.ts';

/** Returns `null` if no such entry is in the slot, or the leader has it. A mutant may have a reason of its own. */
export function whyOverwritten({ trace, world, protocol }: WhyContext, slot: number): Explanation | null {
  const [overwrite, leader, face] = [latestOverwrite(world), leaderOf(world), faceIn(world)];
  if (overwrite?.slot !== slot || leader === null || world.isMutant) return null;
  const view = slotOf(world.nodes.get(leader.node)!, slot);
  const own = view && face.held(view)?.rank;
  if (own && sameRank(own, overwrite.rank)) return null;
  const rule = `Only a ${face.words.chosen} ${slotWord(protocol)} is sure to be in the log of every later leader.`;
  return {
    title: `Why is ${entryName(overwrite, protocol).text} ${face.entries!.replaced}?`,
    summary: say`Because the leader does not have it. ${whoOverwrote(overwrite, face)} ${rule}`,
    reasons: electionReasons(trace, protocol, leader.rank, world),
    remedies: [],
  };
}
