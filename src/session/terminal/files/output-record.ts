/**
 * Remembers a hash of each output, because a table or a scenario does not show that it was edited. The record is in the
 * cache folder, and holds no names or contents. Without it, the guard decides from the file alone.
 */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { appendFile, stat } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { cacheFolder } from '#util/system/cache-folder.ts';
import { makeFolder } from '#util/system/make-folder.ts';
import { saveText } from '#util/system/write-file.ts';
import { realPath } from './file-identity.ts';
import type { OutputKind } from './output-kinds.ts';

/** The record is spread over 256 files. One that grows beyond this loses its older half. */
const SHARD_BYTES_MAX = 64 * 1024;

export interface RecordedOutput {
  readonly kind: string;
  readonly hash: string;
}

export function hashOf(contents: string | Uint8Array): string {
  return createHash('sha256').update(contents).digest('hex').slice(0, 24);
}

/** Returns what commands have written to this path. */
export function recordedOutputs(path: string): RecordedOutput[] {
  try {
    const { key, shard } = placeOf(path);
    return linesIn(shard).flatMap((line) => {
      const [of, kind = '', hash = ''] = line.split(' ');
      return of === key ? { kind, hash } : [];
    });
  } catch {
    // There is no record yet, or no cache folder.
    return [];
  }
}

/** Never rejects: an output does not fail for want of a cache folder. */
export async function recordOutput(path: string, kind: OutputKind, text: string): Promise<void> {
  try {
    const { key, shard } = placeOf(path);
    await makeFolder(dirname(shard));
    await appendFile(shard, `${key} ${kind} ${hashOf(text)}\n`);
    if ((await stat(shard)).size <= SHARD_BYTES_MAX) return;
    const lines = linesIn(shard);
    await saveText(shard, lines.slice(lines.length >> 1).join('\n'));
  } catch {
    // The next command decides from the file's contents.
  }
}

function placeOf(path: string): { readonly key: string; readonly shard: string } {
  const key = hashOf(realPath(path));
  return { key, shard: join(cacheFolder(), 'outputs', key.slice(0, 2)) };
}

function linesIn(shard: string): string[] {
  return readFileSync(shard, 'latin1').split('\n');
}
