/** Requests of *Edit as text*. */
import * as z from 'zod';
import type { SessionInfo } from '#cluster/events/frames.ts';
import { draftSchema, STEPS_TEXT_MAX, type StepsDraft } from '#cluster/run-file/written.ts';

export const stepsRequests = {
  'steps:text': z.undefined(),
  /** Keeps the editor's unplayed text with the run; `null` discards it. */
  'steps:draft': z.strictObject({ run: z.int().min(0), draft: draftSchema.nullable() }),
  /** Plays a text in place of the branch's steps. If a played line changes, the old steps stay as a branch. */
  'steps:play': z.strictObject({ text: z.string().max(STEPS_TEXT_MAX), fromStart: z.boolean() }),
};

export interface StepsText {
  readonly text: string;
  /** The comments, and the commands that are not steps, each after so many steps. */
  readonly asides: readonly { readonly after: number; readonly text: string; readonly isComment: boolean }[];
  /** The number of lines that an impossible step kept from being played. */
  readonly unplayed: number;
  readonly draft?: StepsDraft | undefined;
}

export interface TextRemark {
  /** The line of the text, from 1. */
  readonly line: number;
  readonly text: string;
  /** The number of a step that failed midway. Its outcome says why. */
  readonly step?: number;
}

export interface PlayedText {
  /** False if a line cannot be read or is not allowed. Nothing has changed then. */
  readonly isRead: boolean;
  readonly problems: readonly TextRemark[];
  readonly warnings: readonly TextRemark[];
  /** A sentence for each note whose step was removed. */
  readonly movedNotes: readonly string[];
}

export interface StepsResults {
  'steps:text': StepsText;
  'steps:draft': null;
  'steps:play': PlayedText & { readonly session: SessionInfo };
}
