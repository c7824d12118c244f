/** ZAB's election and broadcast By hand. Votes pass among all who take part, so the best of them wins. */
import type { CampaignStep } from '#protocols/kit/log-steps.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import type { HandAction, HandView, Selection, StepPlan, WaitingMessage } from '#protocols/kit/trace.ts';
import { continuesCampaign, exchange, isInReach, next, peersOf, prompt } from '#protocols/log-service/hand/moves.ts';
import { impossible, ROUNDS_SKIPPED_MAX } from '#protocols/log-service/hand/obstacles.ts';
import { logPlanner } from '#protocols/log-service/hand/plan.ts';
import { serverIn } from '#protocols/log-service/hand/standing.ts';
import type { ZabStanding } from '../machine/by-hand.ts';
import type { ZabMessage } from '../machine/messages.ts';
import { FINALIZE, VOTE } from '../machine/timers.ts';
import { beats } from '../machine/zxid.ts';

/** The messages of election, discovery and synchronization. */
const RECOVERY = 'vote close follower-info new-epoch ack-epoch trunc diff snap new-leader ack up-to-date'.split(' ');

/** Old votes and broken connections can each spoil one round of an election. */
const TRIES_MAX = 3;

interface Progress {
  readonly stage: 'include' | 'repeat' | 'settle' | 'count';
  /** The voter to include. */
  readonly peer?: NodeId;
  readonly tries: number;
}

const server = (view: Pick<HandView, 'standing'>, node: NodeId) => serverIn<ZabStanding>(view, node);

function follows(view: HandView, peer: NodeId, leader: NodeId): boolean {
  const own = server(view, peer);
  return own?.leader === leader && own.phase === 'broadcast' && server(view, leader)?.match[peer] !== undefined;
}

/** Whether the leader can take these servers in without a new epoch. */
function stays(view: HandView, { node, round }: CampaignStep, peers: readonly NodeId[]): boolean {
  const own = server(view, node)!;
  const isAhead = (peer: NodeId): boolean => server(view, peer)!.rank.round > own.round;
  return own.role === 'leader' && (round ?? own.round) === own.round && !peers.some(isAhead);
}

function campaign(view: HandView, step: CampaignStep, state?: object): StepPlan {
  const progress = state as Progress | undefined;
  if (progress === undefined) return begin(view, step);
  const { node, round } = step;
  const own = server(view, node)!;
  if (progress.stage === 'include') return include(view, step, [...own.asked, progress.peer!]);
  const peers = own.asked.filter((peer) => isInReach(view, node, peer));
  const group = [node, ...peers];
  const then = (timer: string, nodes: readonly NodeId[], stage: Progress['stage']): HandAction[] => [
    ...nodes
      .filter((one) => view.timers(one).includes(timer))
      .map((one) => ({ type: 'fire' as const, node: one, timer })),
    exchange(step, peers, 0),
    next(step, { ...progress, stage }),
  ];
  // A vote is lost if its connection breaks, so those who have not agreed repeat theirs before anyone settles.
  const isSettling = (one: NodeId): boolean =>
    server(view, one)!.choice.leader === own.choice.leader && view.timers(one).includes(FINALIZE);
  if (progress.stage === 'repeat')
    return then(VOTE, peers.length === 0 || group.every(isSettling) ? [] : group, 'settle');
  if (progress.stage === 'settle') return then(FINALIZE, group, 'count');
  const winner = group.find((one) => server(view, one)!.role === 'leader');
  if (winner === node && own.round < (round ?? 0)) return elect(view, step, peers, 0);
  const isQuorum = own.members.every((all) => 2 * all.filter((one) => group.includes(one)).length > all.length);
  const isUnfinished = winner === node ? !peers.every((peer) => follows(view, peer, node)) : !winner && isQuorum;
  if (isUnfinished && progress.tries < TRIES_MAX) return elect(view, step, peers, progress.tries + 1);
  if (step.type === 'elect' && winner !== node) return impossible('not-elected', { node });
  const isOff = round !== undefined && winner === node && own.round !== round;
  return isOff ? impossible('round-unreached', { node, round }) : [];
}

function begin(view: HandView, step: CampaignStep): StepPlan {
  const { node, round } = step;
  const own = server(view, node)!;
  if (!own.mayLead) return impossible('no-member', { node });
  const goesOn = continuesCampaign(view, step) || own.role === 'candidate';
  const [before, named] = [goesOn ? own.asked : [], peersOf(view, step)];
  const asked = [...before, ...named];
  const peers = asked.filter((peer) => isInReach(view, node, peer));
  if (round !== undefined && !stays(view, step, peers)) {
    const ahead = [node, ...peers].find((one) => server(view, one)!.rank.round >= round);
    if (ahead !== undefined)
      return impossible('round-passed', { node: ahead, round, own: server(view, ahead)!.rank.round });
    if (round > own.round + ROUNDS_SKIPPED_MAX) return impossible('round-far', { node, round, own: own.round });
  }
  if (step.type === 'elect' || !isOrderFree(view, node, peers)) return include(view, step, asked);
  // Where the order cannot change the winner, the voters come one at a time, as single clicks bring them.
  const later = named.slice(1).map((peer) => next(step, { stage: 'include', peer, tries: 0 } satisfies Progress));
  return [...include(view, step, [...before, ...named.slice(0, 1)]), ...later];
}

function include(view: HandView, step: CampaignStep, voters: readonly NodeId[]): HandAction[] {
  const asked = [...new Set(voters)];
  const peers = asked.filter((peer) => isInReach(view, step.node, peer));
  return [prompt(step.node, { action: 'include', asked }), ...elect(view, step, peers, 0)];
}

function elect(view: HandView, step: CampaignStep, peers: readonly NodeId[], tries: number): HandAction[] {
  const { node } = step;
  const isKept = stays(view, step, peers);
  const { phase, choice } = server(view, node)!;
  const stands = phase === 'election' && choice.leader === node && tries === 0;
  const looking = isKept ? peers.filter((peer) => !follows(view, peer, node)) : peers;
  return [
    ...(isKept || stands ? [] : [prompt(node, { action: 'campaign' })]),
    ...looking.map((peer) => prompt(peer, { action: 'distrust' })),
    exchange(step, looking, 0),
    next(step, { stage: isKept ? 'count' : 'repeat', tries } satisfies Progress),
  ];
}

export const plan = logPlanner({
  campaign,
  // A server that has lost its connection looks for the leader again, and is synchronized.
  repair(view, { node }, peer) {
    const isAhead = server(view, peer)!.rank.round > server(view, node)!.round;
    return follows(view, peer, node) || isAhead ? [] : [prompt(peer, { action: 'distrust' })];
  },
  canTransfer: false,
});

/** Every step lets its peers elect and synchronize. Only a replication delivers proposals, up to its index. */
export function passes(view: HandView, { step, peers }: Selection, waiting: WaitingMessage): boolean {
  const { from, to, label } = waiting;
  const { node } = step;
  const message = waiting.message as ZabMessage | null;
  if (!peers.includes(from) && !peers.includes(to)) return false;
  const others = [from, to].filter((one) => one !== node && !peers.includes(one));
  // A server joins a leader only when a majority says that it follows that leader.
  if (others.length > 0) {
    const peer = others[0] === from ? to : from;
    return label === 'vote' && follows(view, others[0]!, node) && server(view, peer)?.phase === 'election';
  }
  if (message?.type !== 'propose') return RECOVERY.includes(label);
  return step.type === 'replicate' && from === node && message.index <= (step.index ?? Infinity);
}

/** A server that comes late only follows the leader. Asked together with the others, it might have won. */
export function isOrderFree(view: Pick<HandView, 'standing'>, candidate: NodeId, voters: readonly NodeId[]): boolean {
  const { own } = server(view, candidate)!;
  return !voters.some((voter) => beats(server(view, voter)?.own ?? own, own));
}
