/** Interprets saved transactions and epochs as votes, so that the simulator can tell what is committed. */
import type { Json, Saved, StoredVote, VoteReader } from '#protocols/kit/protocol.ts';
import { readMembers } from '#protocols/log-service/command-json.ts';
import type { Member } from '#protocols/log-service/command.ts';
import { majorityVotes, snapshotEndOf } from '../../log-family/machine/records.ts';
import type { ZabConfig } from './config.ts';
import { ACCEPTED, diskIdOf, historyIn } from './records.ts';

export const votes: VoteReader<ZabConfig> = {
  ...majorityVotes,
  voteOf,
  promiseOf: ({ key, value }) => (key === ACCEPTED ? { round: (value as { epoch: number }).epoch, node: 0 } : null),
  log: {
    diskOf: diskIdOf,
    snapshotEndOf,
    votersFrom,
    votersAfter: (command) => votersFrom(command)?.slice(0, 1) ?? null,
    historyOf,
  },
};

/** A saved transaction is a vote only if received in its own epoch. Older ones commit with the initial history. */
function voteOf({ value }: Saved): StoredVote {
  const { epoch, counter, leader, by, command } = value as {
    readonly epoch: number;
    readonly counter: number;
    readonly leader: number;
    readonly by: number;
    readonly command: Json;
  };
  return { rank: { round: epoch, node: leader }, counter, command, counts: by === epoch };
}

function historyOf(record: Saved): ReturnType<NonNullable<NonNullable<VoteReader<ZabConfig>['log']>['historyOf']>> {
  const found = historyIn(record);
  return found && { rank: { round: found.epoch, node: found.leader }, slot: found.base };
}

/** Returns the new and the old members of a membership change; both groups vote until the change commits. */
function votersFrom(command: Json): readonly (readonly Member[])[] | null {
  if (command === null || 'operation' in (command as object)) return null;
  const { members, old } = command as { readonly members: Json; readonly old: Json };
  return [members, old].map((group) => readMembers('log', group));
}
