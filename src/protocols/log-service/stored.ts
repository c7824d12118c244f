/** Decodes each saved log record once, for all checkers and all servers that save it. */
import { readOnce } from '#util/packed.ts';
import type { Saved } from '../kit/protocol.ts';
import { textOf, type LogCommand } from './command.ts';

export interface Stored<Fact> {
  /** `null` for a deletion. */
  readonly fact: Fact | null;
  /** The index of the entry saved or deleted; 0 for other records. */
  readonly index: number;
  readonly text: string;
}

/** @param read throws a ProtocolError for a damaged record */
export function storedReader<Fact extends { readonly type: string; readonly entry?: { readonly command: LogCommand } }>(
  read: (record: Saved) => Fact | null,
  indexOf: (record: Saved) => number,
): (record: Saved) => Stored<Fact> {
  return readOnce((record: Saved) => {
    const fact = read(record);
    return { fact, index: indexOf(record), text: fact?.entry === undefined ? '' : textOf(fact.entry.command) };
  });
}
