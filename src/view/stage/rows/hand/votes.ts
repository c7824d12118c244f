/** The column of votes: how each server has answered the acting leader or candidate. */
import { handViewOf } from '#cluster/world/by-hand/world-view.ts';
import type { World } from '#cluster/world/world.ts';
import { inRank } from '#protocols/kit/face/face.ts';
import type { VoteCast } from '#protocols/kit/log-steps.ts';
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import { compareRanks, sameRank } from '#protocols/kit/votes/rank.ts';
import { kitNamed } from '#protocols/kits.ts';
import { candidateWord, reportOf } from '#view/model/by-hand/acting-server.ts';
import { faceIn } from '#view/model/cluster.ts';

export interface VoteCell {
  readonly state: 'voted' | 'pre-voted' | 'refused' | 'elsewhere' | 'follows' | 'absent' | 'too-late' | 'unasked';
  /** Longest first. */
  readonly texts: readonly string[];
  readonly sentence: string;
}

/** Returns alternative headings for the column of votes, from longest to shortest. */
export function votesHeading(world: World, acting: NodeId | null): string[] {
  const face = faceIn(world);
  const noun = face.entries === undefined ? 'Promises' : 'Votes';
  if (acting === null) return [noun];
  const { role, round } = reportOf(world, acting)!;
  const kind = role === 'pre-candidate' ? 'Pre-votes' : noun;
  const title = `${kind} ${kind === 'Promises' ? 'to' : 'for'} ${nameOf(acting)}`;
  const hasRank = role === 'leader' || (role === 'candidate' && candidateWord(world) === undefined);
  return [...(hasRank ? [`${title} ${inRank(face, { round, node: acting })}`] : []), title, kind];
}

/** @param answer absent if no step has asked the voter. It may still have voted before the run was played by hand */
export function voteCell(world: World, acting: NodeId, node: NodeId, answer: VoteCast | undefined): VoteCell {
  const face = faceIn(world);
  const [candidate, voter] = [reportOf(world, acting)!, reportOf(world, node)];
  const cell = (state: VoteCell['state'], predicate: string, ...texts: string[]): VoteCell => {
    return { state, texts, sentence: `${nameOf(node)} ${predicate}.` };
  };
  const whom = node === acting ? 'itself' : nameOf(acting);
  const isPromise = face.entries === undefined;
  const voted = isPromise
    ? cell('voted', `gave its promise to ${whom}`, 'promised')
    : cell('voted', `voted for ${whom}`, 'voted');
  const preVoted = cell('pre-voted', `would vote for ${whom}`, 'would vote');
  const hasRank = candidate.role === 'leader' || candidate.role === 'candidate';
  const isInRank = hasRank && voter !== undefined && sameRank(voter.rank, candidate.rank);

  if (node === acting && candidate.role === 'follower') return cell('absent', 'has given up', 'gave up');
  if (candidate.votes.includes(node) && (node === acting || candidateWord(world) === undefined))
    return hasRank ? voted : preVoted;
  if (node === acting)
    return candidate.role === 'leader' ? voted : cell('absent', 'does not have its own vote', 'no vote');
  if (isInRank && voter.vote === acting) return voted;
  if (answer?.instead !== undefined) {
    const other = answer.instead === 0 ? 'nobody' : nameOf(answer.instead);
    const rule = answer.refusal ? `: ${answer.refusal}` : '';
    return cell('elsewhere', `voted for ${other}${rule}`, `voted for ${other}`, 'for another');
  }
  if (answer?.refusal === null) return answer.isPreVote ? preVoted : voted;
  if (answer !== undefined) {
    const rule = answer.refusal && `: ${answer.refusal}`;
    const gist = answer.gist ?? '';
    const texts = gist === '' ? [] : [`refused: ${gist}`, `no: ${gist}`];
    return cell('refused', `refused ${whom}${rule}`, ...(rule ? [`refused${rule}`] : []), ...texts, 'refused');
  }
  if (voter === undefined) return cell('absent', 'is down', '× down');
  if (isInRank && candidate.role === 'leader' && voter.leader === acting)
    return cell('follows', `follows ${whom}`, 'follows');
  if (!handViewOf(world).isOpen(acting, node)) return cell('absent', `is cut off from ${whom}`, '× cut off');
  if (!canBeAsked(world, acting, node))
    return cell('too-late', `is not asked any more, since ${whom} leads`, 'not needed');
  return cell('unasked', `has not answered ${whom}`, 'Ask');
}

/** A leader sends no new requests for votes, unless a higher rank makes it stand again. Both servers must be up. */
export function canBeAsked(world: World, acting: NodeId, node: NodeId): boolean {
  const { role, rank, round } = reportOf(world, acting)!;
  const isAhead = compareRanks(reportOf(world, node)!.rank, rank) > 0;
  if (role !== 'leader' || isAhead || candidateWord(world) !== undefined) return true;
  const view = handViewOf(world);
  const selection = { step: { type: 'ask-votes', node: acting }, peers: [node], round } as const;
  return view.waiting(acting, node).some((one) => kitNamed(world.protocol).hand!.log!.passes(view, selection, one));
}
