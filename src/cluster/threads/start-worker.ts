/** Starts threads, and notices those that hang. */
import { getEnvironmentData, setEnvironmentData, Worker, type WorkerOptions } from 'node:worker_threads';
import { beat, sharePulse } from '#util/pulse.ts';
import { codeCache } from '#util/system/code-cache.ts';
import { isThreadFailure, silenceError, threadFailure } from '#util/system/computer-failures.ts';
import { withinAddressSpace } from './address-space.ts';

const PULSE = 'synod-pulse';
const CHECK_MS = 5000;
/** Silence is counted in checks, since the clock also runs while the process is suspended. */
const CHECKS_MAX = 12;

/** @throws SystemFailure if the system has no thread or address space to spare */
export function startWorker(entry: string, options: WorkerOptions): Worker {
  const loader = codeCache()?.loader;
  try {
    return withinAddressSpace(options, (fitted) => new Worker(loader ?? entry, { ...fitted, argv: [entry] }));
  } catch (error) {
    throw error instanceof Error && isThreadFailure(error) ? threadFailure('a new thread', error) : error;
  }
}

/** Starts a thread that ends with an `error` event if its pulse stops. Its entry must call `keepPulse`. */
export function startWatchedWorker(entry: string, options: WorkerOptions): Worker {
  const pulse = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
  setEnvironmentData(PULSE, pulse);
  const worker = startWorker(entry, options);
  let [seen, checks] = [0, 0];
  const timer = setInterval(() => {
    const beats = Atomics.load(pulse, 0);
    checks = beats === seen ? checks + 1 : 0;
    seen = beats;
    if (checks !== CHECKS_MAX) return;
    worker.emit('error', silenceError((CHECKS_MAX * CHECK_MS) / 1000));
    void worker.terminate();
  }, CHECK_MS).unref();
  return worker.once('exit', () => clearInterval(timer));
}

export function keepPulse(): void {
  const pulse = getEnvironmentData(PULSE);
  if (pulse instanceof Int32Array) sharePulse(pulse);
  setInterval(beat, CHECK_MS).unref();
}
