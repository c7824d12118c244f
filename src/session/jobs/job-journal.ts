/**
 * The finished pieces of a job, on disk, so that a killed job can resume. The first line is `engine N BUILD`; the others
 * are `KEY CHECKSUM JSON`. The key is a hash of the piece and the build, so a result is never used for a different run.
 * Lines are only appended, each in one write, so several processes on one machine can use the same journal.
 */
import { createHash } from 'node:crypto';
import { appendFileSync, closeSync, createReadStream, openSync, readSync, truncateSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { systemCode } from '#util/system/system-errors.ts';

const HASH_LENGTH = 24;
const NEWLINE = 10;

export function hashOf(data: string | Uint8Array): string {
  return createHash('sha256').update(data).digest('hex').slice(0, HASH_LENGTH);
}

export interface JournalOrigin {
  readonly engine: number;
  /** The hash of the bundle that ran the pieces. */
  readonly build: string;
}

/** The origin assumed for a journal without a header line: the release with engine 5 wrote none. */
const HEADERLESS: JournalOrigin = { engine: 5, build: 'e5ca0dd784e8205c4545663b' };

/** Returns null if the journal is missing, is empty, or has a damaged first line. */
export async function journalOrigin(path: string): Promise<JournalOrigin | null> {
  const file = await open(path).catch((error: unknown) => {
    if (systemCode(error) === 'ENOENT') return null;
    throw error;
  });
  if (file === null) return null;
  const { buffer } = await file.read({ buffer: Buffer.alloc(3 * HASH_LENGTH) }).finally(() => file.close());
  const start = buffer.toString('latin1');
  const [, engine, build] = /^engine (\d+) ([0-9a-f]{24})\n/.exec(start) ?? [];
  if (build !== undefined) return { engine: Number(engine), build };
  return /^[0-9a-f]{24} /.test(start) ? HEADERLESS : null;
}

export interface PieceRecord {
  /** Everything that the piece reported, except progress. */
  readonly news: readonly unknown[];
  readonly result: unknown;
}

export class JobJournal {
  reused = 0;
  /** Returns the piece that an earlier version had in place of this one, whose result is then taken. */
  asReleased: ((piece: unknown) => unknown) | null = null;
  readonly #file: number;
  readonly #keyOf: (piece: unknown) => string;
  /** By key. Processes that share the journal can each have written a line for one piece. */
  readonly #lines = new Map<string, { readonly start: number; readonly length: number }[]>();

  private constructor(path: string, keyOf: (piece: unknown) => string) {
    this.#file = openSync(path, 'a+');
    this.#keyOf = keyOf;
  }

  static async open(
    path: string,
    { engine, build }: JournalOrigin,
    identify: (piece: unknown) => unknown = (piece) => piece,
  ): Promise<JobJournal> {
    const journal = new JobJournal(path, (piece) => hashOf(build + JSON.stringify(identify(piece))));
    let [start, rest] = [0, Buffer.alloc(0)];
    for await (const chunk of createReadStream(path)) {
      rest = Buffer.concat([rest, chunk as Buffer]);
      for (let length = rest.indexOf(NEWLINE); length >= 0; length = rest.indexOf(NEWLINE)) {
        const key = rest.toString('latin1', 0, Math.min(length, HASH_LENGTH));
        journal.#lines.set(key, [{ start, length }, ...(journal.#lines.get(key) ?? [])]);
        start += length + 1;
        rest = rest.subarray(length + 1);
      }
    }
    // A kill or a full disk can leave half a line. Under half a header, a later Synod could not use the results.
    const lacksHeader = start === 0 && 'engine '.startsWith(rest.toString('latin1', 0, 'engine '.length));
    if (lacksHeader && rest.length > 0) truncateSync(path);
    if (lacksHeader) appendFileSync(journal.#file, `engine ${engine} ${build}\n`);
    else if (rest.length > 0) appendFileSync(journal.#file, '\n');
    return journal;
  }

  /** Returns null if the piece has no intact line. */
  find(piece: unknown): PieceRecord | null {
    return this.#find(piece) ?? (this.asReleased && this.#find(this.asReleased(piece)));
  }

  #find(piece: unknown): PieceRecord | null {
    for (const { start, length } of this.#lines.get(this.#keyOf(piece)) ?? []) {
      const bytes = Buffer.alloc(length);
      readSync(this.#file, bytes, 0, length, start);
      const json = bytes.toString('utf8', 2 * HASH_LENGTH + 2);
      if (bytes.toString('latin1', HASH_LENGTH + 1, 2 * HASH_LENGTH + 1) !== hashOf(json)) continue;
      this.reused++;
      return JSON.parse(json) as PieceRecord;
    }
    return null;
  }

  add(piece: unknown, record: PieceRecord): void {
    const json = JSON.stringify(record);
    appendFileSync(this.#file, `${this.#keyOf(piece)} ${hashOf(json)} ${json}\n`);
  }

  close(): void {
    closeSync(this.#file);
  }
}
