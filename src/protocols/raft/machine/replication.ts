/**
 * The leader sends its log to each follower. (Paper, section 5.3.) It first *probes*: one message is in flight, and
 * entries appended in the meantime go into the next batch. If `maxInflight` allows, it *pipelines* once the logs are
 * known to match, and returns to probing after a mismatch. (Thesis, section 10.2.2; etcd's StateProbe and
 * StateReplicate.)
 */
import { settingIn } from '#protocols/kit/config/engines.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { afterAck } from '#protocols/log-service/members/catch-up.ts';
import { entryAt } from '../../log-family/machine/log.ts';
import { send } from '../../log-family/machine/state.ts';
import { raftSettings } from './config.ts';
import { legacy } from './legacy.ts';
import { termAt } from './log.ts';
import { ENTRIES_MAX, type Appended, type Entry, type Mismatch } from './messages.ts';
import { progressOf } from './progress.ts';
import type { Out, Progress, LeaderState, ServerState } from './state.ts';

/** Sends missing entries to each follower, as far as its window allows. */
export function replicate(state: ServerState, { followers }: LeaderState, out: Out): void {
  for (const [node, progress] of followers)
    while (progress.next <= state.last && hasRoom(state, progress)) sendEntries(state, node, progress, out);
}

export function maxInflight({ config }: ServerState): number {
  return settingIn(raftSettings, config, 'maxInflight');
}

function hasRoom(state: ServerState, { pipeline, appendInFlight }: Progress): boolean {
  return pipeline === null ? !appendInFlight : pipeline.length < maxInflight(state);
}

function sendEntries(state: ServerState, to: NodeId, progress: Progress, out: Out): void {
  const { term, snapshot, commit } = state;
  const prevIndex = progress.next - 1;
  const prevTerm = termAt(state, prevIndex);
  progress.appendInFlight = true;
  progress.sentRecently = true;
  if (prevTerm === null && snapshot !== null) {
    const { upTo: index, term: entryTerm, config, database } = snapshot;
    progress.pipeline = null;
    progress.sentPrevIndex = index;
    progress.sentUpTo = index;
    send(to, { type: 'install-snapshot', term, index, entryTerm, config, database: JSON.stringify(database) }, out);
    return;
  }
  const entries: Entry[] = [];
  const { limit = 0 } = progress;
  const end = limit < progress.next ? state.last : Math.min(limit, state.last);
  for (let index = progress.next; index <= end && entries.length < ENTRIES_MAX; index++)
    entries.push(entryAt(state, index)!);
  progress.sentPrevIndex = prevIndex;
  progress.sentUpTo = prevIndex + entries.length;
  if (progress.pipeline !== null) {
    progress.pipeline = [...progress.pipeline, progress.sentUpTo];
    // Only the next index runs ahead. Commitment depends on the match index, which waits for the reply.
    progress.next = progress.sentUpTo + 1;
  }
  send(to, { type: 'append-entries', term, prevIndex, prevTerm: prevTerm ?? 0, entries, commit }, out);
}

export function onAppended(state: ServerState, from: NodeId, { diskId, upTo }: Appended): void {
  const progress = progressOf(state, from, diskId);
  if (progress === null) return;
  progress.match = Math.max(progress.match, upTo);
  progress.next = Math.max(progress.next, progress.match + 1);
  progress.catchUp = afterAck(progress.catchUp, progress.match, state.last);
  // Only the reply to the latest message ends a probe. Otherwise duplicates would multiply the traffic.
  if (legacy(state)?.answersLatestAppend ?? upTo >= progress.sentUpTo) {
    progress.appendInFlight = false;
    progress.pipeline = maxInflight(state) > 1 ? [] : null;
  } else progress.pipeline &&= progress.pipeline.filter((last) => last > upTo);
}

/** Moves a follower's next index back after the follower has failed the log consistency check. */
export function onMismatch(state: ServerState, from: NodeId, { diskId, prevIndex, hint }: Mismatch): void {
  const progress = progressOf(state, from, diskId);
  if (progress === null || !progress.appendInFlight) return;
  if (progress.pipeline !== null) {
    // A message was lost or overtaken, unless the follower has acknowledged later entries since.
    if (prevIndex >= progress.match) startProbing(progress);
    return;
  }
  // Ignore a stale rejection of an earlier AppendEntries.
  if (progress.sentPrevIndex !== prevIndex) return;
  progress.next = Math.min(prevIndex, hint + 1);
  progress.appendInFlight = false;
}

/** Lets the leader resend its latest message to a follower that has not answered it for a full retry interval. */
export function retry(state: ServerState, progress: Progress): void {
  const { pipeline, match } = progress;
  progress.appendInFlight = false;
  if (pipeline === null || pipeline.length === 0) return;
  // The window may have been reduced since the messages were sent.
  if (pipeline.length > maxInflight(state)) return startProbing(progress);
  // One message is enough: its reply either acknowledges the whole pipeline or reveals the gap.
  progress.pipeline = pipeline.slice(0, -1);
  progress.next = (pipeline.at(-2) ?? match) + 1;
}

/** Probes a follower anew with messages that end at `upTo`. The paper leaves the number of entries to the leader. */
export function resendUpTo({ leading }: ServerState, to: NodeId, upTo: number): void {
  const progress = leading?.followers.get(to);
  if (progress === undefined) return;
  if (progress.pipeline !== null) startProbing(progress);
  progress.appendInFlight = false;
  progress.next = Math.min(progress.next, upTo);
  progress.limit = upTo;
}

function startProbing(progress: Progress): void {
  progress.pipeline = null;
  progress.appendInFlight = false;
  progress.next = progress.match + 1;
}
