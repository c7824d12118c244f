/** Tracks each follower's replication progress at the leader. */
import type { NodeId } from '#protocols/kit/protocol.ts';
import { firstRound } from '#protocols/log-service/members/catch-up.ts';
import type { Member } from '#protocols/log-service/command.ts';
import type { Progress, LeaderState, ServerState } from './state.ts';

/** Returns a follower's initial progress: nothing is known to match, and sending starts after index `last`. */
export function newProgress(diskId: number, last: number): Progress {
  return {
    diskId,
    next: last + 1,
    match: 0,
    appendInFlight: false,
    pipeline: null,
    sentRecently: false,
    sentPrevIndex: 0,
    sentUpTo: 0,
    catchUp: firstRound(last + 1),
    round: 0,
    missedRetries: 0,
    missedHeartbeats: 0,
    isJoining: false,
  };
}

export function hasProgress({ followers }: LeaderState, { node, diskId }: Member): boolean {
  return followers.get(node)?.diskId === diskId;
}

/** Starts replicating to a non-voting server. Sending the last entry first reveals where its log ends. */
export function addLearner({ last }: ServerState, { followers }: LeaderState, { node, diskId }: Member): void {
  followers.set(node, { ...newProgress(diskId, last - 1), isJoining: true });
}

/** Restarts replication to a joining server that reports a new disk, and updates the pending membership change. */
function onLearnerDiskChanged(state: ServerState, leading: LeaderState, node: NodeId, diskId: number): void {
  addLearner(state, leading, { node, diskId });
  const { change } = leading;
  if (change !== null)
    leading.change = {
      ...change,
      members: change.members.map((member) => (member.node === node ? { node, diskId } : member)),
    };
}

/** Notes that a follower has responded and returns its progress; `null` if the server or its disk is unknown. */
export function progressOf(state: ServerState, node: NodeId, diskId: number): Progress | null {
  const { leading } = state;
  const progress = leading?.followers.get(node);
  if (leading === null || progress === undefined) return null;
  if (progress.diskId !== diskId) {
    if (progress.isJoining && diskId > progress.diskId) onLearnerDiskChanged(state, leading, node, diskId);
    return null;
  }
  progress.missedRetries = 0;
  progress.missedHeartbeats = 0;
  return progress;
}
