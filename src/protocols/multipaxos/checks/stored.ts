/** Decodes a disk record once for both checkers, and for all servers that save the same bytes. */
import { readOnce } from '#util/packed.ts';
import type { Saved } from '#protocols/kit/protocol.ts';
import { textOf } from '#protocols/log-service/command.ts';
import { readRecord, type StoredFact } from '../machine/records.ts';

export interface DecodedRecord {
  readonly fact: StoredFact | null;
  /** The text of a vote's command; empty for another record. */
  readonly text: string;
}

export const readStored = readOnce((record: Saved): DecodedRecord => {
  const fact = readRecord(record);
  return { fact, text: fact?.type === 'vote' ? textOf(fact.vote.command) : '' };
});
