/**
 * Configurations and their majorities. A configuration takes effect as soon as it is in a server's log, committed or
 * not; truncating its entry restores the previous one (thesis, section 4.1). A joint configuration needs separate
 * majorities of the old and the new members (section 4.3).
 *
 * Servers answer RPCs even if they are not members. The candidate or leader decides whose replies count.
 */
import type { NodeId, MemberStatus } from '#protocols/kit/protocol.ts';
import type { Member } from '#protocols/log-service/command.ts';
import { isMajorityOf, nodesOf, nonVoterStatus } from '../../log-family/machine/members.ts';
import type { Config } from './messages.ts';
import type { ServerState } from './state.ts';

/** Returns the latest configuration in the log, committed or not. */
export function latestConfig({ configs }: ServerState): Config {
  return configs.at(-1)!;
}

/** Returns the configuration in effect at a log index. */
export function configAt({ configs }: ServerState, index: number): Config {
  let at = configs.length - 1;
  while (at > 0 && configs[at]!.index > index) at--;
  return configs[at]!;
}

export function hasMember({ members, old }: Config, node: NodeId, diskId: number): boolean {
  const isOne = (member: Member): boolean => member.node === node && member.diskId === diskId;
  return members.some(isOne) || (old?.some(isOne) ?? false);
}

/** Returns all voters of a configuration, including the old members of a joint one, sorted by node. */
export function votersOf({ members, old }: Config): readonly Member[] {
  if (old === null) return members;
  const gone = old.filter((one) => !members.some((member) => member.node === one.node));
  return [...members, ...gone].sort((a, b) => a.node - b.node);
}

/** Whether a majority satisfies the predicate. A joint configuration needs both an old and a new majority. */
export function isMajority({ members, old }: Config, has: (member: Member) => boolean): boolean {
  return isMajorityOf(members, has) && (old === null || isMajorityOf(old, has));
}

/** Returns the groups that each need a majority: the members, preceded by the old members during joint consensus. */
export function groupsOf({ members, old }: Config): NodeId[][] {
  return (old === null ? [members] : [old, members]).map(nodesOf);
}

/** Whether the latest configuration includes this server with its current disk. */
export function isVoter(state: ServerState): boolean {
  return hasMember(latestConfig(state), state.node, state.diskId);
}

/** Returns this server's membership status according to its own log. */
export function memberStatusOf(state: ServerState): MemberStatus {
  return isVoter(state) ? 'member' : nonVoterStatus(state);
}
