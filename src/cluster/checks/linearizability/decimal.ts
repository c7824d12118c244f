/** Exact decimal numbers. Nanoseconds since 1970 exceed the precision of a double. */

/** `digits` × 10^`exponent`; `digits` has no trailing zeros. */
export interface Decimal {
  readonly digits: bigint;
  readonly exponent: number;
}

/** Longer numbers are not timestamps, and would be slow to compare. */
const LENGTH_MAX = 400;

/** Parses a JSON number. Returns null if its digit count or exponent exceeds LENGTH_MAX. */
export function parseExactDecimal(text: string): Decimal | null {
  const [, sign, whole, fraction = '', power = '0'] = /^(-?)(\d+)(?:\.(\d+))?(?:[eE]([+-]?\d+))?$/.exec(text)!;
  const all = `${whole}${fraction}`;
  const digits = all.replace(/0+$/, '');
  if (digits === '') return { digits: 0n, exponent: 0 };
  const exponent = Number(power) - fraction.length + all.length - digits.length;
  if (digits.length > LENGTH_MAX || Math.abs(exponent) > LENGTH_MAX) return null;
  return { digits: BigInt(`${sign}${digits}`), exponent };
}

function decimalText({ digits, exponent }: Decimal): string {
  if (exponent >= 0) return `${digits}${'0'.repeat(exponent)}`;
  const sign = digits < 0n ? '-' : '';
  const all = `${digits < 0n ? -digits : digits}`.padStart(1 - exponent, '0');
  return `${sign}${all.slice(0, exponent)}.${all.slice(exponent)}`;
}

/** Scales all numbers by the same power of ten to make them integers. */
export function scaleToIntegers(decimals: readonly Decimal[]): bigint[] {
  const least = decimals.reduce((min, { exponent }) => Math.min(min, exponent), 0);
  return decimals.map(({ digits, exponent }) => digits * 10n ** BigInt(exponent - least));
}

/** A number with a fraction, or too many digits for a double. */
export class LongNumber {
  /** `null` if the number is too long to compare. */
  readonly value: Decimal | null;
  readonly text: string;

  constructor(written: string) {
    this.value = parseExactDecimal(written);
    this.text = this.value === null ? written : decimalText(this.value);
  }
}
