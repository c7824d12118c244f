/** Every server applies committed entries to its state machine in log order. (Paper, section 5.3 and figure 2.) */
import type { NodeId } from '#protocols/kit/protocol.ts';
import type { Rank } from '#protocols/kit/votes/rank.ts';
import { admit } from '#protocols/log-service/database/admissions.ts';
import type { Member } from '#protocols/log-service/command.ts';
import { commitEntries } from '../../log-family/machine/commit.ts';
import { nodesOf } from '../../log-family/machine/members.ts';
import { legacy } from './legacy.ts';
import { votersOf } from './members.ts';
import { onConfigCommitted } from './reconfiguration.ts';
import { sendResult } from './replies.ts';
import { takeSnapshot } from './snapshots.ts';
import type { Out, ServerState } from './state.ts';

/**
 * Commits and applies all entries up to index `upTo`.
 * @param by the term and leader that committed the entries
 * @param quorum the servers that store the entries; empty at a follower, which relies on the leader
 */
export function commitTo(state: ServerState, upTo: number, by: Rank, quorum: readonly NodeId[], out: Out): void {
  commitEntries(state, upTo, by, quorum, out, {
    sendResult: (_, request, result) => sendResult(request, result, out),
    applyConfig,
    takeSnapshot,
  });
}

function applyConfig(state: ServerState, index: number, members: readonly Member[], out: Out): void {
  if (!legacy(state)?.forgetsAdmissions) admit(state.database, members);
  const at = state.configs.findIndex((config) => config.index === index);
  // A committed configuration supersedes all earlier configurations.
  state.configs = state.configs.slice(at);
  const [config] = state.configs;
  out.push({ type: 'members', slot: index, members: nodesOf(votersOf(config!)) });
  onConfigCommitted(state, config!, out);
}
