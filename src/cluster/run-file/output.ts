/**
 * Packs a program's output into compressed blocks with separate size limits, because it far outweighs the commands. A
 * block holds consecutive `output` entries as JSON Lines of `[Δat, Δseq, command]`.
 */
import { gzipSync, strToU8 } from 'fflate/browser';
import type { JournalEntry } from '../commands/commands.ts';
import { toBase64 } from './base64.ts';
import { textChecksum } from './text-sum.ts';

/**
 * A program's live run ends when its total `outputSize` reaches this limit, so that it fits in memory and in a file.
 */
export const RECORDING_SIZE_MAX = 200_000_000;
/** The most unpacked output bytes in a file, allowing for escapes and multi-byte characters. */
export const OUTPUT_BYTES_MAX = 3 * RECORDING_SIZE_MAX;
const BLOCK_SIZE = 1_000_000;
/** The overhead per entry and per line, in characters. */
const ENTRY_SIZE = 100;
const LINE_SIZE = 3;

export interface OutputBlock {
  readonly entries: number;
  /** The unpacked size. */
  readonly bytes: number;
  /** The `textChecksum` of `gzip`. */
  readonly check: string;
  readonly gzip: string;
}

export function isOutput({ command }: JournalEntry): boolean {
  return command.type === 'output';
}

/** Estimates an entry's unpacked size in characters; 0 unless it is program output. */
export function outputSize({ command }: JournalEntry): number {
  if (command.type !== 'output') return 0;
  const { stdout = [], stderr = [] } = command;
  return [...stdout, ...stderr].reduce((sum, line) => sum + line.length + LINE_SIZE, ENTRY_SIZE);
}

/** Packs the output entries from `from` on, up to the next command or the size of a block. */
export function packBlock(journal: readonly JournalEntry[], from: number): OutputBlock {
  const lines: string[] = [];
  let before = { at: 0, seq: 0 };
  for (let size = 0; size < BLOCK_SIZE;) {
    const entry = journal[from + lines.length];
    if (entry === undefined || !isOutput(entry)) break;
    lines.push(`${JSON.stringify([entry.at - before.at, entry.seq - before.seq, entry.command])}\n`);
    size += outputSize(entry);
    before = entry;
  }
  const bytes = strToU8(lines.join(''));
  // Without a time stamp, the same run gives the same file.
  const gzip = toBase64(gzipSync(bytes, { level: 3, mtime: 0 }));
  return { entries: lines.length, bytes: bytes.length, check: textChecksum(gzip), gzip };
}

export interface SplitJournal {
  readonly commands: readonly JournalEntry[];
  /** `after` is the number of commands before the block. */
  readonly output: readonly (OutputBlock & { readonly after: number })[];
}

export function splitJournal(journal: readonly JournalEntry[]): SplitJournal {
  const commands: JournalEntry[] = [];
  const output: SplitJournal['output'][number][] = [];
  for (let index = 0; index < journal.length;) {
    if (isOutput(journal[index]!)) {
      const block = packBlock(journal, index);
      output.push({ after: commands.length, ...block });
      index += block.entries;
    } else commands.push(journal[index++]!);
  }
  return { commands, output };
}
