/** From a comparison in a file to the runs that it describes. */
import type { ReadComparison } from '../../scenario/comparison.ts';
import { scenarioRun } from '../../scenario/start.ts';
import type { ComparedStart } from './cluster.ts';

export interface ComparisonStart {
  readonly title: string;
  /** What to watch for, or empty. */
  readonly about: string;
  readonly starts: readonly ComparedStart[];
  /** The seed of all of them. */
  readonly seed: number;
  /** When the runs end, µs; `null`: the file does not say. */
  readonly until: number | null;
  /** What the file may have meant otherwise, one sentence each. */
  readonly remarks: readonly string[];
}

/** @param given used instead of the file's own seed; `null`: none is. @param drawn used when the file has none */
export function startOf({ title, compared }: ReadComparison, given: number | null, drawn: number): ComparisonStart {
  const runs = compared.map(({ title: own, scenario }) => ({
    own,
    run: scenarioRun(given === null ? scenario : { ...scenario, seed: given }, drawn),
  }));
  const [{ run: first }] = runs as [(typeof runs)[number]];
  return {
    title,
    about: compared[0]!.scenario.about,
    starts: runs.map(({ own, run: { header, expected } }) => ({ title: own, header, expected })),
    seed: first.header.seed,
    until: first.until,
    remarks: [...new Set(runs.flatMap(({ run }) => run.remarks))],
  };
}
