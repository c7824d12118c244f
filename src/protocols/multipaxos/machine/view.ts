/** Builds the displayed state of a server. */
import { formatBallot, isBallot } from '../../paxos-family/ballot.ts';
import { viewDatabase } from '#protocols/log-service/database/database.ts';
import { getPaged } from '#util/paged.ts';
import { nameOf, type NodeView } from '#protocols/kit/protocol.ts';
import { missingFor } from '#protocols/kit/votes/quorum.ts';
import type { PaxosReplica, PaxosSlot, PaxosRole } from '../../paxos-family/view.ts';
import { textOf } from '#protocols/log-service/command.ts';
import { configAt, hasMember, mayLead, nodesOf, memberStatusOf } from './members.ts';
import { waitingCount } from './queue.ts';
import type { ServerState, Term } from './state.ts';

/** Number of recently applied slots to show. */
const APPLIED_SHOWN = 8;

/** Maximum number of unapplied slots to show, lowest first. */
const OPEN_SHOWN_MAX = 256;

const ALL_ROLES: readonly PaxosRole[] = ['proposer', 'acceptor', 'learner'];
const LEARNS: readonly PaxosRole[] = ['learner'];

export function viewServer(state: ServerState): NodeView {
  return {
    roles: mayLead(state) ? ALL_ROLES : LEARNS,
    leading: state.mode === 'leader',
    status: statusOf(state),
    slots: slotsOf(state),
    replica: replicaOf(state),
  };
}

function statusOf(state: ServerState): string {
  const { term } = state;
  const waiting = waitingCount(state);
  const waits = waiting > 0 ? `, ${waiting} waiting` : '';
  if (term !== null && state.mode === 'candidate') return `phase 1 of ${formatBallot(term.ballot)}${waits}`;
  if (term !== null) return `leads in ballot ${formatBallot(term.ballot)}, ${term.proposals.size} in flight${waits}`;
  const memberStatus = memberStatusOf(state);
  if (memberStatus !== 'member') return memberStatus;
  return state.leader === null ? `no leader known${waits}` : `follows ${nameOf(state.leader.node)}`;
}

function replicaOf(state: ServerState): PaxosReplica {
  const next = state.term?.next ?? state.applied + 1;
  return {
    memberStatus: memberStatusOf(state),
    promised: isBallot(state.promised) ? state.promised : null,
    ...(state.term !== null && state.mode === 'candidate' && { candidacy: candidacyOf(state, state.term) }),
    leader: state.leader?.node ?? null,
    leaderRank: state.leader,
    members: nodesOf(configAt(state, next).members),
    snapshot: state.compactedUpTo,
    applied: state.applied,
    highest: state.highest,
    skipped: state.mode === 'leader' ? (state.term?.proposed ?? 0) : 0,
    database: viewDatabase(state.database),
  };
}

function candidacyOf(state: ServerState, { ballot, answers, next }: Term): NonNullable<PaxosReplica['candidacy']> {
  const config = configAt(state, next);
  const promises = [...answers]
    .filter(([node, { diskId, cursor }]) => cursor === 0 && hasMember(config, node, diskId))
    .map(([node]) => node);
  const missing = missingFor(state.config.quorum, 1, nodesOf(config.members), promises);
  return { ballot, promises, goal: missing === null ? 0 : promises.length + missing.length };
}

/** Returns the recently applied slots and the unapplied ones, ascending. */
function slotsOf(state: ServerState): PaxosSlot[] {
  const first = Math.max(state.compactedUpTo, state.applied - APPLIED_SHOWN) + 1;
  const last = Math.min(state.highest, state.applied + OPEN_SHOWN_MAX);
  const slots: PaxosSlot[] = [];
  for (let slot = first; slot <= last; slot++) slots.push(slotView(state, slot));
  return slots;
}

function slotView(state: ServerState, slot: number): PaxosSlot {
  const vote = getPaged(state.votes, slot);
  const known = getPaged(state.chosen, slot);
  const { term, promised } = state;
  const proposal = term?.proposals.get(slot);
  return {
    slot,
    promised: isBallot(promised) ? promised : null,
    accepted: vote ? { ballot: vote.ballot, value: textOf(vote.command) } : null,
    proposing:
      term && proposal
        ? {
            ballot: term.ballot,
            phase: 'accept',
            wanted: textOf(proposal.command),
            value: textOf(proposal.command),
            promises: [],
            accepts: proposal.voters.slice(),
          }
        : null,
    chosen: known ? { value: textOf(known.command), ballot: known.ballot } : null,
  };
}
