import { kindOf } from '#cluster/run-file/kind.ts';
import { STDIO, UsageError } from '../options/values.ts';

/** Its message suggests a command line. */
export class WrongFileKind extends UsageError {}

const uses = {
  run: (file: string) => `a saved run; to replay it: synod replay ${file}`,
  scenario: (file: string) => `a scenario; to run it: synod run ${file} --out my.synod, then use my.synod here`,
  comparison: (file: string) => `a saved comparison; to read it: synod compare ${file}, or synod replay ${file}`,
  history: (file: string) => `a history; to check it: synod check ${file}`,
  journal: () => 'the journal of a session; open it under Recent runs in the window, and save the run there',
} as const;

/** @throws UsageError, naming the right command, if the file's kind is not accepted. */
export function assertFileKind(
  taken: readonly ('run' | 'comparison' | 'scenario' | 'history')[],
  file: string,
  text: string,
): void {
  const kind = kindOf(text);
  if (kind === null || (kind !== 'journal' && taken.includes(kind))) return;
  throw new WrongFileKind(`${file === STDIO ? 'standard input' : file} is ${uses[kind](file)}`);
}
