import * as z from 'zod';

/** The longest note, in UTF-16 code units. */
const NOTE_LENGTH_MAX = 2000;
const ANSWER_LENGTH_MAX = 200;
const NOTE_TIME_MAX_US = 1_000_000_000_000_000;

export const RUN_NOTES_MAX = 1000;

/** A note with answers is a question, at which playback pauses. */
export const noteTexts = {
  text: z.string().trim().min(1).max(NOTE_LENGTH_MAX),
  answers: z.array(z.string().trim().min(1).max(ANSWER_LENGTH_MAX)).min(2).max(4).optional(),
};
/**
 * A timeline note. With `step`, it stands after that step of By hand, in every branch. Otherwise `seq` is its place, or
 * 0 if it was written before the run began; only its time then positions it.
 */
export const noteSchema = z.strictObject({
  at: z.int().min(0).max(NOTE_TIME_MAX_US),
  seq: z.int().min(0),
  step: z.int().min(0).optional(),
  ...noteTexts,
});
export type RunNote = z.output<typeof noteSchema>;

/** Orders notes as a run reaches them. */
export function compareNotes(a: RunNote, b: RunNote): number {
  return a.at - b.at || (a.step !== undefined && b.step !== undefined ? a.step - b.step : a.seq - b.seq);
}
