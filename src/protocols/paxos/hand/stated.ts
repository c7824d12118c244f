/** Checks the outcomes that a trace states, such as `A accepts red`, against what the acceptors have answered. */
import type { NodeId } from '#protocols/kit/protocol.ts';
import { namesRank } from '#protocols/kit/trace.ts';
import type { VoterAnswer, ChosenStep, HandAction, RepliedStep, StepPlan } from '#protocols/kit/trace.ts';
import type { Ballot } from '../../paxos-family/ballot.ts';
import type { PaxosMessage } from '../machine/messages.ts';
import { answersOf, isReplyOf } from './answer-log.ts';
import { phaseQuorumsOf, type PaxosView } from './ballots.ts';
import { impossible } from './obstacles.ts';
import { choicesOf, mostVotes } from './tallies.ts';

/** Returns the answer that a step speaks of: that to the latest request which fits its words. */
export function answerMeant(
  view: PaxosView,
  step: RepliedStep,
  node: NodeId,
  instance: number,
): VoterAnswer | undefined {
  const { reply, rank, value, to = [] } = step;
  const answers = answersOf(view, node, instance);
  const fits = (one: VoterAnswer): boolean =>
    (reply === 'refusal' || (one.value === null) === (reply === 'promise')) &&
    namesRank(rank, one.rank) &&
    (value === undefined || value === one.value) &&
    // A vote goes to every learner; the other replies go to the ballot's proposer.
    (reply === 'vote' || to.every((receiver) => receiver === one.rank.node));
  const latest = answers.latest(fits, rank?.round);
  // A ballot can reach an acceptor twice, with different results.
  return latest && (answers.inBallot(latest.rank).findLast((one) => fits(one) && isAsStated(one, step)) ?? latest);
}

function isAsStated({ isGranted, reports }: VoterAnswer, { reply, reports: stated }: RepliedStep): boolean {
  if (isGranted === (reply === 'refusal')) return false;
  if (stated === undefined) return true;
  if (stated === null || reports == null) return stated === reports;
  return namesRank(stated.rank, reports.rank) && (stated.value ?? reports.value) === reports.value;
}

/** @param stage 1 once the replies were delivered, to find those that were lost at a cut */
export function planReplied(view: PaxosView, step: RepliedStep, instance: number, stage: number): StepPlan {
  const { nodes, reply, to = [] } = step;
  const actions: HandAction[] = [];
  for (const node of nodes) {
    const answer = answerMeant(view, step, node, instance);
    if (answer === undefined && !view.answers.isComplete) return impossible('unseen', {});
    const number = step.value === undefined && reply !== 'promise' ? step.rank?.round : undefined;
    if (!answer && number !== undefined && answersOf(view, node, instance).latest(({ value }) => value === `${number}`))
      return impossible('stated-value-as-round', { node, round: number });
    if (answer === undefined)
      return impossible('not-asked', { node, reply, latest: answersOf(view, node, instance).latest() ?? null });
    const isAboutReply = to.length > 0 || step.reports !== undefined;
    if (isAboutReply && reply !== 'refusal' && view.answers.given[node]?.includes(answer))
      return impossible('given-reply', { node, answer });
    if (!isAsStated(answer, step)) return impossible('answered-otherwise', { node, answer });
    if (to.length > 0 && !answer.isGranted && !answer.promised) return impossible('silent-refusal', { node });
    for (const receiver of to) {
      const waiting =
        stage === 0 && view.isUp(receiver)
          ? view
              .waiting(node, receiver, { round: answer.rank.round })
              .findLast(({ message }) => isReplyOf(answer, message as PaxosMessage | null))
          : undefined;
      if (waiting !== undefined) actions.push({ type: 'deliver', packet: waiting.packet });
      else if (!answer.heardBy?.includes(receiver)) return impossible('reply-lost', { node, to: receiver });
    }
  }
  return actions.length === 0 ? [] : [...actions, { type: 'continue', step, stage: 1 }];
}

/** Returns the votes that these acceptors' promises for a ballot have reported to its proposer. */
export function reportsTo(view: PaxosView, ballot: Ballot, voters: readonly NodeId[], instance: number) {
  return voters.flatMap((node) => {
    const promises = answersOf(view, node, instance)
      .inBallot(ballot)
      .filter(({ reports, heardBy }) => reports !== undefined && heardBy?.includes(ballot.node));
    // After losing its disk, an acceptor can promise twice, and either promise may have counted.
    return promises.every(({ reports }) => reports) ? (promises[0]?.reports ?? []) : [];
  });
}

export function planChosen(view: PaxosView, { value, rank }: ChosenStep, instance: number): StepPlan {
  const choices = choicesOf(view, instance, rank);
  if (choices.some((one) => one.value === value)) return [];
  const [other] = choices;
  if (other !== undefined) return impossible('chosen-otherwise', other);
  if (!view.answers.isComplete) return impossible('unseen', {});
  if (value === null) return [];
  const count = mostVotes(view, instance, value, rank);
  return impossible(rank ? 'not-chosen-there' : 'not-chosen', { value, count, quorums: phaseQuorumsOf(view) });
}
