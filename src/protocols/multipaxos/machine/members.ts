/**
 * The membership of each slot. A membership change is a log command: chosen in slot s, it applies from slot s + α on,
 * where α is the window (Lamport, Malkhi, Zhou, *Reconfiguring a State Machine*; van Renesse & Altinbuken, *Paxos Made
 * Moderately Complex*, invariant R5: a window of slots whose configuration is known). Slot s is proposed only after
 * slot s − α is applied, so the leader always knows the slot's acceptors.
 */
import type { NodeId, MemberStatus } from '#protocols/kit/protocol.ts';
import { isQuorum } from '#protocols/kit/votes/quorum.ts';
import type { Phase } from '#protocols/kit/votes/quorum.ts';
import { wasAdmitted } from '#protocols/log-service/database/admissions.ts';
import type { Member } from '#protocols/log-service/command.ts';
import type { MemberConfig } from './messages.ts';
import type { ServerState } from './state.ts';
import { isNonVoting } from '#protocols/log-service/members/non-voting.ts';

/** Returns the membership of an unapplied slot. The result is certain only for slots within the window. */
export function configAt(state: ServerState, slot: number): MemberConfig {
  const { configs } = state;
  let at = configs.length - 1;
  while (at > 0 && configs[at]!.from > slot) at--;
  return configs[at]!;
}

/** Returns the latest known membership, which may not have taken effect yet. */
export function latestConfig(state: ServerState): MemberConfig {
  return state.configs.at(-1)!;
}

export function hasMember({ members }: MemberConfig, node: NodeId, diskId: number): boolean {
  for (const member of members) if (member.node === node) return member.diskId === diskId;
  return false;
}

/** Whether a node has been removed and may not know it, judging by `first`, its first unapplied slot. */
export function isPastMember(state: ServerState, node: NodeId, first: number): boolean {
  return first <= state.applied && !state.configs.some(({ members }) => members.some((member) => member.node === node));
}

export function nodesOf(members: readonly Member[]): NodeId[] {
  return members.map(({ node }) => node);
}

/** Returns the other servers of the current and all upcoming configurations. */
export function otherMembers(state: ServerState): NodeId[] {
  const [first, ...later] = state.configs;
  const nodes = first!.members.map(({ node }) => node);
  for (const { members } of later) for (const { node } of members) if (!nodes.includes(node)) nodes.push(node);
  return nodes.filter((node) => node !== state.node);
}

/** Returns the servers to which the leader announces chosen slots. Non-voting members then fetch the commands. */
export function otherLearners(state: ServerState): NodeId[] {
  return otherMembers(state).concat(state.nonVoting);
}

/** Whether `present`, members of the configuration, contain a quorum of the phase. */
export function isQuorumOf(
  state: ServerState,
  phase: Phase,
  { members }: MemberConfig,
  present: readonly NodeId[],
): boolean {
  return isQuorum(state.config.quorum, phase, nodesOf(members), present);
}

/** Whether this server, with the disk it has, is an acceptor in any slot that is not applied. */
export function isAcceptor(state: ServerState): boolean {
  return state.configs.some((config) => hasMember(config, state.node, state.diskId));
}

/** Whether this server is an acceptor for the next slot, and so may lead. */
export function mayLead(state: ServerState): boolean {
  return hasMember(state.configs[0]!, state.node, state.diskId);
}

/**
 * Whether this server may vote in a slot. Beyond the window the membership is unknown, but voting is safe: the vote
 * carries the disk ID, and the leader counts only members.
 */
export function mayVote(state: ServerState, slot: number): boolean {
  if (slot > state.applied && slot <= state.applied + state.config.window) {
    return hasMember(configAt(state, slot), state.node, state.diskId);
  }
  return isAcceptor(state);
}

/** Returns this server's membership status, as far as the server knows. */
export function memberStatusOf(state: ServerState): MemberStatus {
  if (mayLead(state)) return 'member';
  if (isNonVoting(state)) return 'non-voting';
  if (isAcceptor(state)) return state.founders.includes(state.node) ? 'rebuilding' : 'joining';
  if (state.wasMember || wasAdmitted(state.database, { node: state.node, diskId: state.diskId })) return 'removed';
  return state.founders.includes(state.node) ? 'rebuilding' : 'joining';
}
