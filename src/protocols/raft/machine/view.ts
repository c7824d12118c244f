/** Builds the view of a server that the UI displays. */
import { nameOf, type NodeId, type ReplicaView, type SlotView, type NodeView } from '#protocols/kit/protocol.ts';
import type { Rank } from '#protocols/kit/votes/rank.ts';
import { textOf } from '#protocols/log-service/command.ts';
import { viewDatabase } from '#protocols/log-service/database/database.ts';
import { tallyIn } from '#protocols/log-service/members/joint.ts';
import { entryAt } from '../../log-family/machine/log.ts';
import { nodesOf } from '../../log-family/machine/members.ts';
import { copiesOf, shownIndexes } from '../../log-family/machine/view.ts';
import { votersOf, groupsOf, isVoter, latestConfig, memberStatusOf } from './members.ts';
import type { Entry } from './messages.ts';
import type { ServerState } from './state.ts';

/** A log entry for display, with the term and leader that created it. */
export interface EntryView {
  readonly rank: Rank;
  readonly value: string;
}

export interface RaftSlot extends SlotView {
  /** The entry at this index; `null` if it was truncated and has not been replaced. */
  readonly entry: EntryView | null;
  /** The entry most recently truncated at this index, if any. */
  readonly overwritten: EntryView | null;
  /** The servers that the leader knows to store this uncommitted entry; `null` once committed, and at followers. */
  readonly copies: readonly NodeId[] | null;
}

export interface RaftReplica extends ReplicaView {
  readonly term: number;
  /** The candidate that this server voted for in the current term, if any. */
  readonly vote: NodeId | null;
  readonly mode: ServerState['mode'];
  /** The servers that have granted this server a vote or pre-vote. */
  readonly votes: readonly NodeId[];
  readonly preVotes: boolean;
  /** The number of votes needed to win the election. */
  readonly goal: number;
  /** The groups that each need a majority: the latest members, preceded by the old ones during joint consensus. */
  readonly groups: readonly (readonly NodeId[])[];
}

export function viewServer(state: ServerState): NodeView {
  return {
    roles: [isVoter(state) ? state.mode : 'learner'],
    leading: state.mode === 'leader',
    status: statusOf(state),
    slots: shownIndexes(state).map((index) => slotView(state, index)),
    replica: replicaOf(state),
  };
}

function statusOf(state: ServerState): string {
  const { mode, term, last, commit, leader, election } = state;
  if (mode === 'leader') return `leads in term ${term}, ${last - commit} in flight`;
  if (mode === 'candidate') return `candidate in term ${term}`;
  if (election !== null) return `asks for pre-votes for term ${term + 1}`;
  const memberStatus = memberStatusOf(state);
  if (memberStatus !== 'member') return memberStatus;
  return leader === null ? 'no leader known' : `follows ${nameOf(leader)}`;
}

function replicaOf(state: ServerState): RaftReplica {
  const { term, vote, mode, election, leading, leader, compacted, commit, last } = state;
  const config = latestConfig(state);
  const groups = groupsOf(config);
  const votes = election === null ? [] : [...election.votes.keys()].sort((a, b) => a - b);
  return {
    memberStatus: memberStatusOf(state),
    term,
    vote: vote?.node ?? null,
    mode,
    votes,
    preVotes: election?.isPreVote === true,
    goal: tallyIn(groups, votes).goal,
    groups,
    leader,
    leaderRank: leader === null ? null : { round: term, node: leader },
    members: nodesOf(votersOf(config)),
    snapshot: compacted,
    applied: commit,
    highest: last,
    skipped: leading === null ? 0 : last - leading.first,
    followers: [...(leading?.followers ?? [])].map(([node, { match, next }]) => ({ node, match, next })),
    database: viewDatabase(state.database),
  };
}

function slotView(state: ServerState, slot: number): RaftSlot {
  const { commit, leading } = state;
  const found = entryAt(state, slot);
  const entry = found === undefined ? null : entryView(found);
  const before = state.truncated.findLast(({ index }) => index === slot);
  const copies = copiesOf(state, leading?.followers, slot);
  return {
    slot,
    entry,
    overwritten: before === undefined ? null : entryView(before.entry),
    copies,
    chosen: entry !== null && slot <= commit ? { value: entry.value } : null,
  };
}

function entryView({ term, leader, command }: Entry): EntryView {
  return { rank: { round: term, node: leader }, value: textOf(command) };
}
