/** The Python programs on which the aim of `synod test` at Paxos is measured. */
import type { ProgramTarget } from '#features/fuzz/program/target.ts';
import { countedTest, withProcesses } from './counted-test.ts';
import { correctPaxosVariants, paxosMistakes, variantCommand } from './paxos-variants.ts';
import { edited, paxosBugs, type Edit } from './program-bugs.ts';
import { PYTHON } from '../system.ts';

interface Subject {
  readonly name: string;
  readonly command: string;
  readonly target?: Partial<ProgramTarget>;
  readonly files?: Record<string, string>;
}

const variant = (name: string): Subject => ({ name, command: variantCommand(name), target: { instances: 1 } });
const program = (name: string, target = {}): Subject => ({ name, command: `${PYTHON} ${name}`, target });
const register = (name: string, edits: readonly Edit[]): Subject => ({
  name,
  command: `${PYTHON} -B paxos.py`,
  files: { 'paxos.py': edited('python/paxos.py', edits), 'synod.py': edited('python/synod.py', []) },
});

export const faultySubjects: readonly Subject[] = [
  ...Object.keys(paxosMistakes).map(variant),
  ...['own-value', 'promise-not-saved', 'accept-keeps-promise'].map((bug) => program(`slots.py --bug=${bug}`)),
  program('reuse.py'),
  program('self-proposing.py --bug', { clients: 0 }),
  ...Object.entries(paxosBugs).map(([name, edits]) => register(`paxos.py, ${name}`, edits)),
];

export const correctSubjects: readonly Subject[] = [
  ...correctPaxosVariants.map(variant),
  program('slots.py'),
  program('reuse.py --correct'),
  program('self-proposing.py', { clients: 0 }),
  register('paxos.py', []),
];

/** Tests a subject with the seeds from 1, each up to its finding or for `limit` runs. */
export function testsOf({ command, target = {}, files }: Subject, seeds: number, limit: number) {
  return withProcesses(
    command,
    (programs) => Array.from({ length: seeds }, (_, i) => countedTest(programs, target, { seed: i + 1, limit })),
    files,
  );
}
