/**
 * Says which file holds all that a journal holds, so that the journal may be pruned. It is a file beside the journal,
 * because an older Synod takes a journal with an unknown field for damaged.
 */
import { createHash } from 'node:crypto';
import { readFile, writeFile } from 'node:fs/promises';
import * as z from 'zod';
import type { DocumentFile } from './document.ts';
import { readRunText } from './run-file.ts';

export const SAVED_SUFFIX = '.saved';

const copySchema = z.object({ path: z.string(), checksum: z.string() });

/**
 * Hashes a file's text to detect changes. Modification times are unreliable: sync clients and network drives alter
 * them.
 */
export function checksumOf(text: string): string {
  return createHash('sha256').update(text).digest('hex');
}

/** Never rejects: without this note, the journal is merely kept. */
export async function noteSavedCopy(path: string, copy: DocumentFile): Promise<void> {
  await writeFile(path, JSON.stringify(copy), { mode: 0o600 }).catch(() => {});
}

/** Returns `undefined` if the note is missing or damaged. */
export async function readSavedCopy(path: string): Promise<DocumentFile | undefined> {
  try {
    return copySchema.parse(JSON.parse(await readFile(path, 'utf8')));
  } catch {
    return undefined;
  }
}

/** Whether the file is still there, as it was saved. */
export function isIntact({ path, checksum }: DocumentFile): Promise<boolean> {
  return readRunText(path).then(
    (text) => checksumOf(text) === checksum,
    () => false,
  );
}
