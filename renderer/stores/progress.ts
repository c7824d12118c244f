/** The user's progress in lessons and challenges, persisted across restarts. */
import { defineStore } from 'pinia';
import { computed } from 'vue';
import { persistedRef } from './persisted-ref.ts';

/** There is no end to practice sets, so only the most recently used are remembered. */
const PRACTICE_SETS_MAX = 50;
const PRACTICE_ID = /^practice (\S+) (\d+)(?: (\S+))?$/;

interface ExerciseProgress {
  /** The step to continue at, from 0. */
  readonly step: number;
  /** The key of that step, by which it is found if the lesson has been edited. Absent in older progress. */
  readonly key?: string;
  readonly finished: boolean;
  /** The fewest moves in which a challenge was solved. */
  readonly moves?: number;
  /** Identifies the questions of a practice set. Absent in the progress of older versions, which drew other ones. */
  readonly checksum?: string;
  /** The first answer to each of them so far; null if it was shown without one. */
  readonly picks?: readonly (number | null)[];
  /** Whether the set has a pick for every step. */
  readonly hasResult?: boolean;
}

type ProgressEntry = ExerciseProgress & { readonly id: string };

export const useProgress = defineStore('progress', () => {
  const entries = persistedRef<ProgressEntry[]>(
    'progress',
    [],
    (given) => Array.isArray(given) && given.every(isEntry),
  );
  const declined = persistedRef<boolean>('lesson-declined', false, (given) => typeof given === 'boolean');
  const isNewcomer = computed(() => entries.value.length === 0 && !declined.value);

  /** The drawn set that was used last. */
  const lastSet = computed(() => {
    const entry = entries.value.findLast(({ id }) => PRACTICE_ID.test(id));
    if (entry === undefined) return null;
    const [, protocol, seed, focus] = PRACTICE_ID.exec(entry.id)!;
    return { ...entry, protocol: protocol!, seed: Number(seed), focus };
  });

  function of(id: string): ExerciseProgress {
    return entries.value.find((entry) => entry.id === id) ?? { step: 0, finished: false };
  }

  /** Returns the step at which to continue a lesson: the one that was left, wherever it is now, or else its place. */
  function stepIn(id: string, outline: readonly { readonly key: string }[]): number {
    const { step, key } = of(id);
    const places = outline.flatMap((one, index) => (one.key === key ? [index] : []));
    return places.toSorted((a, b) => Math.abs(a - step) - Math.abs(b - step))[0] ?? step;
  }

  /** Saves progress. `finished` is never cleared. */
  function keep(id: string, { finished, ...rest }: ExerciseProgress): void {
    const others = entries.value.filter((entry) => entry.id !== id);
    const all = [...others, { id, ...rest, finished: finished || of(id).finished }];
    const forgotten = all.filter((entry) => PRACTICE_ID.test(entry.id)).slice(0, -PRACTICE_SETS_MAX);
    entries.value = all.filter((entry) => !forgotten.includes(entry));
  }

  return { declined, isNewcomer, lastSet, of, stepIn, keep };
});

function isEntry(given: Partial<ProgressEntry> | null): boolean {
  const { id, step = -1, finished, picks = [] } = given ?? {};
  if (!Array.isArray(picks) || !picks.every((pick) => pick === null || Number.isSafeInteger(pick))) return false;
  return typeof id === 'string' && Number.isSafeInteger(step) && step >= 0 && typeof finished === 'boolean';
}
