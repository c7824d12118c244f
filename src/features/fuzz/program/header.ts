import { programHeader } from '#cluster/setup/program.ts';
import type { RunHeader } from '#cluster/setup/run.ts';
import type { ProgramTarget } from './target.ts';

/** Creates the header of a fuzzed run. Only the fuzzer asks for proposals, so the built-in client is off. */
export function lockStepHeader(
  { faults: _, ...target }: ProgramTarget,
  choices: { readonly nodes: number; readonly seed: number; readonly config?: object },
): RunHeader {
  const client = target.instances !== undefined && { client: { enabled: false } };
  return programHeader({ ...target, ...client, ...choices, mode: 'lock-step' });
}
