import { existsSync, statSync } from 'node:fs';

/** Returns null if the path cannot be reached. Pipes and devices count as files. */
export function pathKind(path: string): 'file' | 'folder' | null {
  if (!existsSync(path)) return null;
  return statSync(path).isDirectory() ? 'folder' : 'file';
}
