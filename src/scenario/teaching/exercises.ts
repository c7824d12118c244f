import { challenges } from '#protocols/challenges.ts';
import { lessonTexts } from '#protocols/lessons.ts';
import { libraryFile, type LibraryEntry } from '../library.ts';
import { parseScenario } from '../parse.ts';

type ExerciseKind = 'lesson' | 'challenge';
type ExerciseTexts = { readonly [name: string]: string };

const texts: Readonly<Record<ExerciseKind, ExerciseTexts>> = { lesson: lessonTexts, challenge: challenges };
const groups = { lesson: 'Lessons', challenge: 'Challenges' };

export const exerciseTexts: ExerciseTexts = { ...texts.lesson, ...texts.challenge };

interface Exercise extends LibraryEntry {
  readonly kind: ExerciseKind;
  /** Number of steps; only lessons have any. */
  readonly steps?: number;
}

let entries: readonly Exercise[] | null = null;

/** Lessons, then challenges, in the order in which to take them. */
export function exercises(): readonly Exercise[] {
  return (entries ??= (['lesson', 'challenge'] as const).flatMap((kind) =>
    Object.entries(texts[kind]).map(([name, text]) => {
      const { title, about, protocol, steps } = parseScenario(text, libraryFile(name));
      return {
        name,
        title,
        description: about,
        group: groups[kind],
        protocol,
        kind,
        ...(steps && { steps: steps.length }),
      };
    }),
  ));
}
