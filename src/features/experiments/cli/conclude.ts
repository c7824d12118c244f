import type { Conclusion } from '#scenario/judge/verdict.ts';
import { exitCodeFor } from '#session/launch/exit-codes.ts';
import { reportWriterFor } from '#session/terminal/files/files.ts';
import { requirement } from '#session/terminal/options/declare.ts';
import { printableLine } from '#util/printable.ts';

export const jobRequirements = {
  ...requirement('requireComplete', 'an expectation or a history that was not judged'),
  ...requirement('requireEvidence', 'an expectation that had nothing to judge'),
  ...requirement('requireCommands', 'a command of a file with expectations that never ran'),
};

/** Prints the last line, unless a JSON summary has it, and returns the exit code. */
export function printConclusion(
  conclusion: Conclusion,
  {
    format,
    svg = null,
    shard,
  }: { readonly format: string; readonly svg?: string | null; readonly shard: object | null },
): number {
  const line = `${printableLine(conclusion.text)}\n`;
  if (format === 'text') reportWriterFor(svg)(line);
  // A shard's JSON is the input of --merge, and has no summary.
  else if (format === 'csv' || shard !== null) process.stderr.write(line);
  return exitCodeFor(conclusion);
}
