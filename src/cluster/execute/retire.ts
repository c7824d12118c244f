/**
 * Removes servers gracefully: asks the leader for a membership change, waits for it to take effect, then removes the
 * server. Progress is polled in virtual time. Every action logs an event, so that later commands have an unambiguous
 * position.
 */
import { idOf, nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import { withoutNames } from '#util/names.ts';
import type { Cluster } from '../state/cluster.ts';
import { CommandError } from '../commands/command-error.ts';
import { isMember } from '../members/membership.ts';
import { addServer, removeServer } from './population.ts';
import type { Retirement } from '../members/retirements.ts';

const POLL_INTERVAL_US = 100_000;
const REPLY_TIMEOUT_US = 5_000_000;

/**
 * Starts a server's graceful removal.
 * @param replace add a new server, which must become a member first
 * @throws CommandError if the server is already leaving or cannot leave, leaving the run unchanged
 */
export function retire(cluster: Cluster, node: NodeId, replace: boolean): void {
  const { retirements, now } = cluster;
  cluster.stateOf(node);
  if (retirements.all.has(node)) throw new CommandError(`${nameOf(node)} is already being removed`);
  if (!replace && cluster.servers.length === 1)
    throw new CommandError(`${nameOf(node)} is the last server; a run has at least one`);
  if (replace && cluster.header.nonVoting?.includes(node))
    throw new CommandError(
      `${nameOf(node)} is a non-voting member, and a new server would vote; restart it with an erased disk instead`,
    );
  const successor = replace ? addServer(cluster, undefined, node) : null;
  const one = { successor, request: 0, next: 0, answer: null, text: '' };
  retirements.all.set(node, one);
  retirements.next = Math.min(retirements.next, now + POLL_INTERVAL_US);
  advanceRetirement(cluster, node, one, now);
}

/** Cancels a removal. @throws CommandError if there is none, or the log has already decided it */
export function cancelRetirement(cluster: Cluster, node: NodeId): void {
  const { members, next } = cluster.roles.membership;
  if (!cluster.retirements.all.has(node)) throw new CommandError(`${nameOf(node)} is not being removed`);
  if (!(next?.members ?? members).includes(node))
    throw new CommandError(`${nameOf(node)} cannot stay: the log has decided that it is not a member`);
  abortRetirement(cluster, node, 'its removal was cancelled');
}

/** Advances all pending removals. @returns whether any event was logged */
export function retirementTurn(cluster: Cluster, at: number): boolean {
  const { retirements, log } = cluster;
  const before = log.seq;
  for (const [node, one] of retirements.all) {
    if (cluster.servers.includes(node)) advanceRetirement(cluster, node, one, at);
    else retirements.all.delete(node);
  }
  retirements.next = retirements.all.size === 0 ? Infinity : at + POLL_INTERVAL_US;
  return log.seq > before;
}

function advanceRetirement(cluster: Cluster, node: NodeId, one: Retirement, at: number): void {
  const { roles, servers, protocol } = cluster;
  const { members, next } = roles.membership;
  const { successor, answer } = one;
  if (!isMember(roles.membership, node)) return remove(cluster, node);
  if (next !== null && !next.members.includes(node)) {
    return setRetirementStatus(cluster, node, one, `not a member from ${protocol.slotName} ${next.slot} on`);
  }
  // Before engine 4, replies do not say whether a retry could succeed.
  if (answer?.outcome === 'refused') return abortRetirement(cluster, node, answer.text);
  if (successor !== null && servers.includes(successor) && !members.includes(successor)) {
    return setRetirementStatus(cluster, node, one, `waits for ${idOf(successor)} to become a member`);
  }
  if (at < one.next)
    return answer === null
      ? undefined
      : setRetirementStatus(cluster, node, one, `requested again soon (${answer.text})`);
  const { leader } = roles;
  if (leader === null) return setRetirementStatus(cluster, node, one, 'waits for a leader');
  const change = protocol.request({ type: 'change-members', add: [], remove: [node] }, cluster.header.engine);
  const request = cluster.ask(cluster.stateOf(leader), 'operator', change);
  const asked = { ...one, request, next: at + REPLY_TIMEOUT_US, answer: null };
  setRetirementStatus(cluster, node, { ...asked, text: '' }, `waits for the answer of ${idOf(leader)}`);
}

function remove(cluster: Cluster, node: NodeId): void {
  cluster.retirements.all.delete(node);
  try {
    withoutNames(() => removeServer(cluster, node));
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    abortRetirement(cluster, node, error.message);
  }
}

function setRetirementStatus(cluster: Cluster, node: NodeId, one: Retirement, text: string): void {
  cluster.retirements.all.set(node, { ...one, text });
  if (text !== one.text) cluster.log.write(cluster.now, { type: 'retiring', node, on: true, text });
}

function abortRetirement(cluster: Cluster, node: NodeId, why: string): void {
  cluster.retirements.all.delete(node);
  cluster.log.write(cluster.now, { type: 'retiring', node, on: false, text: why });
}
