import { defaultFaults, extraFaults, type ProgramTarget } from '../program/target.ts';
import type { FuzzPlanName } from '../job.ts';
import { shellWord } from '#util/shell-word.ts';

interface FuzzCommandOptions {
  readonly protocol: string;
  readonly mutant: string | null;
  readonly shrink: boolean;
  readonly plan?: FuzzPlanName;
  readonly nodes?: number | null;
  readonly only?: readonly string[];
  readonly program?: ProgramTarget;
}

/** Returns the shell command that repeats the run of one seed. */
export function commandLineOf(
  { protocol, mutant, plan = 'basic', nodes, only, shrink, program }: FuzzCommandOptions,
  seed: number,
  windows: boolean,
): string {
  const scope = { nodes, only: only?.join(',') };
  const target = program ? { ...optionsOf(program, windows), ...scope, plan } : { protocol, mutant, ...scope, plan };
  const options = Object.entries({ ...target, seed, runs: 1 });
  return [
    'synod fuzz',
    ...options.flatMap(([name, value]) => (value == null ? [] : [`--${name} ${value}`])),
    ...(shrink ? [] : ['--no-shrink']),
  ].join(' ');
}

function optionsOf(target: ProgramTarget, windows: boolean) {
  const { command, firstName, clients, faults, transport } = target;
  const usual = defaultFaults(target);
  return {
    program: shellWord(command, windows),
    'first-name': firstName === 0 ? 'n0' : null,
    transport,
    clients,
    without: usual.filter((fault) => !faults.includes(fault)).join(',') || null,
    with: extraFaults.filter((fault) => faults.includes(fault) && !usual.includes(fault)).join(',') || null,
  };
}
