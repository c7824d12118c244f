import { inSentences, phrase, say } from '../kit/face/claim.ts';
import type { FaceCluster, Face, LabelledValue, FaceHeadline, FaceServer } from '../kit/face/face.ts';
import { haveStatus, leads } from '../kit/face/phrases.ts';
import { compareRanks } from '../kit/votes/rank.ts';

/** Formats how far a server has applied its log: `3`, or `3 of 5` if it has unapplied entries. */
export function progressFact(
  what: string,
  { applied, highest }: { readonly applied: number; readonly highest: number },
): LabelledValue {
  return { what, rank: null, text: highest > applied ? `${applied} of ${highest}` : String(applied) };
}

export function leadersIn({ servers }: FaceCluster): FaceServer[] {
  return servers.filter((server) => server.leads !== null).sort((a, b) => compareRanks(b.leads!, a.leads!));
}

const progress = phrase('progress', ({ count }, { words }: Face) => {
  const [one, several] = words.slot ?? ['slot', 'slots'];
  return `${count > 1 ? `${count} ${several} are` : `${count === 0 ? 'No' : 'One'} ${one} is`} ${words.chosen}.`;
});

/**
 * The headline of a cluster with a leader. It counts the slots that really are chosen: a new leader may know of fewer.
 * @param pending the number of undecided slots in the leader's log
 */
export function leaderHeadline(face: Face, cluster: FaceCluster, pending: number): FaceHeadline {
  const [leader, ...others] = leadersIn(cluster);
  const count = cluster.chosenCount;
  const more = count === 0 ? '' : ' more';
  const flight =
    pending <= 0 ? '' : pending === 1 ? ` One${more} is on the way.` : ` ${pending}${more} are on the way.`;
  const nodes = others.map(({ node }) => node);
  const deposed = nodes.length === 0 ? say`` : say`${haveStatus({ nodes, status: 'deposed' })}.`;
  return {
    what: say`${leads({ rank: leader!.leads }, face)}.`,
    why: inSentences(say`${progress({ count }, face)}${flight}`, deposed),
  };
}
