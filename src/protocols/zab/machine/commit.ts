/** Every server delivers committed transactions to its state machine in order. */
import type { NodeId } from '#protocols/kit/protocol.ts';
import type { Rank } from '#protocols/kit/votes/rank.ts';
import { admit } from '#protocols/log-service/database/admissions.ts';
import type { Member } from '#protocols/log-service/command.ts';
import { commitEntries } from '../../log-family/machine/commit.ts';
import { legacy } from './legacy.ts';
import { activateConfig } from './members.ts';
import { sendResult } from './replies.ts';
import { takeSnapshot } from './snapshots.ts';
import type { Out, ServerState } from './state.ts';

/**
 * Commits and delivers all transactions up to index `upTo`.
 * @param by the epoch and leader that committed the transactions
 * @param quorum the servers that store the transactions; empty at a follower, which relies on the leader
 */
export function commitTo(state: ServerState, upTo: number, by: Rank, quorum: readonly NodeId[], out: Out): void {
  commitEntries(state, upTo, by, quorum, out, { sendResult, applyConfig, takeSnapshot });
}

function applyConfig(state: ServerState, index: number, members: readonly Member[], out: Out): void {
  if (!legacy(state)?.forgetsAdmissions) admit(state.database, members);
  activateConfig(state, index, out);
}
