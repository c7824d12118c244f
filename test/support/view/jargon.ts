/** Finds the words that no default view may show: bookkeeping, the names of checks, and a specification's variables. */
import { checkNames } from '#protocols/proofs.ts';

const BOOKKEEPING =
  /\d#\d+|incarnation|from start \d|\bsession \d+|[\w\d]@\d|unprompted|decides by itself|at 0 (µs|s)\b/g;
const SPECIFICATION = /\bmax[A-Z]\w*|\b[Ss]tutter|\bPhase[12][ab]|\b[12][ab]\b|no step does|(?:holds|was|is) –/g;
/** Checks whose names are also plain words. */
const PLAIN = new Set(['Accept', 'Append', 'Log', 'Propose', 'Timeout', 'Vote']);

export function bookkeepingIn(text: string): string[] {
  return text.match(BOOKKEEPING) ?? [];
}

export function jargonIn(text: string, protocol: string): string[] {
  const isNamed = (check: string): boolean =>
    RegExp(PLAIN.has(check) ? `\\b${check} step` : `\\b${check}\\b`).test(text);
  return [...bookkeepingIn(text), ...(text.match(SPECIFICATION) ?? []), ...checkNames(protocol).filter(isNamed)];
}
