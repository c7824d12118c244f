/** How what is measured is spread over many seeds. Pure. */
import { columns } from './columns.ts';
import type { Measured } from './measured.ts';

/** What was measured with one seed, in the order of the clusters. */
export interface SeedResult {
  readonly type: 'seed';
  readonly seed: number;
  readonly measured: readonly Measured[];
}

/** How the values of one column are spread over the seeds. */
export interface Spread {
  /** Seeds with a value; the others had none. */
  readonly of: number;
  readonly min: number;
  readonly p25: number;
  readonly median: number;
  readonly p75: number;
  readonly max: number;
}

/** By the name of the column; `null` where no seed had a value. */
export type Spreads = { readonly [column: string]: Spread | null };

/** For each cluster, in their order. */
export function spreadsOf(results: readonly SeedResult[], clusters: number): readonly Spreads[] {
  return Array.from({ length: clusters }, (_, i) => {
    return Object.fromEntries(
      columns.map((column) => {
        const values = results.map(({ measured }) => column.value(measured[i]!)).filter((value) => value !== null);
        return [column.id, spreadOf(values.sort((a, b) => a - b))];
      }),
    );
  });
}

/** @param values ascending */
function spreadOf(values: readonly number[]): Spread | null {
  if (values.length === 0) return null;
  const at = (share: number): number => values[Math.max(0, Math.ceil(values.length * share) - 1)]!;
  return { of: values.length, min: values[0]!, p25: at(0.25), median: at(0.5), p75: at(0.75), max: values.at(-1)! };
}
