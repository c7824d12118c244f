/** The cases that the reality bench has held against real servers. The bench writes the table; do not edit it. */
import text from '../../../protocols/measured.json?raw';

/** What the bench can measure: its name in a sentence, its unit, and the columns of a comparison that it vouches for. */
export const FIGURES = {
  failover: { label: 'failover', unit: ' s', columns: ['failover', 'leaderless'] },
  recovery: { label: 'recovery', unit: ' s', columns: ['failover', 'leaderless'] },
  leaders: { label: 'new leaders', unit: '', columns: ['elections'] },
  outage: { label: 'outage', unit: ' s', columns: ['outage'] },
  latency: { label: 'write latency', unit: ' ms', columns: ['latency'] },
  writes: { label: 'throughput', unit: '', columns: ['decisions', 'answered'] },
  operations: { label: 'throughput', unit: '', columns: ['answered'] },
} as const;

export interface MeasuredCase {
  readonly system: string;
  readonly version: string;
  readonly name: string;
  readonly title: string;
  readonly figure: keyof typeof FIGURES;
  /** The median of the real trials, and their range. */
  readonly real: number;
  readonly range: readonly [low: number, high: number];
  readonly predicted: number;
  /** The `Profile` of the case, with the last value of each quantity. */
  readonly faults: readonly string[];
  readonly traits: readonly string[];
  readonly values: { readonly [quantity: string]: number };
}

export const measuredCases = JSON.parse(text) as readonly MeasuredCase[];

export const figureText = (value: number): string => value.toLocaleString('en-US', { maximumSignificantDigits: 3 });
