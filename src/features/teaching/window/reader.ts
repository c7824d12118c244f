import { endingOf } from '#scenario/teaching/lesson-ending.ts';
import type { DocumentReader } from '#session/files/document-readers.ts';
import { addsMoves, challengeWarnings } from '../challenge/slips.ts';
import { rehearse } from '../lesson/rehearsal.ts';
import type { LessonStart } from './lessons.ts';

/** Reads lessons, and warns of slips in challenges. */
export const exerciseReader: DocumentReader<LessonStart> = {
  fromScenario(scenario, source) {
    const { title, lesson, remarks } = scenario;
    if (lesson === undefined) return null;
    const id = source.lessonId ?? `${source.name}: ${title}`;
    const steps = [...rehearse(lesson, source.name, source.seed)];
    const warnings = steps.flatMap((step) => step.warnings);
    return { source, id, title, steps, ending: endingOf(scenario), remarks: [...remarks, ...warnings] };
  },
  warnings: (scenario, { text, name }) => challengeWarnings(scenario, text, name, addsMoves(scenario)),
};
