import type { DocumentReader } from '#session/files/document-readers.ts';
import { addsMoves, challengeWarnings } from '../challenge/slips.ts';
import { rehearse } from '../lesson/rehearsal.ts';
import type { LessonStart } from './lessons.ts';

/** Reads lessons, and warns of slips in challenges. */
export const exerciseReader: DocumentReader<LessonStart> = {
  fromScenario({ title, lesson, remarks }, source) {
    if (lesson === undefined) return null;
    const id = source.lessonId ?? `${source.name}: ${title}`;
    const steps = [...rehearse(lesson, source.name, source.seed)];
    return { source, id, title, steps, remarks: [...remarks, ...steps.flatMap((step) => step.warnings)] };
  },
  warnings: (scenario, { text, name }) => challengeWarnings(scenario, text, name, addsMoves(scenario)),
};
