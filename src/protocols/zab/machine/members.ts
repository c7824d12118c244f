/**
 * Configurations and their quorums. (Shraer, Reed, Malkhi and Junqueira, *Dynamic Reconfiguration of Primary/Backup
 * Clusters*, 2012.) A membership change is a transaction. Until it commits, elections, the change itself and all later
 * transactions need quorums of both the old and the new members.
 *
 * A server with a new disk counts as a new member, because it has forgotten its promises and acknowledgements.
 */
import type { NodeId, Saved, MemberStatus } from '#protocols/kit/protocol.ts';
import { wasAdmitted } from '#protocols/log-service/database/admissions.ts';
import type { Member } from '#protocols/log-service/command.ts';
import { isMajorityOf, nodesOf, nonVoterStatus } from '../../log-family/machine/members.ts';
import type { Config } from './messages.ts';
import { diskRecord, membersRecord } from './records.ts';
import type { Follower, Out, LeaderState, ServerState } from './state.ts';

/** Returns the latest configuration that this server knows to be committed. */
export function activeConfig({ configs }: Pick<ServerState, 'configs'>): Config {
  return configs[0]!;
}

/** Returns the latest configuration in the history, committed or not. */
export function latestConfig({ configs }: Pick<ServerState, 'configs'>): Config {
  return configs.at(-1)!;
}

export function hasMember({ members }: Config, node: NodeId, disk: number): boolean {
  return members.some((member) => member.node === node && member.diskId === disk);
}

export function isMajority({ members }: Config, has: (member: Member) => boolean): boolean {
  return isMajorityOf(members, has);
}

/** Whether a majority of the active configuration, and of each pending one, satisfies the predicate. */
export function isQuorum({ configs }: Pick<ServerState, 'configs'>, has: (member: Member) => boolean): boolean {
  return configs.every((config) => isMajority(config, has));
}

/** Whether the active configuration or a pending one includes the given server with the given disk. */
export function hasVote({ configs }: Pick<ServerState, 'configs'>, node: NodeId, disk: number): boolean {
  return configs.some((config) => hasMember(config, node, disk));
}

export function isVoter(state: ServerState): boolean {
  return hasVote(state, state.node, state.disk);
}

/** Whether the given member is this server with its current disk. */
export function isSelf({ node, disk }: ServerState, member: Member): boolean {
  return member.node === node && member.diskId === disk;
}

/** Returns the leader's state for a member; `undefined` if the member is not following or has a different disk. */
export function followerOf({ followers }: LeaderState, { node, diskId }: Member): Follower | undefined {
  const follower = followers.get(node);
  return follower?.disk === diskId ? follower : undefined;
}

/** Returns the servers to which this server sends its election votes, in ascending order. */
export function contactsOf({ configs, peers, node, choice }: ServerState): readonly NodeId[] {
  // Include the candidate, which may have joined through a membership change that this server has not seen.
  const known = new Set([...peers, ...configs.flatMap(({ members }) => nodesOf(members)), choice.leader]);
  return [...known].filter((other) => other !== node && other !== 0).sort((a, b) => a - b);
}

/** Returns this server's membership status according to its own log. */
export function memberStatusOf(state: ServerState): MemberStatus {
  return isVoter(state) ? 'member' : nonVoterStatus(state);
}

/** If this server has just become a member, notes that and returns the disk record to save. */
export function recordAdmission(state: ServerState): readonly Saved[] {
  const { wasMember, node, disk, database } = state;
  if (wasMember || !(hasMember(activeConfig(state), node, disk) || wasAdmitted(database, { node, diskId: disk })))
    return [];
  state.wasMember = true;
  return [diskRecord(state.disk, true)];
}

/** Activates and saves the configuration committed at `index`, discarding all earlier configurations. */
export function activateConfig(state: ServerState, index: number, out: Out): void {
  const at = state.configs.findIndex((config) => config.index === index);
  if (at < 0) return;
  state.configs = state.configs.slice(at);
  const config = activeConfig(state);
  out.push(
    { type: 'members', slot: index, members: nodesOf(config.members) },
    { type: 'save', records: [membersRecord(config), ...recordAdmission(state)] },
  );
}

/**
 * Adopts a newer committed configuration from another server's vote, because the old members may no longer be able to
 * form a quorum. Returns true if the configuration was newer.
 */
export function adoptConfig(state: ServerState, config: Config, out: Out): boolean {
  if (config.index <= activeConfig(state).index) return false;
  state.configs = [config, ...state.configs.filter(({ index }) => index > config.index)];
  out.push({ type: 'save', records: [membersRecord(config), ...recordAdmission(state)] });
  return true;
}
