import { closeSync, openSync, readSync, statSync } from 'node:fs';

/** Returns up to `length` bytes from the start of a regular file; none if it cannot be read. */
export function headOf(path: string, length: number): Buffer {
  const head = Buffer.alloc(length);
  let file: number | undefined;
  try {
    if (statSync(path).isFile()) file = openSync(path, 'r');
    return head.subarray(0, file === undefined ? 0 : readSync(file, head));
  } catch {
    return Buffer.alloc(0);
  } finally {
    if (file !== undefined) closeSync(file);
  }
}
