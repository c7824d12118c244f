import { capital } from '#util/format.ts';

/** Virtual time (µs) to the millisecond: `12.402 s`, `3 min 5.120 s`. */
export function preciseTime(us: number): string {
  const ms = Math.floor(us / 1000);
  const minutes = Math.floor(ms / 60_000);
  const seconds = `${((ms % 60_000) / 1000).toFixed(3)} s`;
  return minutes === 0 ? seconds : `${minutes} min ${seconds}`;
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
