import { ofTerm } from '../kit/face/cargo.ts';
import {
  explainMatches,
  type SlotAttempt,
  type FaceCluster,
  type ElectionStatus,
  type ExplainedSpan,
  type Face,
  type LabelledValue,
  type FaceHeadline,
  type IslandStatus,
  type FaceServer,
} from '../kit/face/face.ts';
import type { Bid } from '../kit/face/chance.ts';
import { inSentences, joined, phrase, say } from '../kit/face/claim.ts';
import { haveStatus, isBeaten, leads, nodesWithStatus, outOf, sharesText, tallied } from '../kit/face/phrases.ts';
import type { Rank } from '../kit/votes/rank.ts';
import { nameOf, type NodeId, type ReplicaView, type SlotView } from '../kit/protocol.ts';
import { majorityOf } from '../kit/votes/quorum.ts';
import { tallyIn } from '../log-service/members/joint.ts';
import { commandOfClient } from '../log-service/read-command.ts';
import { leaderHeadline, leadersIn, progressFact } from '../log-service/log-face.ts';
import {
  entryCells,
  logFaceDefaults,
  majorityIsland,
  numberedRanks,
  ownerBy,
  replicating,
} from '../log-family/face.ts';
import type { RaftMessage } from './machine/messages.ts';
import { pill, pillName } from './pill.ts';
import type { EntryView, RaftReplica, RaftSlot } from './machine/view.ts';
import { breaches } from './breaches.ts';
import { elections } from './elections.ts';

const slotMeaning = (slot: number): string =>
  `Entry ${slot} of the log. Until it is committed, a new leader can overwrite it.`;
const replicaOf = ({ view }: Pick<FaceServer, 'view'>): RaftReplica | undefined =>
  view?.replica as RaftReplica | undefined;
const at = (view: FaceServer['view'], slot: number): RaftSlot | undefined =>
  view?.slots.find((one) => one.slot === slot) as RaftSlot | undefined;

const { rankOf, fact } = numberedRanks('Term', 'leads or is a candidate');

const cellOf = (entry: EntryView | null | undefined): Pick<LabelledValue, 'rank' | 'text'> =>
  fact('', entry?.rank ?? null, entry?.value);

/** Returns the term, with its leader or else the candidate that this server voted for. */
function termOf({ term, leader, vote }: RaftReplica): Rank {
  return { round: term, node: leader ?? vote ?? 0 };
}

function logRows(view: ReplicaView): readonly [LabelledValue, LabelledValue] {
  const replica = view as RaftReplica;
  const { leader, vote, mode, votes, preVotes, goal } = replica;
  const term = fact('term', termOf(replica));
  if (mode === 'candidate' || preVotes)
    return [term, fact(preVotes ? 'pre-votes' : 'votes', null, outOf(votes.length, goal))];
  if (leader === null && vote !== null) return [term, fact('voted', null, nameOf(vote))];
  return [term, progressFact('committed', replica)];
}

/** The election is over for a follower with a leader. The leader itself may still receive votes. */
function election(view: ReplicaView): ElectionStatus | null {
  const { term, leader, vote, mode, votes, preVotes, goal } = view as RaftReplica;
  if (leader !== null && mode !== 'leader') return null;
  const asks = mode === 'candidate' || preVotes;
  return { round: term, vote, have: asks ? votes.length : 0, goal: asks ? goal : 0, isPreVote: preVotes };
}

function attempt(cluster: FaceCluster, slot: SlotView, node: NodeId): SlotAttempt | null {
  const { servers, voters } = cluster;
  const { copies, entry } = slot as RaftSlot;
  if (copies === null) return null;
  const leader = servers.find((server) => server.node === node);
  const term = leader?.leads?.round ?? 0;
  // No number of copies commits an entry of an earlier term (section 5.4.2), so it gets no tally.
  if (entry !== null && entry.rank.round < term) {
    const own = leader!.view!.slots.find((one) => (one as RaftSlot).entry?.rank.round === term);
    const bid = own && { rank: leader!.leads!, slot: own.slot };
    return { ...say`must first commit an entry of its own term ${String(term)}`, rank: null, bid };
  }
  const count = tallyIn((leader && replicaOf(leader)?.groups) ?? [voters], copies);
  return replicating(cluster, node, slot, count, 'copy', 'copies');
}

/** Each group of members needs its own majority. A new server counts even before it knows that it is a member. */
function island(cluster: FaceCluster, nodes: readonly NodeId[]): IslandStatus {
  const servers = cluster.servers.filter(
    (server) => server.responsive && nodes.includes(server.node) && replicaOf(server)?.memberStatus !== 'rebuilding',
  );
  return majorityIsland(cluster, servers, groupsAmong(servers) ?? [cluster.voters], 'member');
}

/** Returns the membership that an island uses: that of its leader, or else that of its longest log. */
function groupsAmong(servers: readonly FaceServer[]): RaftReplica['groups'] | undefined {
  const [first] = servers.toSorted(
    (a, b) =>
      (b.leads?.round ?? 0) - (a.leads?.round ?? 0) || (replicaOf(b)?.highest ?? 0) - (replicaOf(a)?.highest ?? 0),
  );
  const replica = first && replicaOf(first);
  return replica?.highest === 0 ? undefined : replica?.groups;
}

const haveCopies = phrase('copies', (copies) => `${sharesText([copies])} have entry ${copies.slot}`);
const fromTerm = phrase('copies', ({ rank }) => `It is from term ${rank.round}`);
const uncommitted = phrase('undecided', () => 'it is not committed');
const leadersTerm = phrase('leader', ({ rank }) => `term ${rank!.round}, in which ${nameOf(rank!.node)} leads`);

/** The headline for an entry of an earlier term that a majority holds but that is not committed (figure 8). */
function uncounted({ servers, chosenCount }: FaceCluster, leader: FaceServer): FaceHeadline | null {
  const slot = chosenCount + 1;
  const rank = at(leader.view, slot)?.entry?.rank;
  const [members, joint] = replicaOf(leader)?.groups ?? [];
  if (rank === undefined || rank.round >= leader.leads!.round || members === undefined || joint !== undefined)
    return null;
  const counted = servers
    .filter(({ node, view }) => members.includes(node) && at(view, slot)?.entry?.rank.round === rank.round)
    .map(({ node }) => node);
  if (counted.length < majorityOf(members.length)) return null;
  const copies = { slot, rank, members, counted };
  return {
    what: say`${haveCopies(copies)}, but ${uncommitted({ slot })}.`,
    why: inSentences(
      say`${fromTerm(copies)}.`,
      say`Only a majority for an entry of ${leadersTerm({ rank: leader.leads })}, commits it.`,
    ),
    urgent: true,
  };
}

function focus(cluster: FaceCluster): number | null {
  const [leader] = leadersIn(cluster);
  return leader === undefined || uncounted(cluster, leader) === null ? null : cluster.chosenCount + 1;
}

function now(cluster: FaceCluster): FaceHeadline {
  const [leader] = leadersIn(cluster);
  if (leader === undefined) return electionHeadline(cluster);
  const pending = (replicaOf(leader)?.highest ?? 0) - cluster.chosenCount;
  return uncounted(cluster, leader) ?? leaderHeadline(raftFace, cluster, pending);
}

const FIRST_ELECTION = 'A new cluster has no leader to wait for, so its first election skips the shortest timeout.';

function bids({ servers }: FaceCluster): Bid[] {
  return servers.flatMap((server) => {
    const replica = replicaOf(server);
    if (!server.responsive || replica?.mode !== 'candidate') return [];
    return {
      rank: { round: replica.term, node: server.node },
      slot: 0,
      supporters: replica.votes,
      groups: replica.groups,
    };
  });
}

const SPLIT_VOTE = 'None of them can still get a majority, so it takes an election in a later term.';

function electionHeadline(cluster: FaceCluster): FaceHeadline {
  const { servers } = cluster;
  const campaigning = (some: readonly FaceServer[]) => ({
    nodes: some.map(({ node }) => node),
    status: 'campaigning' as const,
  });
  const standing = servers.filter((server) => server.responsive && replicaOf(server)?.mode === 'candidate');
  const beside = ({ node }: FaceServer, some: readonly FaceServer[]) =>
    some.filter((one) => cluster.isSameIsland(node, one.node));
  // Only candidates on one island compete for votes. The largest island's election matters most.
  const [foremost] = standing.toSorted((a, b) => beside(b, servers).length - beside(a, servers).length);
  const candidates = foremost === undefined ? [] : beside(foremost, standing);
  const [first] = candidates;
  if (first !== undefined) {
    const { term, votes, goal } = replicaOf(first)!;
    const tally = tallied({ node: first.node, slot: null, have: votes.length, goal }, 'vote');
    const what = say`${haveStatus(campaigning(candidates))}.`;
    const chances = bids({ ...cluster, servers: candidates }).map((bid) => cluster.chance(bid));
    if (chances.every((chance) => chance?.state === 'beaten')) {
      const beaten = joined(chances.map((chance) => isBeaten(chance!, raftFace)));
      return {
        what,
        why: chances.length > 1 ? { ...beaten, text: SPLIT_VOTE } : inSentences(say`It has ${tally}.`, say`${beaten}`),
      };
    }
    return {
      what,
      why:
        candidates.length > 1
          ? inSentences(
              say`Each server has one vote per term.`,
              say`If nobody gets a majority, one of them tries again after a random time.`,
            )
          : say`It has ${tally} in term ${String(term)}.${term === 1 ? ` ${FIRST_ELECTION}` : ''}`,
    };
  }
  const what = say`${leads({ rank: null })}.`;
  const polling = servers.filter((server) => server.responsive && replicaOf(server)?.preVotes === true);
  if (polling.length > 0) return { what, why: say`${nodesWithStatus(campaigning(polling))} asked for pre-votes.` };
  const isNew = servers.every((server) => (replicaOf(server)?.term ?? 0) === 0);
  return {
    what,
    why: say`${isNew ? FIRST_ELECTION : 'A server that hears no leader for an election timeout asks for votes.'}`,
  };
}

function explain(text: string): ExplainedSpan[] {
  return explainMatches(text, /\bterm (\d+)\b|\b(?:entry|index) (\d+)\b/g, ([, term, entry]) =>
    term === undefined
      ? slotMeaning(Number(entry))
      : `Term ${term}: each term has at most one leader. A server that sees a later term becomes a follower.`,
  );
}

export const raftFace: Face = {
  ...logFaceDefaults,
  words: {
    chosen: 'committed',
    held: 'appended',
    holding: 'A server has the entry in its log, and could still lose it to a new leader.',
    voter: 'member',
    proposer: 'leader',
    asking: 'The leader appends it to its log, and copies it to the others.',
    rank: 'term',
    phases: ['Elections', 'Replication'],
    slot: ['entry', 'entries'],
  },
  roles: {
    leader: {
      letter: 'L',
      duty: 'leads',
      isDutyInStatus: true,
      meaning: 'Leader: handles client requests, and copies its log to all others.',
    },
    candidate: {
      letter: 'C',
      duty: 'wants to lead',
      meaning: 'Candidate: asks the others for their votes in a new term.',
    },
    follower: {
      letter: 'F',
      duty: 'follows',
      isDutyInStatus: true,
      meaning: 'Follower: appends the leader’s entries, and votes in elections.',
    },
    learner: {
      letter: 'N',
      duty: 'has no vote',
      meaning: 'No vote: receives the log, but does not count towards a majority.',
    },
  },
  rolesAt: () => ['follower'],
  costs: {
    agreement: 'Elections and replication: what it takes to commit an entry.',
    lesson: 'The leader is elected once. While it leads, an entry takes one round trip: append-entries, appended.',
  },
  slotMeaning,
  rank: rankOf,
  promised: ({ replica }) => fact('term', termOf(replica as RaftReplica)),
  elections,
  breaches,
  explain,
  held: (slot) => (slot as RaftSlot).entry,
  replaced: (slot) => (slot as RaftSlot).overwritten,
  entries: {
    chosen:
      'A majority has this entry, or a later one, from the term’s own leader: no later leader can overwrite it. The server applies it as soon as it learns of the commit.',
    replaced: 'overwritten',
    replacedVerb: 'overwrote',
    replacedMeaning: 'The server had an uncommitted entry here until a new leader overwrote it.',
    electionRule: 'rejects any candidate whose log lacks it',
    noOpMeaning:
      'An empty entry with which a new leader begins its term. Once it is committed, so is everything before it.',
  },
  election,
  bids,
  attempt,
  asks(given, slot) {
    const message = given as RaftMessage;
    return (
      message.type === 'append-entries' &&
      message.prevIndex < slot &&
      slot <= message.prevIndex + message.entries.length
    );
  },
  focus,
  trying: (slot) => {
    const { copies, entry } = slot as RaftSlot;
    return copies === null ? null : `replicates ${JSON.stringify(entry?.value ?? '')}`;
  },
  now,
  readableValue: commandOfClient,
  pill,
  pillName,
  rankedPills: ['request-vote', 'vote', 'refuse'],
  owner: ownerBy<RaftMessage['type']>(
    ['request-vote', 'append-entries', 'install-snapshot'],
    ['vote', 'appended', 'mismatch', 'refuse'],
  ),
  cargo: (message: RaftMessage) =>
    message.type === 'append-entries' ||
    message.type === 'appended' ||
    message.type === 'mismatch' ||
    message.type === 'install-snapshot'
      ? ofTerm(message.term)
      : null,
  logRows,
  table: {
    title: 'Copies',
    none: 'Each server’s copy of an entry appears here as soon as a leader has appended it.',
    columns: [
      {
        title: 'Entry',
        meaning:
          'The server’s entry at this index, and the term in which it was appended. It can be committed in a later term.',
        ranked: true,
        cell: entryCells((slot) => cellOf((slot as RaftSlot | undefined)?.entry), 'applied'),
      },
      {
        title: 'Before',
        meaning: 'The previous entry, which a new leader overwrote.',
        ranked: false,
        cell: ({ view }, slot) => cellOf(at(view, slot)?.overwritten),
      },
    ],
  },
  lines: (view) => {
    const replica = view as RaftReplica;
    const { vote, goal, votes } = replica;
    return [
      { ...fact('term', termOf(replica)), more: '' },
      {
        ...fact('voted for', null, vote === null ? 'nobody' : nameOf(vote)),
        more: votes.length > 0 ? `has ${outOf(votes.length, goal)} votes itself` : 'in this term',
      },
    ];
  },
  leader: {
    saves: 'one election',
    lesson:
      'An election is about the leader, not about commands: until a later term begins, each further entry needs replication only.',
  },
  countdown: 'election',
  island,
};
