import { Gunzip, strFromU8 } from 'fflate/browser';
import * as z from 'zod';
import { programOf } from '#protocols/program/config.ts';
import { parsed } from '#protocols/program/json-text.ts';
import { commandSchema, type JournalEntry } from '../commands/commands.ts';
import type { RunPlace, RunHeader } from '../setup/run.ts';
import { fromBase64 } from './base64.ts';
import type { FileChecker } from './checker.ts';
import { OUTPUT_BYTES_MAX, type OutputBlock } from './output.ts';
import { canNodeExist, checkEntry, RUN_TIME_MAX_US } from './schema.ts';
import { textChecksum } from './text-sum.ts';

type FieldPath = readonly PropertyKey[];

const BLOCK_BYTES_MAX = 128 * 1024 * 1024;
/** The number of compressed bytes to unpack between size checks. They expand at most a thousandfold. */
const PIECE_BYTES = 16 * 1024;
const START: RunPlace = { at: 0, seq: 0 };
const DAMAGED = 'the program’s recorded output is damaged here: use another copy of the file';

export const blockSchema = z.strictObject({
  entries: z.int().min(1),
  bytes: z.int().min(1).max(BLOCK_BYTES_MAX),
  check: z.string(),
  gzip: z.string(),
});
const placedBlockSchema = blockSchema.extend({ after: z.int().min(0) });
const lineSchema = z.tuple([z.int().min(0), z.int().min(0), commandSchema]);

/** One reader serves a whole file, because all branches share the limit on unpacked output. */
export class EntryReader {
  readonly header: RunHeader;
  #bytes = 0;

  constructor(header: RunHeader) {
    this.header = header;
  }

  /**
   * Merges the commands and the output blocks at `path` into one journal. The result is incomplete if there were
   * problems.
   */
  journal(
    checker: FileChecker,
    path: FieldPath,
    given: { readonly commands: readonly unknown[]; readonly output: readonly unknown[] },
    shared: readonly JournalEntry[] = [],
  ): JournalEntry[] {
    const { commands, output } = given;
    const journal = [...shared];
    let taken = 0;
    const takeCommands = (until: number): void => {
      for (; taken < until && !checker.full; taken++) {
        const before = journal.at(-1) ?? START;
        const entry = checkEntry(checker, commands[taken], [...path, 'commands', taken], before, this.header);
        if (entry !== null) journal.push(entry);
      }
    };
    for (let index = 0; index < output.length && !checker.full; index++) {
      const place = [...path, 'output', index];
      const block = checker.parse(placedBlockSchema, output[index], place);
      if (block === null) continue;
      if (block.after < taken || block.after > commands.length) {
        checker.addProblem([...place, 'after'], `must be from ${taken} to ${commands.length}, not ${block.after}`);
        continue;
      }
      takeCommands(block.after);
      for (const entry of this.block(checker, place, block, journal.at(-1) ?? START) ?? []) journal.push(entry);
    }
    takeCommands(commands.length);
    return journal;
  }

  /** Unpacks a block's entries; null if invalid. @param before the position that they must not precede */
  block(checker: FileChecker, path: FieldPath, block: OutputBlock, before: RunPlace): JournalEntry[] | null {
    if (programOf(this.header) === null) return checker.addProblem(path, 'only the run of a program has output');
    this.#bytes += block.bytes;
    if (this.#bytes > OUTPUT_BYTES_MAX)
      return checker.addProblem(path, `the output unpacks to more than ${OUTPUT_BYTES_MAX.toLocaleString('en')} bytes`);
    const text = unpacked(block) ?? '';
    const entries: JournalEntry[] = [];
    let { at, seq } = START;
    for (const [json] of text.matchAll(/[^\n]+/g)) {
      const line = lineSchema.safeParse(parsed(json)).data;
      if (line?.[2].type !== 'output' || !canNodeExist(line[2].node, this.header))
        return checker.addProblem(path, DAMAGED);
      entries.push({ at: (at += line[0]), seq: (seq += line[1]), command: line[2] });
    }
    if (entries.length !== block.entries || at > RUN_TIME_MAX_US) return checker.addProblem(path, DAMAGED);
    if (entries[0]!.at >= before.at && entries[0]!.seq >= before.seq) return entries;
    return checker.addProblem(path, 'is out of order: it begins before the entry that precedes it');
  }
}

/** Returns null if the block is damaged or not of its declared size. */
function unpacked({ bytes, check, gzip }: OutputBlock): string | null {
  const packed = fromBase64(gzip);
  if (packed === null || textChecksum(gzip) !== check) return null;
  const whole = new Uint8Array(bytes);
  let length = 0;
  try {
    const stream = new Gunzip((piece) => {
      // Throws as soon as the data exceeds the declared size.
      whole.set(piece, length);
      length += piece.length;
    });
    for (let at = 0; at < packed.length; at += PIECE_BYTES)
      stream.push(packed.subarray(at, at + PIECE_BYTES), at + PIECE_BYTES >= packed.length);
  } catch {
    return null;
  }
  return length === bytes ? strFromU8(whole) : null;
}
