/** Reads what proposers and learners have reported By hand (machine/standing.ts). */
import type { Bid } from '#protocols/kit/face/chance.ts';
import { listText } from '#protocols/kit/face/listing.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { stepValueText, type HandView, type WaitingMessage } from '#protocols/kit/trace.ts';
import { describePhase, isQuorum, majorityOf, type Phase } from '#protocols/kit/votes/quorum.ts';
import { entryIn, rangeBelow, rangeBetween, type Standing } from '#protocols/kit/standing.ts';
import { findLastSorted, sortedSelector, sortedValues, type SortedMap } from '#util/sorted-map.ts';
import { formatBallot, type Ballot } from '../../paxos-family/ballot.ts';
import {
  ballotEntry,
  BALLOTS_PATH,
  learnerEntry,
  ROUND_ENTRY,
  type HeldBallot,
  type LearnerStanding,
} from '../machine/standing.ts';
import type { PaxosConfig } from '../machine/config.ts';
import type { PaxosMessage } from '../machine/messages.ts';
import { NO_VALUE } from '../machine/state.ts';
import { votes } from '../machine/stored-votes.ts';

export type PaxosView = HandView<PaxosConfig>;

export type Waiting<Type extends PaxosMessage['type']> = Omit<WaitingMessage, 'message'> & {
  readonly message: Extract<PaxosMessage, { type: Type }>;
};

export function lastRound(standing: Standing): number {
  return entryIn<number>(standing, ROUND_ENTRY) ?? 0;
}

export function ballotIn(standing: Standing, instance: number, round: number): HeldBallot | undefined {
  return entryIn(standing, ballotEntry(instance, round));
}

const ballotsIn = (standing: Standing) => standing as unknown as SortedMap<string, HeldBallot>;

/** Returns a proposer's highest ballot in an instance. */
export function latestBallot(standing: Standing, instance: number): HeldBallot | undefined {
  return findLastSorted(ballotsIn(standing), undefined, rangeBelow(ballotEntry(instance, '')));
}

const latestWithValue = sortedSelector<string, HeldBallot>((ballots) =>
  ballots.filter(({ wanted }) => wanted !== NO_VALUE).slice(-1),
);

/** Returns the value that a proposer wants in its highest ballot that names one. */
export function latestWanted(standing: Standing, instance: number): string | undefined {
  return latestWithValue(ballotsIn(standing), rangeBelow(ballotEntry(instance, '')))[0]?.wanted;
}

export const holds = (standing: Standing, instance: number, round: number): boolean =>
  ballotIn(standing, instance, round) !== undefined;

const lastOfEachInstance = sortedSelector<string, HeldBallot>((ballots) =>
  ballots.filter(({ instance }, at) => instance !== ballots[at + 1]?.instance),
);

export function bids(standing: Standing, node: NodeId, roundMin: (slot: number) => number): Bid[] {
  return lastOfEachInstance(ballotsIn(standing), rangeBelow(BALLOTS_PATH)).flatMap(
    ({ instance: slot, round: last }) => {
      const first = roundMin(slot);
      const ballots =
        first > last
          ? []
          : sortedValues(ballotsIn(standing), rangeBetween(ballotEntry(slot, first), ballotEntry(slot, last)));
      return ballots.map(({ round, promises, value }) => ({
        rank: { round, node },
        slot,
        supporters: value === null ? promises : undefined,
      }));
    },
  );
}

export function learningIn(standing: Standing, instance: number): LearnerStanding {
  return entryIn<LearnerStanding>(standing, learnerEntry(instance)) ?? { chosen: null, tallies: [] };
}

/** Keeps the messages of one type and instance. */
export function ofType<Type extends PaxosMessage['type']>(
  messages: readonly WaitingMessage[],
  type: Type,
  instance: number,
): Waiting<Type>[] {
  return messages.filter(
    ({ label, message }) => label === type && (message as PaxosMessage | null)?.instance === instance,
  ) as Waiting<Type>[];
}

export function acceptorsOf({ config, actors }: PaxosView): readonly NodeId[] {
  return votes.voters(config, actors);
}

export function isEnough(view: PaxosView, phase: Phase, nodes: readonly NodeId[]): boolean {
  return isQuorum(view.config.quorum, phase, acceptorsOf(view), nodes);
}

export interface PhaseQuorums {
  readonly quorum: PaxosConfig['quorum'];
  readonly acceptors: readonly NodeId[];
}

export function phaseQuorumsOf(view: PaxosView): PhaseQuorums {
  return { quorum: view.config.quorum, acceptors: acceptorsOf(view) };
}

/** Says what a phase needs: `2`, or `a full row, 3 of 6`. */
export function neededText({ quorum, acceptors }: PhaseQuorums, phase: Phase): string {
  if (quorum.type === 'majority') return String(majorityOf(acceptors.length));
  if (quorum.type === 'counted') return String(phase === 1 ? quorum.phase1 : quorum.phase2);
  return describePhase(quorum, phase, acceptors);
}

/** The value of a proposer for which a trace names none. */
export const defaultValue = (node: NodeId): string => `v${node}`;

export function countWithNoun(count: number, noun: string): string {
  return `${count === 0 ? 'no' : count} ${noun}${count > 1 ? 's' : ''}`;
}

/** Says how far a count is from a quorum: `1 of the 2 promises that it needs`. */
export function shareText(count: number, quorums: PhaseQuorums, phase: Phase): string {
  const [noun, needed] = [phase === 1 ? 'promise' : 'vote', neededText(quorums, phase)];
  if (!(Number(needed) > Math.max(1, count))) return `${countWithNoun(count, noun)}, but needs ${needed}`;
  return `${count === 0 ? 'none' : count} of the ${needed} ${noun}s that it needs`;
}

export const voteText = (value: string, ballot: Ballot): string => `${stepValueText(value)} in ${formatBallot(ballot)}`;

export function namesText(view: PaxosView, nodes: readonly NodeId[]): string {
  return listText(nodes.map(view.name));
}
