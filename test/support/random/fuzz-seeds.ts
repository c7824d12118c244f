import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { executing } from '#features/fuzz/execute.ts';
import { sampleFuzzRun } from '#features/fuzz/fuzz-run.ts';
import { finish } from '#cluster/inline/replay.ts';
import { backdated } from '../older-run.ts';

type ReleasedPlan = 'basic' | 'deep';

/** The digests that the release of engine 5 computed with the functions below. They never change. */
export const releasedSeeds: Record<ReleasedPlan, Record<string, { draws: string; journals?: string }>> = JSON.parse(
  readFileSync(new URL('../../released/fuzz-seeds.json', import.meta.url), 'utf8'),
);

function runsOf(protocol: string, plan: ReleasedPlan, count: number) {
  return Array.from({ length: count }, (_, index) => {
    const run = sampleFuzzRun({ protocol, mutant: null, plan }, index + 1);
    return { ...run, header: backdated(run.header, 5) };
  });
}

function digestOf(data: unknown): string {
  const sorted = (_: string, value: unknown) =>
    value?.constructor === Object
      ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)))
      : value;
  return createHash('sha256').update(JSON.stringify(data, sorted)).digest('hex').slice(0, 16);
}

/** Returns the digest of the runs that a plan draws for the first 200 seeds. */
export function drawsDigest(protocol: string, plan: ReleasedPlan): string {
  return digestOf(runsOf(protocol, plan, 200));
}

/**
 * Returns the digest of the commands that the fuzz driver issues for the first 5 seeds of the deep plan, under the
 * rules of engine 5.
 */
export function journalsDigest(protocol: string): string {
  return digestOf(runsOf(protocol, 'deep', 5).map((run) => finish(executing(run)).run.journal));
}

/** Returns the number and the digest of the steps By hand that the full plan plays for these seeds in an engine. */
export function stepsDigest(protocol: string, engine: number, seeds: readonly number[]): [number, string] {
  const steps = seeds.flatMap((seed) => {
    const { run } = finish(executing(sampleFuzzRun({ protocol, mutant: null, plan: 'full', engine }, seed)));
    return run.journal.flatMap(({ command }) => (command.type === 'step' ? command.step : []));
  });
  return [steps.length, digestOf(steps)];
}
