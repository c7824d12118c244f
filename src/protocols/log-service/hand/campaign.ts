/**
 * `asks for votes` and `is elected by`, where a candidate asks each voter. The voters are taken one at a time, and each
 * joins those who were asked before, so that single clicks equal their joined line.
 */
import type { CampaignStep } from '#protocols/kit/log-steps.ts';
import type { Obstacle } from '#protocols/kit/obstacle.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import type { HandAction, HandView, StepPlan, WaitingMessage } from '#protocols/kit/trace.ts';
import { compareRanks } from '#protocols/kit/votes/rank.ts';
import { continuesCampaign, exchange, isInReach, next, peersOf, prompt } from './moves.ts';
import { impossible, ROUNDS_SKIPPED_MAX } from './obstacles.ts';
import { serverIn, type ServerStanding } from './standing.ts';

/** A correct candidate needs two campaigns: one to hear of the highest rank, and one to pass it. */
const RETRIES_MAX = 3;

export interface CampaignRules<Server extends ServerStanding> {
  /** The timer that ends a granted lease. */
  readonly leaseTimer: string;
  /** Whether a candidate can pick its round, rather than count up to it. */
  readonly skipsRounds: boolean;
  /** Whether a message is a request of the candidate's open campaign. */
  isRequest(message: WaitingMessage, candidate: Server): boolean;
  /** Whether the voter would agree if the candidate's rank were high enough. */
  isEligible(candidate: Server, voter: Server): boolean;
}

interface Progress {
  /** The voters that have yet to be included. */
  readonly left: readonly NodeId[];
  readonly stage: 'ask' | 'count';
  /** The voter that was included last. */
  readonly latest: NodeId | null;
  readonly retries: number;
}

const isOpen = ({ role }: ServerStanding): boolean => role === 'candidate' || role === 'pre-candidate';

export function campaignPlanner<Server extends ServerStanding>(rules: CampaignRules<Server>) {
  function begin(view: HandView, step: CampaignStep, own: Server): StepPlan {
    const { node, round } = step;
    const peers = peersOf(view, step);
    const obstacle = obstacleOf(view, step, own, peers);
    if (obstacle !== null) return obstacle;
    const isAhead = (peer: NodeId): number => Number((serverIn(view, peer)?.rank.round ?? 0) > own.round);
    // A candidate that won before it heard of a higher rank would lead twice in one step.
    const left = step.type === 'elect' ? peers.toSorted((a, b) => isAhead(b) - isAhead(a)) : peers;
    const goesOn = continuesCampaign(view, step) || (isOpen(own) && (round ?? own.round) === own.round);
    const asked = goesOn ? own.asked.filter((one) => view.actors.includes(one) && one !== node) : [];
    return include(view, step, own, asked, left);
  }

  function obstacleOf(view: HandView, { node, round }: CampaignStep, own: Server, peers: NodeId[]): Obstacle | null {
    if (!own.mayLead) return impossible('no-member', { node });
    if (own.isLeased && own.role === 'follower') return impossible('leased', { node, timer: rules.leaseTimer });
    if (round === undefined) return null;
    const known = own.role === 'candidate' || own.role === 'leader' ? own.round : own.round - 1;
    if (round < own.round) return impossible('round-passed', { node, round, own: known });
    if (!rules.skipsRounds)
      return round > own.round + ROUNDS_SKIPPED_MAX ? impossible('round-far', { node, round, own: own.round }) : null;
    // A pre-vote would tell the candidate of the voter's round, and it would then pick a higher one.
    const isPreVoting = (view.config as { readonly preVote?: boolean }).preVote === true && round > known;
    const ahead = peers.find((peer) => isInReach(view, node, peer) && serverIn(view, peer)!.rank.round >= round);
    if (!isPreVoting || ahead === undefined) return null;
    return impossible('round-passed', { node: ahead, round, own: serverIn(view, ahead)!.rank.round });
  }

  function include(
    view: HandView,
    step: CampaignStep,
    own: Server,
    before: readonly NodeId[],
    peers: readonly NodeId[],
  ) {
    const { node, round } = step;
    const [latest = null, ...left] = peers;
    const asked = latest === null || before.includes(latest) ? before : [...before, latest];
    const isOvertaken = willing(view, step, own, latest === null ? [] : [latest]).some(
      (peer) => compareRanks(serverIn(view, peer)!.rank, own.rank) > 0,
    );
    const isDue =
      round === undefined
        ? own.role === 'follower' || (own.role === 'leader' && isOvertaken)
        : own.round < round || (own.round === round && own.role === 'follower');
    return [
      prompt(node, { action: 'include', asked }),
      ...(isDue ? [campaign(step)] : []),
      next(step, { left, latest, stage: 'ask', retries: 0 } satisfies Progress),
    ];
  }

  const campaign = ({ node, round }: CampaignStep): HandAction => prompt(node, { action: 'campaign', round });

  /** Returns those whom a higher rank could win over. For `is elected` the voters decide, since they may be mutants. */
  function willing(view: HandView, { node, type }: CampaignStep, own: Server, peers: readonly NodeId[]): NodeId[] {
    return peers.filter((peer) => {
      const voter = isInReach(view, node, peer) && view.isOpen(peer, node) && serverIn<Server>(view, peer);
      return voter && !voter.isLeased && (type === 'elect' || rules.isEligible(own, voter));
    });
  }

  function ask(view: HandView, step: CampaignStep, own: Server, progress: Progress): StepPlan {
    const { node } = step;
    const near = own.asked.filter((peer) => isInReach(view, node, peer));
    const trusting = near.filter((peer) => {
      const { trusts, leader, rank } = serverIn(view, peer)!;
      return trusts && !(own.role === 'leader' && leader === node && rank.round === own.round);
    });
    const isUnasked = (peer: NodeId): boolean =>
      !own.votes.includes(peer) &&
      (peer === progress.latest || trusting.includes(peer)) &&
      !view.waiting(node, peer).some((one) => rules.isRequest(one, own) && !view.isStranded?.(one.packet));
    return [
      ...trusting.map((peer) => prompt(peer, { action: 'distrust' })),
      ...(isOpen(own) ? near.filter(isUnasked).map((to) => prompt(node, { action: 'ask-again', to })) : []),
      exchange(step, own.asked, own.round),
      next(step, { ...progress, stage: 'count' }),
    ];
  }

  function mustRetry(view: HandView, step: CampaignStep, own: Server, { retries }: Progress): boolean {
    if (step.round !== undefined) {
      const isShort = own.role === 'follower' ? own.round <= step.round : own.round < step.round;
      return isShort && own.role !== 'pre-candidate' && retries < ROUNDS_SKIPPED_MAX + RETRIES_MAX;
    }
    if (own.role === 'leader' || retries >= RETRIES_MAX) return false;
    const able = willing(view, step, own, own.asked);
    if (own.role === 'follower') return able.length > 0;
    // A voter has given its vote in this rank to another. That is worth a new rank only if it can be won.
    const canWin = own.members.every((group) => {
      return 2 * group.filter((one) => one === step.node || able.includes(one)).length > group.length;
    });
    const isTaken = (peer: NodeId): boolean => {
      const voter = serverIn<Server & { vote?: NodeId | null }>(view, peer)!;
      return !own.votes.includes(peer) && voter.rank.round >= own.round && (voter.vote ?? step.node) !== step.node;
    };
    return canWin && able.some(isTaken);
  }

  return (view: HandView, step: CampaignStep, state?: object): StepPlan => {
    const { node, round } = step;
    const own = serverIn<Server>(view, node)!;
    const progress = state as Progress | undefined;
    if (progress === undefined) return begin(view, step, own);
    if (progress.stage === 'ask') return ask(view, step, own, progress);
    // On a connection, the candidate's old heartbeats arrive first, and make a voter trust it as the leader again.
    const trustsAgain = (peer: NodeId): boolean => !own.votes.includes(peer) && serverIn(view, peer)!.trusts;
    if (isOpen(own) && progress.retries < RETRIES_MAX && willing(view, step, own, own.asked).some(trustsAgain))
      return ask(view, step, own, { ...progress, retries: progress.retries + 1 });
    if (mustRetry(view, step, own, progress))
      return [campaign(step), next(step, { ...progress, stage: 'ask', retries: progress.retries + 1 })];
    if (progress.left.length > 0) return include(view, step, own, own.asked, progress.left);
    if (step.type === 'elect' && own.role !== 'leader') return impossible('not-elected', { node });
    const isOff = round !== undefined && (own.role === 'follower' ? own.round <= round : own.round !== round);
    return isOff ? impossible('round-unreached', { node, round }) : [];
  };
}
