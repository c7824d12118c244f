interface Time {
  readonly us: number;
  /** The request was not answered within `us`. */
  readonly open: boolean;
}

/** A quantile of the product-limit curve, computed from its definition. Beyond the curve, that of the times so far. */
export function survivalQuantile(times: readonly Time[], share: number): Time | null {
  const sorted = times.toSorted((a, b) => a.us - b.us || Number(a.open) - Number(b.open));
  let survival = 1;
  for (const [i, time] of sorted.entries()) {
    if (!time.open) survival *= 1 - 1 / (sorted.length - i);
    if (survival <= 1 - share + 1e-12) return time;
  }
  return sorted.length === 0 ? null : { us: sorted[Math.ceil(share * sorted.length - 1e-9) - 1]!.us, open: true };
}
