/** Explains an election: which servers voted, which refused and by which rule, and which never got the request. */
import type { World } from '#cluster/world/world.ts';
import { phrase, say, type VoterOutcome } from '#protocols/kit/face/claim.ts';
import type { ElectionReader } from '#protocols/kit/face/election.ts';
import { isBeaten } from '#protocols/kit/face/phrases.ts';
import { nameOf } from '#protocols/kit/protocol.ts';
import { sameRank } from '#protocols/kit/votes/rank.ts';
import { clusterOf, faceIn } from '../cluster.ts';
import { quorumStatus } from '../network/islands.ts';
import { leaderOf } from '../leader.ts';
import { isSlotRecent } from '../slots.ts';
import type { Campaign } from './campaigns.ts';
import { isErased, lostDisks } from './erased.ts';
import { namesOf, reasonOf, type Explanation, type Reason } from './reason.ts';
import { responsesTo, type VoterResponse } from './stances.ts';
import { isStuck } from './stuck.ts';
import { diagnosed } from './diagnosis.ts';
import type { WhyContext } from './waiting.ts';

const outcomeVerbs = { won: 'won', lost: 'did not win', crashed: 'crashed during', open: 'is trying to win' };

const ended = phrase(
  'campaign',
  (claim, reader: ElectionReader) =>
    `${nameOf(claim.rank.node)} ${outcomeVerbs[claim.outcome]} ${reader.words(claim).name}`,
);

const responded = phrase('stance', (claim, reader: ElectionReader) => {
  const { granted, silence } = reader.words(claim);
  const isOne = claim.nodes.length === 1;
  const [reply, is, was, has] = isOne ? ['reply', 'is', 'was', 'has'] : ['replies', 'are', 'were', 'have'];
  const names = namesOf(claim.nodes);
  switch (claim.state) {
    case 'granted':
      return `${names} ${granted}.`;
    case 'grant late':
      return `${names} ${granted}, but the ${reply} arrived too late to matter.`;
    case 'grant under way':
      return `${names} ${granted}. The ${reply} ${is} still on the way.`;
    case 'grant stalled':
      return `${names} ${granted}, but the ${reply} ${is} waiting for a TCP resend.`;
    case 'request stalled':
      return `${names} ${has} not received the request: it waits for a TCP resend.`;
    case 'grant lost':
      return `${names} ${granted}, but the ${reply} ${was} lost.`;
    case 'refused':
      return `${names} refused. ${reader.refusal({ ...claim, rule: claim.rule! }, claim, isOne && claim.rival?.node === claim.nodes[0])}`;
    case 'silent':
      return `${names} received the request but ${has} not answered it.${silence ? ` ${silence}` : ''}`;
    case 'request late':
      return `${names} received the request too late to matter.`;
    case 'request under way':
      return `${names} ${has} not received the request yet.`;
    case 'cut off':
      return `${names} ${was} cut off, and did not receive the request.`;
    case 'down':
      return `${names} ${was} down, and did not receive the request.`;
    case 'request lost':
      return `${names} did not receive the request: it was lost.`;
  }
});

export function isElectionHeadline(world: World, slot: number): boolean {
  const leader = leaderOf(world);
  if (leader === null) return isStuck(world) && world.groups.some((nodes) => quorumStatus(world, nodes).able);
  return !isStuck(world) && (world.termBase?.first == null || !isSlotRecent(world, slot));
}

export function campaignResult({ world }: WhyContext, { candidacy, start, outcome }: Campaign) {
  return ended({ ...candidacy, since: start.seq, outcome }, faceIn(world).elections!);
}

export function whyElection(known: WhyContext, campaign: Campaign, all: readonly Campaign[]): Explanation {
  const { candidacy, outcome, prelude } = campaign;
  const { name, goal } = faceIn(known.world).elections!.words(candidacy);
  const candidate = nameOf(candidacy.rank.node);
  // Omit a successful pre-vote, whose explanation would repeat that of the election.
  const stages = prelude?.candidacy.stage === 'nomination' ? [prelude, campaign] : [campaign];
  const explanation = {
    title:
      outcome === 'open'
        ? `Who supports ${candidate} in ${name}?`
        : `Why did ${candidate} ${outcome === 'won' ? 'win' : 'not win'} ${name}?`,
    summary: say`${campaignResult(known, campaign)}. ${goal}${outlookOf(known, campaign)}`,
    reasons: stages.flatMap((stage) => reasonsOf(known, stage, all)),
    remedies: [],
  };
  return outcome === 'open' ? diagnosed(known, explanation, [candidacy.rank.node]) : explanation;
}

function outlookOf({ world }: WhyContext, { candidacy: { stage, rank, slot }, outcome }: Campaign) {
  if (outcome !== 'open' || stage !== 'vote') return '';
  const [face, cluster] = [faceIn(world), clusterOf(world)];
  const bid = face.bids?.(cluster).find((one) => one.slot === slot && sameRank(one.rank, rank));
  const chance = bid && cluster.chance(bid);
  return chance?.state === 'beaten' ? say` ${isBeaten(chance, face)}` : '';
}

function reasonsOf(known: WhyContext, campaign: Campaign, all: readonly Campaign[]): Reason[] {
  const { trace, world } = known;
  const { candidacy, start, requests } = campaign;
  const reader = faceIn(world).elections!;
  const until = Math.min(campaign.end, world.seq);
  const responses = responsesTo(known, campaign)
    .map((response) => ({ ...response, stance: withRival(known, campaign, all, response) }))
    .sort((a, b) => (a.step?.seq ?? world.seq) - (b.step?.seq ?? world.seq));
  const keyOf = ({ stance }: VoterResponse): string => JSON.stringify(stance);
  const untimed = { seq: null, at: null, node: null, steps: [], flights: [] };

  const reasons = [...new Set(responses.map(keyOf))].map((key): Reason => {
    const alike = responses.filter((response) => keyOf(response) === key);
    const { stance, step } = alike.at(-1)!;
    const nodes = alike.map(({ node }) => node).sort((a, b) => a - b);
    const text = responded({ ...candidacy, ...stance, nodes, since: start.seq, until }, reader);
    const flights = alike.flatMap((one) => one.flights);
    return step === null
      ? { ...text, ...untimed, flights }
      : reasonOf(
          step,
          text,
          alike.map((one) => one.step),
          flights,
        );
  });
  reasons.sort((a, b) => (a.seq ?? world.seq) - (b.seq ?? world.seq));
  // A vote that was cast before the disk was erased still counts.
  const erased = responses.filter(({ node, step }) =>
    [step?.seq ?? until, until].every((seq) => isErased(trace, world, node, seq)),
  );
  if (erased.length > 0)
    reasons.push({ ...say`${lostDisks({ nodes: erased.map(({ node }) => node), before: until })}.`, ...untimed });
  const opening = `${nameOf(start.node)} ${reader.words(candidacy).asked}.`;
  return [reasonOf(start, { ...campaignResult(known, campaign), text: opening }, [start], requests), ...reasons];
}

/**
 * Finds the rival for which a refusing server voted. The refusal does not name the rival, so this searches the other
 * campaigns of the same round.
 */
function withRival(
  known: WhyContext,
  own: Campaign,
  all: readonly Campaign[],
  { node, stance, step }: VoterResponse,
): VoterOutcome {
  if (stance.rule !== 'already voted') return stance;
  const hasVoted = (other: VoterResponse): boolean =>
    other.node === node && other.stance.state.startsWith('grant') && other.step!.seq < step!.seq;
  const rival = all.findLast(
    (other) =>
      other !== own &&
      other.candidacy.stage === 'vote' &&
      other.candidacy.rank.round === own.candidacy.rank.round &&
      (other.start.node === node ? other.start.seq < step!.seq : responsesTo(known, other).some(hasVoted)),
  );
  return rival === undefined ? stance : { ...stance, rival: rival.candidacy.rank };
}
