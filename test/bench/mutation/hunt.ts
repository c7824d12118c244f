/** Runs the fuzzer in child processes, because mutated code may loop forever or exhaust memory. */
import { execFile } from 'node:child_process';
import { availableParallelism } from 'node:os';
import { promisify } from 'node:util';
import { fuzzable } from '#protocols/proofs.ts';

export const protocols = process.env.SYNOD_PROTOCOLS?.split(',') ?? fuzzable;

/** @param asked `budget` is in processor seconds */
export async function fuzzInChildProcess(
  bundle: string,
  asked: { protocol: string; plan: string; budget: number },
  mutant = '',
) {
  // A limit on processor time, not wall time, so that a busy machine is not taken for an endless loop.
  const limited = ['-c', `ulimit -c 0; ulimit -t ${2 * asked.budget}; exec "$@"`, 'sh', process.execPath];
  const args = [...limited, '--max-old-space-size=1024', bundle, JSON.stringify(asked)];
  const options = { env: { ...process.env, __STRYKER_ACTIVE_MUTANT__: mutant }, maxBuffer: 2 ** 28 };
  try {
    return JSON.parse((await promisify(execFile)('sh', args, options)).stdout);
  } catch (error) {
    if (mutant === '') throw error;
    const check = error.signal === null ? 'an exception outside a step' : 'an endless loop';
    return { violation: { check }, seconds: error.signal === null ? 0 : asked.budget, ends: [] };
  }
}

export async function onAllCores<T, R>(items: readonly T[], work: (item: T) => Promise<R>): Promise<R[]> {
  const results: R[] = [];
  const queue = items.entries();
  const worker = async () => {
    for (const [index, item] of queue) results[index] = await work(item);
  };
  await Promise.all(Array.from({ length: availableParallelism() }, worker));
  return results;
}
