/** The field `notes`: each note stands at a time, or after a step of By hand. */
import * as z from 'zod';
import type { JournalEntry } from '#cluster/commands/commands.ts';
import { stepAtEnd, stepEntries } from '#cluster/world/place.ts';
import { compareNotes, noteTexts, RUN_NOTES_MAX, type RunNote } from '#cluster/run-file/notes.ts';
import type { ScriptedCommand } from '#cluster/script/scripted.ts';
import { plural } from '#util/plural.ts';
import { TIME_MAX_US, timeSchema } from './quantity.ts';
import { timeText } from '#util/format.ts';

export const notesSchema = z
  .array(
    z.strictObject({
      at: timeSchema(0, TIME_MAX_US, 'from 0 s to 24 h').optional(),
      step: z.int().min(0).describe('the number of a step, such as 6, or 0 for the start').optional(),
      ...noteTexts,
    }),
  )
  .max(RUN_NOTES_MAX);

type WrittenNotes = z.output<typeof notesSchema>;

/** @param steps the number of the scenario's steps; `null` if some could not be read */
export function checkNotes(notes: WrittenNotes, steps: number | null, context: z.RefinementCtx): void {
  for (const [index, { at, step }] of notes.entries()) {
    const refuse = (field: string, message: string): void =>
      context.addIssue({ code: 'custom', path: ['notes', index, field], message });
    if (step === undefined) {
      if (at === undefined)
        refuse('at', 'is missing: a note has "at" with a time, or "step" with the number of a step');
    } else if (at !== undefined) refuse('step', 'cannot be combined with "at": remove one of them');
    else if (steps === 0) refuse('step', 'needs a "trace" with steps: add one, or give the note a time with "at"');
    else if (steps !== null && step > steps)
      refuse('step', `is ${step}, but the trace has only ${plural(steps, 'step')}: write a number from 0 to ${steps}`);
  }
}

/** Returns the notes of a run that has yet to play its script. */
export function runNotes(notes: WrittenNotes, script: readonly ScriptedCommand[] = []): RunNote[] {
  const times = script.filter(({ command }) => command.type === 'step').map((one) => ('at' in one ? one.at : 0));
  return notes
    .map((note) => ({ ...note, at: note.at ?? times[Math.max(0, note.step! - 1)]!, seq: 0 }))
    .sort(compareNotes);
}

/**
 * Returns a note's place as a scenario writes it. A note after the last step, as of another branch, moves to that step.
 * @param kept the entries of `journal` that the scenario has
 */
export function writtenPlace(
  { at, seq, step }: RunNote,
  journal: readonly JournalEntry[],
  kept: readonly JournalEntry[],
): { readonly at: string } | { readonly step: number } {
  const before = journal.filter((entry) => entry.seq < seq);
  const own = step ?? (before.at(-1)?.at === at ? stepAtEnd(before) : null);
  const written = stepEntries(kept);
  if (own === null || written.length === 0) return { at: timeText(at) };
  // The scenario may have more steps than the run: a plain partition By hand becomes one.
  const next = step === undefined ? seq : own === 0 ? 0 : (stepEntries(journal)[own - 1]?.seq ?? Infinity) + 1;
  return { step: written.filter((entry) => entry.seq < next).length };
}
