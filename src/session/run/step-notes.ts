/** Keeps each note at its step when the steps are edited, and when the user returns to the steps before an edit. */
import type { RunNote } from '#cluster/run-file/notes.ts';
import type { Written } from '#cluster/run-file/written.ts';
import type { Run } from '#cluster/setup/run.ts';
import { handLinesOf } from '#scenario/trace/lines.ts';
import { handText, lineText, readHandText } from '#scenario/trace/text.ts';
import { alignLines } from '#util/align.ts';

/** Returns the text of each numbered step, followed by those that were not played. */
export function stepTextsOf(run: Run, written: Written | undefined): string[] {
  const { lines } = handLinesOf(run.journal);
  return readHandText(handText(run, written), run.header)
    .lines.filter((line, at) => (lines[at]?.entry ?? line).command.type === 'step')
    .map((line) => lineText(line, run.header));
}

/** Frees the notes after `seq` events from the count of events, which an edit changes: they keep their step or time. */
export function anchoredNotes(notes: readonly RunNote[], { journal }: Run, seq: number): RunNote[] {
  const { lines } = handLinesOf(journal);
  return notes.map((note) => {
    if (note.step !== undefined || note.seq <= seq) return note;
    const before = lines.filter(({ entry }) => entry.seq < note.seq).map(({ entry }) => entry.command);
    const isByHand = before.length > 0 && before.findLast((command) => command.type === 'by-hand')?.on !== false;
    return isByHand ? { ...note, step: before.filter(({ type }) => type === 'step').length } : { ...note, seq: 0 };
  });
}

/** Moves notes from the steps `before` to the steps `after`. A removed step leaves its notes to the step before it. */
export function moveNotes(notes: readonly RunNote[], before: readonly string[], after: readonly string[]) {
  const found = notes.some(({ step }) => step !== undefined) ? alignLines(before, after) : [];
  const orphans: RunNote[] = [];
  const moved = notes.map((note) => {
    if (note.step === undefined || note.step > before.length) return note;
    const next = { ...note, step: (found.slice(0, note.step).findLast((to) => to !== null) ?? -1) + 1 };
    if (found[note.step - 1] === null) orphans.push(next);
    return next;
  });
  return { notes: moved, orphans };
}
