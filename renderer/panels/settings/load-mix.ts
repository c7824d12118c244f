/**
 * Converts between a load's mix and its sliders. The mix stores transactions as a percentage of all operations, and
 * reads and swaps as percentages of the rest. The sliders show percentages of the whole.
 */
import type { NumberRange } from '#protocols/kit/settings.ts';
import type { LoadConfig } from '#protocols/log-service/client/config.ts';

export type Mix = Pick<LoadConfig, 'transactions' | 'reads' | 'swaps'>;

export const mixFields = [
  { label: 'Share of transactions', meaning: 'A transaction is a begin, one or two writes, and a commit.' },
  { label: 'Share of reads', meaning: 'A read gets the value of one key.' },
  { label: 'Share of swaps', meaning: 'Compare and swap: a put, only if the value is unchanged.' },
].map((texts): NumberRange => ({ type: 'number', unit: 'percent', min: 0, max: 100, ...texts }));

/** Sets one share. Puts make up the difference; once there are none, the other shares shrink, the last first. */
export function withShare(mix: Mix, index: number, share: number): Mix {
  let left = 100 - share;
  const [a = 0, b = 0, c = 0] = sharesOf(mix).map((before, i) => {
    if (i === index) return share;
    const kept = Math.min(before, left);
    left -= kept;
    return kept;
  });
  return mixOf([a, a + b, a + b + c], mix);
}

/** Returns the three bounds between the four shares, ascending, from 0 to 100. */
export function boundsOf({ transactions, reads, swaps }: Mix): [number, number, number] {
  const rest = 100 - transactions;
  const first = transactions + (rest * reads) / 100;
  return [transactions, Math.round(first), Math.round(first + (rest * swaps) / 100)];
}

export function sharesOf(mix: Mix): readonly number[] {
  const [a, b, c] = boundsOf(mix);
  return [a, b - a, c - b, 100 - c];
}

/** Returns the mix for the given bounds. At 100 % transactions, reads and swaps keep their previous values. */
export function mixOf([a, b, c]: readonly [number, number, number], before: Mix): Mix {
  const rest = 100 - a;
  if (rest === 0) return { ...before, transactions: a };
  const reads = Math.round((100 * (b - a)) / rest);
  return { transactions: a, reads, swaps: Math.min(100 - reads, Math.round((100 * (c - b)) / rest)) };
}
