import { read } from '../tidy/files.ts';

export const folder = 'src/protocols/twophase';

/** Returns one rule of `machine.ts`: the function `propose`. */
export function ruleSource(): string {
  const found = /^function propose\b[^]*?^\}$/m.exec(read(`${folder}/machine.ts`));
  if (found === null) throw new Error(`${folder}/machine.ts no longer has the function propose`);
  return found[0];
}
