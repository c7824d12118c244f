/** Says who voted or refused in a step, and where the campaign stands. */
import { refusalReasonsText } from '#protocols/kit/face/chance.ts';
import { inRank } from '#protocols/kit/face/face.ts';
import type { CampaignStep, VoteCast } from '#protocols/kit/log-steps.ts';
import { formatRank } from '#protocols/kit/votes/rank.ts';
import { isInReach, peersOf } from '#protocols/log-service/hand/moves.ts';
import { serverIn } from '#protocols/log-service/hand/standing.ts';
import { chanceOf } from '../../chances.ts';
import {
  conjugated,
  conjugatedWithReason,
  predicateSentences,
  type Predicate,
  type OutcomeContext,
} from './context.ts';

/** Returns each voter's last answer to each candidate. */
export function lastVotes(context: OutcomeContext): VoteCast[] {
  const { step, view } = context;
  // A talk or a connection also delivers what is left of campaigns that are over. Only a real vote still matters then.
  const matters = ({ candidate, isPreVote, refusal }: VoteCast): boolean =>
    (step.type !== 'talk' && step.type !== 'replicate') ||
    (refusal === null && !isPreVote) ||
    [view, context.before].some(
      (one) => serverIn(one, candidate)?.role === (isPreVote ? 'pre-candidate' : 'candidate'),
    );
  // A voter that crashed at its save has neither voted nor refused.
  const reactions = context.reactions.filter(({ isCutShort, sent }) => !isCutShort || sent.length > 0);
  const votes = context.log.votesCast({ ...context, reactions }).filter(matters);
  return [...new Map(votes.map((vote) => [`${vote.candidate} ${vote.voter}`, vote])).values()];
}

export function voteSentences(context: OutcomeContext): string[] {
  const { view, step, face, hasEntries } = context;
  const isCampaign = step.type === 'ask-votes' || step.type === 'elect';
  const votes = lastVotes(context);
  const predicates = votes.map(({ candidate, voter, rank, isPreVote, refusal, instead }): Predicate => {
    const name = view.name(candidate);
    if (instead !== undefined)
      return conjugated(voter, 'vote', ` for ${view.name(instead)}${refusal ? `: ${refusal}` : ''}`);
    if (refusal !== null) return conjugatedWithReason(voter, 'refuse', isCampaign ? '' : ` ${name}`, refusal);
    if (isPreVote) return [voter, `would vote for ${name}`, `would vote for ${name}`];
    if (!hasEntries) return conjugated(voter, 'promise', ` ${face.words.rank} ${formatRank(rank)} to ${name}`);
    return conjugated(voter, 'vote', ` for ${name}${rank === null ? '' : ` ${inRank(face, rank)}`}`);
  });
  const outsider = (node: number): Predicate => [node, 'is not a voting member', 'are not voting members'];
  if (!isCampaign) {
    const uncounted = votes.filter(
      ({ voter, refusal }) => refusal === null && serverIn(view, voter)?.mayLead === false,
    );
    return predicateSentences(context, [...predicates, ...uncounted.map(({ voter }) => outsider(voter))]);
  }
  const members = serverIn(view, step.node)?.members.flat();
  for (const peer of peersOf(view, step))
    if (isInReach(view, step.node, peer) && (members?.includes(peer) === false || !serverIn(view, peer)?.mayLead))
      predicates.push(outsider(peer));
  // A candidate that has heard of a higher rank asks nobody else.
  const hasGivenUp = serverIn(view, step.node)?.role === 'follower';
  const unasked = peersOf(view, step)
    .filter((peer) => hasGivenUp && isInReach(view, step.node, peer) && !predicates.some(([node]) => node === peer))
    .map((peer): Predicate => [peer, 'is no longer asked', 'are no longer asked']);
  return [
    ...predicateSentences(context, predicates),
    ...campaignSentences(context, step),
    ...predicateSentences(context, unasked),
  ];
}

function campaignSentences({ view, before, face, world }: OutcomeContext, { node }: CampaignStep): string[] {
  const [own, earlier] = [serverIn(view, node), serverIn(before, node)];
  if (own === undefined) return [];
  const [name, word] = [view.name(node), face.words.rank];
  if (own.role === 'leader')
    return earlier?.role === 'leader' && earlier.round === own.round
      ? [`${name} already leads ${inRank(face, own.rank)}.`]
      : [];
  if (own.role === 'follower')
    return own.leader === null ? [`${name} has heard of ${word} ${own.round - 1}, and gives up.`] : [];
  if (own.votes.length === 0) return [`${name} supports another server, and does not lead.`];
  const count = own.votes.filter((voter) => serverIn(view, voter)?.mayLead ?? true).length;
  const isPlain = own.members.length === 1 && world.votes?.quorums.type === 'majority';
  const needed = (own.members[0]!.length >> 1) + 1;
  const bid = { rank: { round: own.round, node }, slot: 0, supporters: own.votes, groups: own.members };
  const chance = own.role === 'candidate' && face.bids && world.votes ? chanceOf(world, bid) : null;
  const isBeaten = chance?.state === 'beaten' && chance.phase === 1;
  const lack = isBeaten
    ? `can no longer win ${word} ${face.rank(bid.rank).text}: ${refusalReasonsText(chance, face, view.name)}`
    : 'does not lead yet';
  const tally = (noun: string): string =>
    isPlain && count < needed && !isBeaten
      ? `${name} has ${count} of the ${needed} ${noun}s that it needs, counting its own`
      : `${name} has ${count === 1 ? `only its own ${noun}` : `${count} ${noun}s with its own`}, and ${lack}`;
  if (own.role === 'candidate') return [`${tally('vote')}.`];
  return [`${tally('pre-vote')}, so no ${word} began. With "preVote: false" under "config", it would stand at once.`];
}
