import type { Command } from '#cluster/commands/commands.ts';
import type { RunHeader } from '#cluster/setup/run.ts';
import type { AnyFuzzProfile } from '#protocols/kit/proofs/fuzz.ts';
import { nextInteger, type Random } from '#util/random.ts';
import type { FuzzRun } from '../run.ts';

export type Extension = (random: Random, run: FuzzRun, plan: AnyFuzzProfile) => FuzzRun;

export function withHeader(run: FuzzRun, fields: Partial<RunHeader>): FuzzRun {
  return { ...run, header: { ...run.header, ...fields } };
}

/**
 * Adds commands, in order, at random times before healing.
 * @param repairs commands issued at healing, for faults that the usual healing does not cover
 */
export function withCommands(
  random: Random,
  run: FuzzRun,
  commands: readonly Command[],
  repairs: readonly Command[] = [],
): FuzzRun {
  const { header, liveness, until } = run;
  const times = commands.map(() => nextInteger(random, 0, (liveness?.at ?? until) - 1)).sort((a, b) => a - b);
  const script = [
    ...commands.map((command, index) => ({ at: times[index]!, command })),
    ...(liveness === null ? [] : repairs.map((command) => ({ at: liveness.at, command }))),
    ...(header.script ?? []),
  ];
  return withHeader(run, { script });
}

export function several<T>(random: Random, most: number, sample: () => T): T[] {
  return Array.from({ length: nextInteger(random, 1, most) }, sample);
}
