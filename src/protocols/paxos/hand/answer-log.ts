/** Records how each acceptor has answered its requests By hand, and finds answers again. */
import type { NodeId } from '#protocols/kit/protocol.ts';
import type { VoterAnswer, AnswerLog, Answers, WaitingMessage } from '#protocols/kit/trace.ts';
import { rankKey } from '#protocols/kit/votes/rank.ts';
import { EMPTY_SORTED, findLastSorted, getSorted, sortedValues, withSorted } from '#util/sorted-map.ts';
import { compareBallots, isBallot, sameBallot, type Ballot } from '../../paxos-family/ballot.ts';
import type { PaxosMessage } from '../machine/messages.ts';
import type { PaxosView } from './ballots.ts';

type Seen = Answers['seen'];

const EMPTY: AnswerLog = { count: 0, all: EMPTY_SORTED, positions: EMPTY_SORTED };

const positionsOf = ({ positions }: AnswerLog, ballot: Ballot) => getSorted(positions, rankKey(ballot)) ?? [];
const withAnswer = (log: AnswerLog, at: number, answer: VoterAnswer) => ({
  ...log,
  all: withSorted(log.all, at, answer),
});

/** A request counts as refused until a reply grants it, because an acceptor may refuse in silence. */
export function answered(before: Seen, { from, to, message: body }: WaitingMessage, hasArrived: boolean): Seen {
  const message = body as PaxosMessage | null;
  if (message === null) return before;
  if (!hasArrived) return { ...before, [from]: afterSending(before[from] ?? EMPTY, message) };
  const seen = { ...before, [from]: afterHearing(before[from] ?? EMPTY, message, to) };
  return { ...seen, [to]: afterArrival(seen[to] ?? EMPTY, message) };
}

function afterHearing(before: AnswerLog, message: PaxosMessage, to: NodeId): AnswerLog {
  return ('ballot' in message ? positionsOf(before, message.ballot) : []).reduce((log, at) => {
    const one = getSorted(log.all, at)!;
    const { heardBy = [] } = one;
    const isNews = isReplyOf(one, message) && !heardBy.includes(to);
    return isNews ? withAnswer(log, at, { ...one, heardBy: [...heardBy, to] }) : log;
  }, before);
}

/** Only the latest answer can be open. */
function closed(log: AnswerLog, reply: Partial<VoterAnswer> = {}): AnswerLog {
  const last = getSorted(log.all, log.count - 1);
  if (!last?.isOpen) return log;
  const { isOpen: _isOpen, ...answer } = last;
  return withAnswer(log, log.count - 1, { ...answer, ...reply });
}

function afterArrival(before: AnswerLog, message: PaxosMessage): AnswerLog {
  // An old vote that is repeated for a learner's query grants no request.
  const log = closed(before);
  if (message.type !== 'prepare' && message.type !== 'accept') return log;
  const { instance: slot, ballot: rank } = message;
  const value = message.type === 'accept' ? message.value : null;
  return {
    count: log.count + 1,
    all: withSorted(log.all, log.count, { slot, rank, value, isGranted: false, isOpen: true }),
    positions: withSorted(log.positions, rankKey(rank), [...positionsOf(log, rank), log.count]),
  };
}

function afterSending(log: AnswerLog, message: PaxosMessage): AnswerLog {
  if (message.type === 'nack') return closed(log, { promised: message.promised });
  if (message.type === 'accepted') return closed(log, { isGranted: true });
  if (message.type !== 'promise') return log;
  const { acceptedBallot, acceptedValue: value } = message;
  return closed(log, { isGranted: true, reports: isBallot(acceptedBallot) ? { rank: acceptedBallot, value } : null });
}

export function isReplyOf({ slot, rank, value, isGranted }: VoterAnswer, message: PaxosMessage | null): boolean {
  const type = !isGranted ? 'nack' : value === null ? 'promise' : 'accepted';
  return message?.type === type && message.instance === slot && sameBallot(message.ballot, rank);
}

/** Leaves out a prepare that was, or may have been, ignored as a repetition, which is no refusal. */
export function answersOf({ answers }: PaxosView, node: NodeId, instance: number) {
  const log = answers.seen[node] ?? EMPTY;
  const given = answers.given[node]?.filter(({ slot }) => slot === instance) ?? [];
  const counts = ({ slot, isGranted, value, promised, rank }: VoterAnswer, at: number): boolean => {
    if (slot !== instance) return false;
    if (isGranted || value !== null || promised) return true;
    const isHigher = (one: VoterAnswer) => one.slot === slot && one.isGranted && compareBallots(one.rank, rank) > 0;
    return given.some(isHigher) || findLastSorted(log.all, isHigher, [0, at]) !== undefined;
  };
  return {
    /** @param round the round that `fits` demands, if any, so that the others need not be read */
    latest(fits: (answer: VoterAnswer) => boolean = () => true, round?: number): VoterAnswer | undefined {
      const isMeant = (one: VoterAnswer, at: number): boolean => fits(one) && counts(one, at);
      if (round === undefined) return findLastSorted(log.all, isMeant) ?? given.findLast(fits);
      const keys = [rankKey({ round, node: 0 }), rankKey({ round: round + 1, node: 0 })] as const;
      const positions = sortedValues(log.positions, keys)
        .flat()
        .sort((a, b) => a - b);
      const found = positions.findLast((at) => isMeant(getSorted(log.all, at)!, at));
      return found === undefined ? given.findLast(fits) : getSorted(log.all, found);
    },
    /** Oldest first. */
    inBallot: (ballot: Ballot): VoterAnswer[] => [
      ...given.filter(({ rank }) => sameBallot(rank, ballot)),
      ...positionsOf(log, ballot).flatMap((at) => [getSorted(log.all, at)!].filter((one) => counts(one, at))),
    ],
  };
}
