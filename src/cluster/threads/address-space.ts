/**
 * Fits threads into a limit on address space (`ulimit -v`), which shared servers set. V8 aborts the whole process if it
 * cannot reserve a thread's memory, so the room is checked first. Only Linux enforces the limit.
 */
import { readFileSync } from 'node:fs';
import type { Worker, WorkerOptions } from 'node:worker_threads';
import { SystemFailure } from '#util/system-failure.ts';

/** V8 would reserve 512 MB for each thread's compiled code, of which a thread uses a few. */
const CODE_MB = 48;
/**
 * What a starting thread reserves: its code, its stack, its first heap, and an arena of the C library. After Node 24, V8
 * takes up to 256 MB more, which no option reduces.
 */
const THREAD_MB = Number.parseInt(process.versions.node, 10) < 25 ? 140 : 400;
/** Left for the heaps to grow into. */
const SPARE_MB = 300;

let knownLimitMb: number | undefined;
/** The threads that have not reserved their memory yet. */
const starting = new Set<Worker>();
/** The address space in use once they have. */
let expectedMb = 0;

/** `Infinity` if there is no limit. */
export function addressLimitMb(): number {
  return (knownLimitMb ??= ownFigure('limits', /^Max address space +(\d+)/m, Infinity) / 2 ** 20);
}

/** @throws SystemFailure if the limit leaves no room for another thread */
export function withinAddressSpace(options: WorkerOptions, start: (options: WorkerOptions) => Worker): Worker {
  const limitMb = addressLimitMb();
  if (limitMb === Infinity) return start(options);
  const usedMb = ownFigure('status', /^VmSize:\s+(\d+)/m, 0) / 2 ** 10;
  const neededMb = Math.max(usedMb, starting.size > 0 ? expectedMb : 0) + THREAD_MB;
  if (neededMb + SPARE_MB > limitMb) {
    const reason = `a new thread does not fit into the limit on address space, ${Math.round(limitMb)} MB`;
    throw new SystemFailure({
      reason,
      remedy: 'Raise the limit (ulimit -v), or use fewer threads: --host inline for a run, --threads 1 for a job.',
      forLibrary: `${reason}. Raise the limit (ulimit -v), or use fewer threads with host: 'inline'.`,
    });
  }
  const worker = start({ ...options, resourceLimits: { ...options.resourceLimits, codeRangeSizeMb: CODE_MB } });
  expectedMb = neededMb;
  starting.add(worker);
  for (const event of ['online', 'exit']) worker.once(event, () => starting.delete(worker));
  return worker;
}

function ownFigure(file: string, pattern: RegExp, otherwise: number): number {
  try {
    return Number(pattern.exec(readFileSync(`/proc/self/${file}`, 'utf8'))?.[1] ?? otherwise);
  } catch {
    return otherwise;
  }
}
