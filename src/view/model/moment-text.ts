import { latencyMin, type NetworkSettings } from '#cluster/network/settings.ts';
import { capital } from '#util/format.ts';

/** Below this latency, µs, tenths of a second do not tell events apart. */
const SLOW_NETWORK_US = 100_000;

/** Returns the number of decimals that moments need on a network. */
export function momentDecimals(network: NetworkSettings | undefined): number {
  return network === undefined || latencyMin(network) >= SLOW_NETWORK_US ? 1 : 3;
}

/** The number formatter is created on first use, because creating it is slow. */
let counts: Intl.NumberFormat | undefined;

/** Formats a count with thousands separators: `3,117`. */
export function countText(count: number): string {
  return (counts ??= new Intl.NumberFormat('en')).format(count);
}

/** Turns each line of an error message into a sentence. Names of nodes, files and fields keep their case. */
export function asSentences(text: string): string {
  return text.split('\n').map(asSentence).join('\n');
}

function asSentence(line: string): string {
  // Indented lines are quoted, such as a program's output.
  if (line.startsWith(' ')) return line;
  const begun = /^[a-z]+ /.test(line) ? capital(line) : line;
  return /[.!?…:]$/.test(begun) || begun === '' ? begun : `${begun}.`;
}
