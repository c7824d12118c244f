import { timeUs } from '#scenario/quantity.ts';

/** Parses `0:35.4`, `00:35.418`, `35.4`, `35.4 s` or `1 min 40 s` into µs. Returns `null` for other text. */
export function typedMoment(typed: string): number | null {
  const text = typed.trim().replace(/^(\d+):/, '$1 min ');
  return /^\d/.test(text) ? (timeUs(text) ?? timeUs(`${text}s`)) : null;
}
