/** Interprets saved log entries as votes, so that the simulator can tell from the disks what is committed. */
import type { Json, Saved, StoredVote, VoteReader } from '#protocols/kit/protocol.ts';
import { readMembers } from '#protocols/log-service/command-json.ts';
import type { Member } from '#protocols/log-service/command.ts';
import { majorityVotes, snapshotEndOf } from '../../log-family/machine/records.ts';
import type { RaftConfig } from './config.ts';
import { diskIdOf, TERM } from './records.ts';

export const votes: VoteReader<RaftConfig> = {
  ...majorityVotes,
  voteOf,
  promiseOf: ({ key, value }) => (key === TERM ? { round: (value as { term: number }).term, node: 0 } : null),
  candidateOf: ({ value }) => (value as { vote: readonly number[] | null }).vote?.[0] ?? null,
  log: { diskOf: diskIdOf, snapshotEndOf, votersFrom },
};

/**
 * A saved entry counts toward a majority only if the server received it in the entry's own term. Copies made by a later
 * leader can still be overwritten (paper, figure 8).
 */
function voteOf({ value }: Saved): StoredVote {
  const { term, leader, by, command } = value as {
    readonly term: number;
    readonly leader: number;
    readonly by: number;
    readonly command: Json;
  };
  return { rank: { round: term, node: leader }, command, counts: by === term };
}

function votersFrom(command: Json): readonly (readonly Member[])[] | null {
  if (command === null || 'operation' in (command as object) || 'name' in (command as object)) return null;
  const { members = command, old } = command as { readonly members?: Json; readonly old?: Json };
  return [members, ...(old === undefined ? [] : [old])].map((group) => readMembers('log', group));
}
