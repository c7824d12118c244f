import { join } from 'node:path';

/** The path of a thread's bundle. The bundles of the command line and the library are in folders beside `main`. */
export function workerFile(name: 'cached' | 'job' | 'node' | 'program' | 'router'): string {
  return join(__dirname, '..', 'main', `${name}-worker.cjs`);
}
