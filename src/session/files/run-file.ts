import { open, readFile, stat } from 'node:fs/promises';
import { basename } from 'node:path';
import { runFileText, type RunFile } from '#cluster/run-file/run-file.ts';
import { FILE_START_BYTES, RUN_FILE_BYTES_MAX } from '#cluster/run-file/size.ts';
import { saveText } from '#util/system/write-file.ts';
import { checkSize, readText } from './read-text.ts';

/**
 * Reads a run, scenario or history file as text.
 * @throws RunFileError if it is unreadable, not a regular file, in an unsupported encoding or too large
 */
export async function readRunText(path: string): Promise<string> {
  return readText(basename(path), () => readRunBytes(path));
}

export async function readRunBytes(path: string): Promise<Buffer> {
  const found = await stat(path);
  // Reading a pipe or a device might never end.
  if (!found.isFile()) throw new Error(found.isDirectory() ? 'it is a folder' : 'it is not an ordinary file');
  if (found.size > RUN_FILE_BYTES_MAX) checkSize(basename(path), found.size, await startOf(path));
  return readFile(path);
}

export function readStreamText(stream: AsyncIterable<Buffer>, name: string): Promise<string> {
  return readText(name, () => readStreamBytes(stream, name));
}

export async function readStreamBytes(stream: AsyncIterable<Buffer>, name: string): Promise<Buffer> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of stream) {
    size += chunk.length;
    chunks.push(chunk);
    if (size > RUN_FILE_BYTES_MAX) checkSize(name, size, Buffer.concat(chunks, FILE_START_BYTES));
  }
  return Buffer.concat(chunks);
}

export async function startOf(path: string): Promise<Buffer> {
  const file = await open(path);
  return (await file.read({ buffer: Buffer.alloc(FILE_START_BYTES) }).finally(() => file.close())).buffer;
}

/**
 * Saves a run atomically, and resolves once it is synced.
 * @throws Refusal if the run exceeds a file's limits
 * @throws WriteError, leaving any previous file intact
 */
export async function saveRunFile(path: string, file: RunFile): Promise<void> {
  await saveText(path, runFileText(file));
}
