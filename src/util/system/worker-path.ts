import { join } from 'node:path';

/** Returns the path of a worker's script. A packaged app keeps these scripts unpacked, beside its asar archive. */
export function workerPath(folder: string, name: string): string {
  return join(folder.replace(/app\.asar(?=[\\/])/, 'app.asar.unpacked'), `${name}-worker.cjs`);
}
