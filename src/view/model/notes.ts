import type { RunNote } from '#cluster/run-file/notes.ts';

/**
 * Returns the note to show after the run advanced from `before` to `now` (µs): the first question passed, else the last
 * note.
 * @param notes in time order
 */
export function noteReached(notes: readonly RunNote[], before: number, now: number): RunNote | null {
  const passed = notes.filter(({ at }) => at > before && at <= now);
  return passed.find(({ answers }) => answers !== undefined) ?? passed.at(-1) ?? null;
}
