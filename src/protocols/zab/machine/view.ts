/** Builds the view of a server that the UI displays. */
import { nameOf, type NodeId, type ReplicaView, type SlotView, type NodeView } from '#protocols/kit/protocol.ts';
import { majorityOf } from '#protocols/kit/votes/quorum.ts';
import type { Rank } from '#protocols/kit/votes/rank.ts';
import { textOf } from '#protocols/log-service/command.ts';
import { viewDatabase } from '#protocols/log-service/database/database.ts';
import { tallyIn } from '#protocols/log-service/members/joint.ts';
import { entryAt } from '../../log-family/machine/log.ts';
import { nodesOf } from '../../log-family/machine/members.ts';
import { copiesOf, shownIndexes } from '../../log-family/machine/view.ts';
import { zxidAt } from './history.ts';
import { isVoter, latestConfig, memberStatusOf } from './members.ts';
import type { Entry, Zxid } from './messages.ts';
import type { ServerState } from './state.ts';
import { isNonVoting } from '#protocols/log-service/members/non-voting.ts';

/** A transaction for display, with the epoch and leader that proposed it. */
export interface EntryView {
  readonly rank: Rank;
  readonly value: string;
  readonly zxid: Zxid;
}

export interface ZabSlot extends SlotView {
  readonly entry: EntryView | null;
  /** The transaction most recently truncated at this index, if any. */
  readonly removed: EntryView | null;
  /** The servers that the leader knows to store this transaction; `null` once committed, and at followers. */
  readonly copies: readonly NodeId[] | null;
  /** How many voters have the transaction, and how many are needed to commit it. */
  readonly tally: { readonly have: number; readonly goal: number } | null;
}

export interface ZabReplica extends ReplicaView {
  readonly accepted: number;
  readonly current: number;
  /** Zxid of the last transaction in the server's history. */
  readonly last: Zxid;
  readonly mode: ServerState['mode'];
  readonly phase: ServerState['phase'];
  /** The election round, in which `choice` is this server's candidate and `votes` lists that candidate's supporters. */
  readonly round: number;
  readonly choice: NodeId;
  readonly votes: readonly NodeId[];
  readonly goal: number;
  /** The groups that each need a quorum: the active members, then the members of any uncommitted change. */
  readonly groups: readonly (readonly NodeId[])[];
}

export function viewServer(state: ServerState): NodeView {
  return {
    // A follower without a vote is shown as an observer.
    roles: [isNonVoting(state) || (state.mode === 'following' && !isVoter(state)) ? 'observing' : state.mode],
    leading: state.mode === 'leading' && state.phase === 'broadcast',
    status: statusOf(state),
    slots: shownIndexes(state).map((index) => slotView(state, index)),
    replica: replicaOf(state),
  };
}

function statusOf({ mode, phase, leading, leader, choice, last, commit }: ServerState): string {
  if (mode === 'looking')
    return choice.leader === 0 ? 'asks who leads' : `looks for a leader, would follow ${nameOf(choice.leader)}`;
  const done = phase === 'broadcast' ? '' : `, ${phase}`;
  if (mode === 'following') return `follows ${nameOf(leader!)}${done}`;
  return phase === 'broadcast' ? `leads in epoch ${leading!.epoch}, ${last - commit} in flight` : `elected${done}`;
}

function replicaOf(state: ServerState): ZabReplica {
  const {
    accepted,
    current,
    mode,
    phase,
    round,
    choice,
    receivedVotes,
    node,
    leader,
    compacted,
    commit,
    last,
    leading,
  } = state;
  const members = nodesOf(latestConfig(state).members);
  const agreeing = [...receivedVotes]
    .filter(([, one]) => one.round === round && one.choice.leader === choice.leader)
    .map(([other]) => other);
  return {
    memberStatus: memberStatusOf(state),
    accepted,
    current,
    last: zxidAt(state, last),
    mode,
    phase,
    round,
    choice: choice.leader,
    votes: (choice.leader === 0 ? [] : [node, ...agreeing]).sort((a, b) => a - b),
    goal: majorityOf(members.length),
    groups: groupsAt(state, last),
    leader,
    leaderRank: leader === null || phase === 'discovery' ? null : { round: accepted, node: leader },
    members,
    snapshot: compacted,
    applied: commit,
    highest: last,
    skipped: leading === null || phase !== 'broadcast' ? 0 : last - leading.base,
    followers: [...(leading?.followers ?? [])].map(([follower, { match }]) => ({ node: follower, match })),
    database: viewDatabase(state.database),
  };
}

function slotView(state: ServerState, slot: number): ZabSlot {
  const { commit, leading } = state;
  const found = entryAt(state, slot);
  const entry = found === undefined ? null : entryView(found);
  const before = state.truncated.findLast(({ index }) => index === slot);
  const copies = copiesOf(state, leading?.followers, slot);
  return {
    slot,
    entry,
    removed: before === undefined ? null : entryView(before.entry),
    copies,
    tally: copies && tallyIn(groupsAt(state, slot), copies),
    chosen: entry !== null && slot <= commit ? { value: entry.value } : null,
  };
}

/** Returns the groups whose quorums are needed to commit the transaction at an index. */
function groupsAt({ configs }: ServerState, slot: number): NodeId[][] {
  return configs.filter(({ index }, i) => i === 0 || index <= slot).map(({ members }) => nodesOf(members));
}

function entryView({ epoch, counter, leader, command }: Entry): EntryView {
  return { rank: { round: epoch, node: leader }, value: textOf(command), zxid: { epoch, counter } };
}
