import { goLabOf } from '#protocols/program/go-lab/command.ts';
import type { AllowedLaunch } from '#cluster/threads/messages.ts';

export function consentText({ command, cwd }: AllowedLaunch, hasChanged = false): string {
  return [
    ...(hasChanged ? ['The program’s files have changed since you allowed it.'] : []),
    `Command:\n${escapeInvisible(command)}`,
    `Folder:\n${escapeInvisible(cwd)}`,
    ...(goLabOf(command) ? ['Synod builds this lab with your Go, and runs it.'] : []),
    'The program can do everything that you can do on this computer. Run it only if you trust it. ' +
      'Synod asks again for another scenario, and after the program’s files have changed, but not when you rerun it.',
  ].join('\n\n');
}

/** Escapes invisible characters, which a file could use to hide or reorder part of its command. */
function escapeInvisible(text: string): string {
  return text
    .replace(
      /(?! )[\p{C}\p{Z}\p{Default_Ignorable_Code_Point}\u2800]/gu,
      (one) => `\\u{${one.codePointAt(0)!.toString(16)}}`,
    )
    .replace(/ {9,}/g, (spaces) => ` [${spaces.length} spaces] `);
}
