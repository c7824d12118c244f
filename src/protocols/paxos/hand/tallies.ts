/** Counts the acceptors' saved votes, for the step `VALUE is chosen`. */
import type { NodeId } from '#protocols/kit/protocol.ts';
import type { StepRank } from '#protocols/kit/trace.ts';
import { isQuorum } from '#protocols/kit/votes/quorum.ts';
import { tallyRange, type SavedTally } from '#protocols/kit/votes/saved-votes.ts';
import { sortedSelector, sortedValues } from '#util/sorted-map.ts';
import { acceptorsOf, phaseQuorumsOf, type PaxosView, type PhaseQuorums } from './ballots.ts';

const votersIn = ({ order }: SavedTally, acceptors: readonly NodeId[]) => acceptors.filter((node) => node in order);

function firstQuorums({ quorum, acceptors }: PhaseQuorums) {
  // A refusal stores the first of these, so digests depend on their order.
  const byFirstVoter = (a: SavedTally, b: SavedTally): number => {
    const first = acceptors.find((node) => node in a.order || node in b.order)!;
    return (a.order[first] ?? Infinity) - (b.order[first] ?? Infinity);
  };
  return sortedSelector<string, SavedTally>((tallies) =>
    tallies
      .filter((one) => isQuorum(quorum, 2, acceptors, votersIn(one, acceptors)))
      .sort(byFirstVoter)
      .filter((one, _, all) => one === all.find(({ value }) => value === one.value)),
  );
}

/** What a selector remembers holds until the quorums change. */
let latest: { readonly key: string; readonly select: ReturnType<typeof firstQuorums> } | undefined;

/** Returns a quorum for each value that has one, in any ballot or in the named one. */
export function choicesOf(view: PaxosView, instance: number, named?: StepRank) {
  const quorums = phaseQuorumsOf(view);
  const key = JSON.stringify(quorums);
  if (latest?.key !== key) latest = { key, select: firstQuorums(quorums) };
  return latest
    .select(view.answers.saved.tallies, tallyRange(instance, named))
    .map((one) => ({ ballot: one.rank, value: one.value, voters: votersIn(one, quorums.acceptors) }));
}

/** Returns the most votes that a value has in one ballot. */
export function mostVotes(view: PaxosView, instance: number, value: string, named?: StepRank): number {
  const tallies = sortedValues(view.answers.saved.tallies, tallyRange(instance, named));
  return Math.max(0, ...tallies.map((one) => (one.value === value ? votersIn(one, acceptorsOf(view)).length : 0)));
}
