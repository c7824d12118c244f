/**
 * Converts between a load's mix and its slider. The mix stores transactions as a percentage of all operations, and
 * reads and swaps as percentages of the rest. The slider shows percentages of the whole.
 */
import type { LoadConfig } from '#service/client/config.ts';

export type Mix = Pick<LoadConfig, 'transactions' | 'reads' | 'swaps'>;

export const mixParts = [
  { name: 'transactions', label: 'Transactions', meaning: 'begin, one or two writes, commit' },
  { name: 'reads', label: 'Reads', meaning: 'get' },
  { name: 'swaps', label: 'Swaps', meaning: 'compare and swap: put only if the value is unchanged' },
  { name: 'puts', label: 'Puts', meaning: 'put, overwriting any value' },
] as const;

/** Returns the three thumb positions, ascending, from 0 to 100. */
export function thumbPositionsOf({ transactions, reads, swaps }: Mix): [number, number, number] {
  const rest = 100 - transactions;
  const first = transactions + (rest * reads) / 100;
  return [transactions, Math.round(first), Math.round(first + (rest * swaps) / 100)];
}

export function sharesOf(mix: Mix): readonly number[] {
  const [a, b, c] = thumbPositionsOf(mix);
  return [a, b - a, c - b, 100 - c];
}

/** Returns the mix for the given thumb positions. At 100 % transactions, reads and swaps keep their previous values. */
export function mixOf([a, b, c]: readonly [number, number, number], before: Mix): Mix {
  const rest = 100 - a;
  if (rest === 0) return { ...before, transactions: a };
  const reads = Math.round((100 * (b - a)) / rest);
  return { transactions: a, reads, swaps: Math.min(100 - reads, Math.round((100 * (c - b)) / rest)) };
}
