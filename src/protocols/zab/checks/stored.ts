/** What a saved record says, read once for both checkers and for all servers that save it. */
import { readOnce } from '../../../protocol/packed.ts';
import type { Saved } from '../../../protocol/protocol.ts';
import { textOf } from '../../../service/command.ts';
import { indexOf, readRecord, type StoredFact } from '../machine/records.ts';

interface Stored {
  /** `null`: it deletes the record. */
  readonly fact: StoredFact | null;
  /** Of the transaction that it holds or deletes; 0: it is another record. */
  readonly index: number;
  /** Of the command in it. */
  readonly text: string;
}

/** @throws ProtocolError when the record is none that this protocol wrote. */
export const readStored = readOnce((record: Saved): Stored => {
  const fact = readRecord(record);
  return { fact, index: indexOf(record), text: fact?.type === 'entry' ? textOf(fact.entry.command) : '' };
});
