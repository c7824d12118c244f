/**
 * Draws a fuzz run from its plan and seed. No draw breaks the protocol's assumptions, so every violation is a protocol
 * bug.
 */
import type { AnyFuzzProfile } from '#protocols/kit/proofs/fuzz.ts';
import { createRandom } from '#util/random.ts';
import { fuzzProfileOf } from '#protocols/proofs.ts';
import type { FuzzPlanName } from './job.ts';
import { sampleBasicRun } from './basic.ts';
import { sampleDeepRun } from './deep/sample.ts';
import { sampleFullRun } from './full/sample.ts';
import type { FuzzRun, FuzzTarget } from './run.ts';

export type { FuzzRun };

/** Separates the fuzzer's random stream from the run's, which has the same seed. */
const SEED_FUZZ = 0xf022;

const samplers: Record<FuzzPlanName, (plan: AnyFuzzProfile, target: FuzzTarget, seed: number) => FuzzRun> = {
  full: sampleFullRun,
  deep: sampleDeepRun,
  basic: (plan, target, seed) => sampleBasicRun(createRandom(seed, SEED_FUZZ), plan, target, seed),
};

/** @throws ProtocolError if the fuzzer has no plan for the protocol. */
export function sampleFuzzRun({ only, ...target }: FuzzTarget, seed: number): FuzzRun {
  const run = samplers[target.plan ?? 'basic'](fuzzProfileOf(target.protocol), target, seed);
  return { ...run, ...(only !== undefined && { only }) };
}
