import { say } from '../kit/face/claim.ts';
import type {
  SlotAttempt,
  FaceCluster,
  SlotCell,
  SlotColumn,
  Face,
  LabelledValue,
  IslandStatus,
  FaceServer,
  ReplyTally,
} from '../kit/face/face.ts';
import { headCount, needing, tallied, unableTo } from '../kit/face/phrases.ts';
import { nameOf, type NodeId, type SlotView } from '../kit/protocol.ts';
import { majorityOf } from '../kit/votes/quorum.ts';
import type { Rank } from '../kit/votes/rank.ts';

/**
 * Returns formatters for terms or epochs, which are plain numbers.
 * @param title `Term` or `Epoch`
 * @param owns a verb phrase for the node that a term or epoch belongs to
 */
export function numberedRanks(title: string, owns: string) {
  const word = title.toLowerCase();
  const rankOf: Face['rank'] = ({ round, node }) => ({
    text: String(round),
    order: round,
    node,
    meaning: `${title} ${round}: ${node === 0 ? 'no leader is known' : `${nameOf(node)} ${owns}`}. Each ${word} has at most one leader.`,
    name: `${word} ${round}`,
  });
  const fact = (what: string, rank: Rank | null, text = ''): LabelledValue => ({
    what,
    rank: rank === null || rank.round === 0 ? null : rankOf(rank),
    text,
  });
  return { rankOf, fact };
}

/** A message belongs to the leader or candidate that sends the request or receives the reply. */
export function ownerBy<Kind extends string>(requests: readonly Kind[], replies: readonly Kind[]): Face['owner'] {
  return (message, from, to) => {
    const { type } = message as { readonly type: Kind };
    return requests.includes(type) ? from : replies.includes(type) ? to : null;
  };
}

/**
 * Returns the cells of a column of log entries. Views omit old entries, so their cells only say that they were applied
 * or compacted.
 * @param applied the protocol's word for an applied entry
 */
export function entryCells(cellOf: (slot?: SlotView) => SlotCell, applied: string): SlotColumn['cell'] {
  return ({ view }, slot) => {
    const found = view?.slots.find((one) => one.slot === slot);
    if (found !== undefined || view?.replica === undefined || slot > view.replica.applied) return cellOf(found);
    return slot <= view.replica.snapshot ? 'in the snapshot' : applied;
  };
}

/** A leader's progress in replicating an entry. @param nouns the word for one reply, and for several */
export function replicating(
  { servers }: FaceCluster,
  node: NodeId,
  { slot }: SlotView,
  count: Pick<ReplyTally, 'have' | 'goal'>,
  ...nouns: [string, string]
): SlotAttempt {
  const tally = { ...count, ...tallied({ node, slot, ...count }, ...nouns) };
  const rank = servers.find((server) => server.node === node)?.leads;
  return { ...say`has ${tally}`, rank: null, tally, bid: rank ? { rank, slot } : undefined };
}

/**
 * An island can commit if one of its servers exchanges packets with a majority of every group.
 * @param servers the responsive servers on the island
 * @param groups the members; during a joint change, the old members and then the new ones
 */
export function majorityIsland(
  { reaches, servers: all }: FaceCluster,
  servers: readonly FaceServer[],
  groups: readonly (readonly NodeId[])[],
  voter: string,
): IslandStatus {
  const shares = groups
    .map((members) => ({ members, counted: members.filter((member) => servers.some(({ node }) => node === member)) }))
    .reverse();
  const present = shares.flatMap(({ counted }) => counted);
  const isLinked = (lossless: boolean): boolean =>
    present.some((from) =>
      shares.every(
        ({ members, counted }) =>
          counted.filter((to) => reaches(from, to, lossless) && reaches(to, from, lossless)).length >=
          majorityOf(members.length),
      ),
    );
  const goal = majorityOf(groups[0]!.length);
  const missing = Math.max(0, ...shares.map(({ members, counted }) => majorityOf(members.length) - counted.length));
  const able = isLinked(false);
  const hasNonVoting = all.some(({ view }) => view?.replica?.memberStatus === 'non-voting');
  const leaderless = servers.every(({ leads }) => leads === null);
  const obstacle = able || missing > 0 ? undefined : isLinked(true) ? '100 % loss' : 'cuts leave no majority';
  return {
    ...headCount(shares, hasNonVoting ? 'voter' : voter),
    ...(groups.length === 1
      ? { ...needing(goal, able), missing }
      : { needed: 'a majority of each needed', needs: 'needs a majority of each' }),
    strength: present.length,
    able,
    leaderless,
    verb: 'commit',
    ...(able ? { verdict: leaderless ? 'can elect a leader' : 'can commit' } : unableTo('commit', obstacle)),
  };
}

export const logFaceDefaults: Pick<Face, 'isBegun' | 'stuck'> = {
  isBegun: () => true,
  stuck: 'no island can commit',
};
