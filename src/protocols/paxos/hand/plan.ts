/** Turns a step into moves, or refuses it by the rules of *Paxos Made Simple*, sections 2.2, 2.3 and 2.5. */
import { ENGINE_STEP_RULES } from '#protocols/kit/engine.ts';
import type { Obstacle } from '#protocols/kit/obstacle.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { STEP_SLOT_DEFAULT, type MessageFilter, type WaitingMessage } from '#protocols/kit/trace.ts';
import type {
  AcceptStep,
  HandAction,
  LearnStep,
  MessageStep,
  PhaseStep,
  PrepareStep,
  StepPlan,
} from '#protocols/kit/trace.ts';
import { formatBallot, sameBallot } from '../../paxos-family/ballot.ts';
import type { PaxosRole } from '../../paxos-family/view.ts';
import type { HeldBallot } from '../machine/standing.ts';
import type { PaxosRequest } from '../machine/config.ts';
import type { PaxosMessage } from '../machine/messages.ts';
import { NO_VALUE } from '../machine/state.ts';
import { ballotIn, defaultValue, isEnough, lastRound, latestBallot, latestWanted, learningIn } from './ballots.ts';
import { ofType, phaseQuorumsOf, type PaxosView, type Waiting } from './ballots.ts';
import { impossible } from './obstacles.ts';
import { planChosen, planReplied } from './stated.ts';

const REPLIES = ['promise', 'nack'] as const;

export function plan(view: PaxosView, step: PhaseStep, stage = 0): StepPlan {
  const instance = step.slot ?? STEP_SLOT_DEFAULT;
  if (step.type === 'learn') return lacksRole(view, step.nodes, 'learner') ?? planLearning(view, step, instance, stage);
  if (step.type === 'replied')
    return lacksRole(view, step.nodes, 'acceptor') ?? planReplied(view, step, instance, stage);
  if (step.type === 'chosen') return planChosen(view, step, instance);
  const unfit = lacksRole(view, [step.node], 'proposer') ?? lacksRole(view, step.to, 'acceptor');
  return unfit ?? (step.type === 'prepare' ? planPrepare(view, step, instance) : planAccept(view, step, instance));
}

function lacksRole(view: PaxosView, nodes: readonly NodeId[], role: PaxosRole): Obstacle | null {
  const able = view.actors.filter((node) => view.config.roles[node - 1]?.includes(role));
  const other = nodes.find((node) => !able.includes(node));
  return other === undefined ? null : impossible('lacks-role', { node: other, role, able });
}

/** `P1's accept reaches A` needs no earlier step that sends it. */
export function planSending(view: PaxosView, step: MessageStep, node: NodeId): StepPlan | null {
  const { message, rank, to, nth = 1, slot = STEP_SLOT_DEFAULT } = step;
  if (message !== 'accept' || nth > 1 || (rank?.node ?? node) !== node) return null;
  const held = ballotIn(view.standing(node), slot, rank?.round ?? latestRound(view, node, slot) ?? 0);
  if (held?.value !== null) return null;
  return lacksRole(view, to, 'acceptor') ?? planFirstAccept(view, { type: 'accept', node, to: [] }, held);
}

const ask = (node: NodeId, request: PaxosRequest): HandAction => ({ type: 'ask', node, request });
const deliver = ({ packet }: { readonly packet: number }): HandAction => ({ type: 'deliver', packet });
const deliverNew = (from: NodeId, to: NodeId, ...labels: string[]): HandAction => ({
  type: 'deliver-new',
  from,
  to,
  labels,
});

type BallotPlace = { readonly instance: number; readonly round: number; readonly node: NodeId };

/** Returns the newest waiting message of a ballot. An older one can stem from before a lost disk. */
function newest<Type extends 'prepare' | 'promise' | 'accept' | 'nack'>(
  view: PaxosView,
  type: Type,
  [from, to]: readonly [NodeId, NodeId],
  { instance, round, node }: BallotPlace,
): Waiting<Type> | undefined {
  const messages: readonly Waiting<'prepare' | 'promise' | 'accept' | 'nack'>[] = ofType(
    view.waiting(from, to, { label: type, round }),
    type,
    instance,
  );
  return messages.findLast(({ message }) => sameBallot(message.ballot, { round, node })) as Waiting<Type> | undefined;
}

/** A proposer that still holds its ballot sends a request again if the copy cannot arrive. */
function copyOf<Type extends 'prepare' | 'accept'>(view: PaxosView, type: Type, to: NodeId, place: BallotPlace) {
  const { instance, round, node } = place;
  const copy = newest(view, type, [node, to], place);
  const canResend = view.engine >= ENGINE_STEP_RULES && ballotIn(view.standing(node), instance, round) !== undefined;
  return { copy, isStranded: canResend && copy !== undefined && view.isStranded?.(copy.packet) === true };
}

/** Returns the value that a proposer last wanted. After a crash, its client asks again. */
function wantedBefore(view: PaxosView, node: NodeId, instance: number): string {
  return latestWanted(view.standing(node), instance) ?? latestWanted(view.forgotten(node), instance) ?? NO_VALUE;
}

function planPrepare(view: PaxosView, { node, round, value, to }: PrepareStep, instance: number): StepPlan {
  const standing = view.standing(node);
  const held = ballotIn(standing, instance, round);
  // On a connection, earlier messages arrive first, and are answered too.
  const own = view.engine >= ENGINE_STEP_RULES && { rank: { round, node }, slot: instance };
  const answered = (acceptor: NodeId) =>
    view.isUp(node) ? [{ ...deliverNew(acceptor, node, ...REPLIES), ...own }] : [];
  if (held === undefined && view.isUp(node) && round > lastRound(standing)) {
    const wanted = value ?? wantedBefore(view, node, instance);
    // The request for the same value is still pending, unless the node has learned the outcome.
    const pending = learningIn(standing, instance).chosen === null ? latestBallot(standing, instance) : undefined;
    const isNews = wanted !== (pending?.wanted ?? NO_VALUE);
    return [
      ask(
        node,
        isNews ? { type: 'propose', instance, value: wanted, round } : { type: 'prepare', instance, round, to: [] },
      ),
      ...to.flatMap((acceptor) => [deliverNew(node, acceptor, 'prepare'), ...answered(acceptor)]),
    ];
  }
  const actions: HandAction[] = [];
  if (held !== undefined && value !== undefined && value !== held.wanted && value !== held.value) {
    if (held.value !== null) return oneValue(node, round, held.value);
    actions.push(ask(node, { type: 'propose', instance, value, round }));
  }
  const place = { instance, round, node };
  for (const acceptor of to) {
    const { copy, isStranded } = copyOf(view, 'prepare', acceptor, place);
    const promise = view.isUp(node) ? newest(view, 'promise', [acceptor, node], place) : undefined;
    const isUsable = copy !== undefined && !isStranded;
    if (isUsable) actions.push(deliver(copy), ...answered(acceptor));
    // An acceptor does not answer the same prepare twice, so a promise that was held back is the reply.
    if (promise !== undefined) actions.push(deliver(promise));
    if (isUsable || promise !== undefined) continue;
    if (held === undefined) return whyNoPrepare(view, node, round);
    const again = ask(node, { type: 'prepare', instance, round, to: [acceptor] });
    actions.push(again, deliverNew(node, acceptor, 'prepare'), ...answered(acceptor));
  }
  return held === undefined && to.length === 0 ? whyNoPrepare(view, node, round) : actions;
}

function whyNoPrepare(view: PaxosView, node: NodeId, round: number): Obstacle {
  if (!view.isUp(node)) return impossible('down-no-prepare', { node, round });
  return impossible('round-used', { node, round: lastRound(view.standing(node)) });
}

const oneValue = (node: NodeId, round: number, value: string) => impossible('one-value', { node, round, value });

function planAccept(view: PaxosView, step: AcceptStep, instance: number): StepPlan {
  const { node, value, to } = step;
  const round = step.round ?? latestRound(view, node, instance);
  if (round === undefined) return impossible('no-ballot', { node });
  const held = ballotIn(view.standing(node), instance, round);
  if (held?.value === null) return planFirstAccept(view, step, held);
  const actions: HandAction[] = [];
  for (const acceptor of to) {
    const { copy, isStranded } = copyOf(view, 'accept', acceptor, { instance, round, node });
    const sent: string | undefined = copy?.message.value ?? held?.value;
    if (sent === undefined) return whyNoAccept(view, node, instance, round);
    if (value !== undefined && value !== sent) return oneValue(node, round, sent);
    if (copy !== undefined && !(isStranded && sent === held?.value)) actions.push(deliver(copy));
    else
      actions.push(
        ask(node, { type: 'accept', instance, round, to: [acceptor] }),
        deliverNew(node, acceptor, 'accept'),
      );
  }
  if (to.length > 0) return actions;
  if (held === undefined) return whyNoAccept(view, node, instance, round);
  return value === undefined || value === held.value ? [] : oneValue(node, round, held.value);
}

function latestRound(view: PaxosView, node: NodeId, instance: number): number | undefined {
  const latest = latestBallot(view.standing(node), instance) ?? latestBallot(view.forgotten(node), instance);
  return (
    latest?.round ??
    ofType(view.waiting(node, null, { label: 'accept' }), 'accept', instance).at(-1)?.message.ballot.round
  );
}

function whyNoAccept(view: PaxosView, node: NodeId, instance: number, round: number): Obstacle {
  const ballot = { round, node };
  if (!view.isUp(node)) return impossible('down-no-accept', ballot);
  if (ballotIn(view.forgotten(node), instance, round) !== undefined) return impossible('forgotten', ballot);
  return impossible(wantedBefore(view, node, instance) === String(round) ? 'value-as-round' : 'unprepared', ballot);
}

/** Phase 2a: a quorum has promised, and the value is that of the highest vote that any promise reports (P2c). */
function planFirstAccept(view: PaxosView, { node, value, to }: AcceptStep, held: HeldBallot): StepPlan {
  const { instance, round, highest, wanted } = held;
  if (!isEnough(view, 1, held.promises))
    return impossible('few-promises', { node, count: held.promises.length, quorums: phaseQuorumsOf(view) });
  if (highest !== null && value !== undefined && value !== highest.value) {
    const report = held.reports.find(({ ballot }) => sameBallot(ballot, highest.ballot));
    return impossible('must-send', { node, ...highest, by: report?.node ?? null });
  }
  // A trace about ballots alone need not name any value.
  const own =
    highest !== null ? wanted : (value ?? (wanted || wantedBefore(view, node, instance) || defaultValue(node)));
  return [
    ...(own === wanted ? [] : [ask(node, { type: 'propose', instance, value: own, round })]),
    ask(node, { type: 'accept', instance, round, to: [] }),
    ...to.map((acceptor) => deliverNew(node, acceptor, 'accept')),
  ];
}

/** @param stage above 0 after deliveries, some of which may have ended at a cut */
function planLearning(view: PaxosView, step: LearnStep, instance: number, stage: number): StepPlan {
  const { nodes, value } = step;
  const actions: HandAction[] = [];
  for (const node of nodes) {
    if (!view.isUp(node)) return impossible('down-no-learning', { node });
    // TCP keeps a message that cannot pass, so the attempts must end.
    const waiting = (filter: MessageFilter) => (stage > view.actors.length ? [] : view.waiting(null, node, filter));
    const votes = ofType(waiting({ label: 'accepted', slot: instance }), 'accepted', instance);
    const counted = countVotes(view, node, instance, votes);
    // A learner whose votes were lost can still hear the value from another learner.
    const told = counted.value === null ? announcement(view, waiting({ label: 'learned' }), instance) : undefined;
    const learned = counted.value ?? told?.value ?? null;
    if (stage === 0 && learned === null && votes.length === 0) return impossible('no-vote', { node });
    if (value !== undefined && learned === null)
      return impossible('few-votes', { node, value, count: counted.most, quorums: phaseQuorumsOf(view) });
    if (value !== undefined && learned !== value) return impossible('learns-other', { node, value, learned: learned! });
    actions.push(...[...votes, ...(told === undefined ? [] : [told])].map(deliver));
  }
  const isDone = actions.length === 0 || view.engine < ENGINE_STEP_RULES;
  return isDone ? actions : [...actions, { type: 'continue', step, stage: stage + 1 }];
}

/** Returns the oldest message in which another learner tells the instance's value. */
function announcement(view: PaxosView, waiting: readonly WaitingMessage[], instance: number) {
  for (const { packet, message: body } of waiting) {
    const message = body as PaxosMessage | null;
    if (message?.type !== 'learned') continue;
    const items = view.engine < ENGINE_STEP_RULES ? message.items.slice(0, 1) : message.items;
    const item = items.find((one) => one.instance === instance);
    if (item !== undefined) return { packet, value: item.value };
  }
  return undefined;
}

/** Returns the value that a learner knows once these votes have arrived, and the most votes of one ballot. */
function countVotes(view: PaxosView, node: NodeId, instance: number, votes: readonly Waiting<'accepted'>[]) {
  const { chosen, tallies } = learningIn(view.standing(node), instance);
  const voters = new Map(tallies.map((tally) => [formatBallot(tally.ballot), new Set(tally.voters)]));
  let value = chosen;
  for (const { from, message } of votes) {
    const ballot = formatBallot(message.ballot);
    voters.set(ballot, (voters.get(ballot) ?? new Set<NodeId>()).add(from));
    if (isEnough(view, 2, [...voters.get(ballot)!])) value ??= message.value;
  }
  return { value, most: Math.max(0, ...[...voters.values()].map(({ size }) => size)) };
}
