/** What the page was showing, so that it opens there again. */
import * as z from 'zod';
import type { App } from '../window/app.ts';
import type { PageJournals } from './journals.ts';
import { speedSchema } from '#session/contract/schemas.ts';
import { resumeAttempt, shownByFeatures } from './features.ts';

export const bookmarkSchema = z.object({
  /** The keys of journals. */
  run: z.string().optional(),
  comparison: z.string().optional(),
  /** A journal lacks the scenario's description and speed. */
  about: z.string().optional(),
  speed: speedSchema.default(1),
  pastSeq: z.int().min(0).optional(),
  /** A journal cannot tell the scenario's notes from the user's. */
  edited: z.boolean().default(true),
  lesson: z
    .object({ name: z.string(), text: z.string(), seed: z.int().nullable(), lessonId: z.string().optional() })
    .optional(),
  /** The lesson's step, if the user is in the middle of their own moves. Otherwise the progress finds the step. */
  attempt: z.int().min(0).optional(),
});
export type Bookmark = z.output<typeof bookmarkSchema>;

export function bookmarkOf(app: App, { latest }: PageJournals): Bookmark {
  const { service } = app;
  const { showsComparison, lesson, attempt } = shownByFeatures(app);
  return {
    run: latest.run,
    comparison: showsComparison ? latest.comparison : undefined,
    about: service.document.info.about,
    speed: service.document.session.playback.speed,
    pastSeq: service.document.session.pastSeq,
    edited: service.document.state.edited,
    lesson,
    attempt,
  };
}

export function holdsWork({ run, comparison, lesson }: Bookmark, journals: PageJournals): boolean {
  return lesson !== undefined || [run, comparison].some((id) => journals.find(id)?.touched);
}

/** @returns false if the run is no longer stored. @throws Refusal if it cannot be opened */
export async function openBookmark(app: App, journals: PageJournals, bookmark: Bookmark): Promise<boolean> {
  const { service, files, recent } = app;
  const { run, comparison, about, speed, pastSeq, edited, lesson, attempt } = bookmark;
  const stored = journals.find(run);
  if (lesson !== undefined) await files.openSource(lesson);
  else if (stored === undefined) return false;
  if (attempt !== undefined) await resumeAttempt(app, attempt);
  if (stored !== undefined && (lesson === undefined || attempt !== undefined)) {
    await recent.open(run!, { about, edited: edited && stored.touched, recent: stored.touched });
    service.document.session.pastSeq = pastSeq;
    await service.setPlayback({ speed });
  }
  if (journals.find(comparison) !== undefined) await recent.open(comparison!);
  return true;
}
