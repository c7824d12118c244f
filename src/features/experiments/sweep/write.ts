import { parseDocument } from 'yaml';
import { CommandError } from '#cluster/commands/command-error.ts';
import { comparisonText } from '#scenario/comparisons/comparison-text.ts';
import type { SweepSpec } from '#scenario/sweep.ts';
import { sharedExpectations } from '../compare/run/start.ts';
import type { SweptCluster } from './sweep.ts';

/**
 * Writes a scenario that repeats a sweep.
 * @param until the length of each run, µs
 * @throws CommandError if a command waits for a condition, since a run does not keep the condition's text.
 */
export function sweepScenario(
  {
    title,
    about,
    starts,
  }: { readonly title: string; readonly about: string; readonly starts: readonly SweptCluster[] },
  spec: SweepSpec,
  until: number,
): string {
  const compared = starts.map(({ title: own, header: { script = [], ...header } }) => {
    const journal = script.map((one) => {
      if ('at' in one) return { ...one, seq: 0 };
      throw new CommandError('a command waits for a condition. Add "sweep" to the original scenario instead');
    });
    return { title: own, run: { header, journal: journal.sort((a, b) => a.at - b.at) } };
  });
  const document = parseDocument(
    comparisonText(title, compared, until, { about, notes: [] }, sharedExpectations(starts, until)),
  );
  document.set('sweep', document.createNode(spec, { aliasDuplicateObjects: false }));
  return document.toString({ lineWidth: 120 });
}
