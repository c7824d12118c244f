import type { FuzzPlanName } from '../explore/job.ts';

interface Asked {
  readonly protocol: string;
  readonly mutant: string | null;
  readonly shrink: boolean;
  readonly plan?: FuzzPlanName;
  readonly nodes?: number | null;
  readonly only?: readonly string[];
}

/** The command that repeats the run of one seed. */
export function commandLineOf({ protocol, mutant, plan = 'basic', nodes, only, shrink }: Asked, seed: number): string {
  const options = Object.entries({ protocol, mutant, nodes, only: only?.join(','), plan, seed, runs: 1 });
  return [
    'synod fuzz',
    ...options.flatMap(([name, value]) => (value == null ? [] : [`--${name} ${value}`])),
    ...(shrink ? [] : ['--no-shrink']),
  ].join(' ');
}
