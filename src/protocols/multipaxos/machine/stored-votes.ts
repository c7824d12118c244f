/** Reads votes from a server's disk records, one record per slot. */
import type { Json, Saved, StoredVote, VoteReader } from '#protocols/kit/protocol.ts';
import { textOf, type LogCommand } from '#protocols/log-service/command.ts';
import type { MultiPaxosConfig } from './config.ts';
import { readCommand } from '#protocols/log-service/command-json.ts';
import { promiseOf, slotOfRecord } from './records.ts';

export const votes: VoteReader<MultiPaxosConfig> = {
  slotOf: slotOfRecord,
  voteOf,
  promiseOf,
  valueOf,
  voters: (_, nodes) => nodes,
  quorums: ({ quorum }) => quorum,
};

function voteOf({ value }: Saved): StoredVote | null {
  const { ballot, command } = value as { readonly ballot: readonly [number, number]; readonly command: Json };
  return { rank: { round: ballot[0], node: ballot[1] }, command };
}

/** Formats a stored command. Skips validation for speed, since this runs for every slot. */
function valueOf(command: Json): string {
  const isOperation = typeof command === 'object' && command !== null && 'operation' in command;
  return textOf(
    isOperation ? ({ type: 'operation', ...(command as object) } as LogCommand) : readCommand('vote', command),
  );
}
