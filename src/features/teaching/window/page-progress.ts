import { mergeProgress, NO_PROGRESS, progressSchema, type ProgressStore, type SavedProgress } from './progress.ts';

interface KeyedStore {
  get(key: string): unknown;
  set(key: string, value: SavedProgress, isWork: boolean): unknown;
}

/** Keeps the progress in a live page's store. @param restored resolves once the store may be read */
export function pageProgress(store: KeyedStore, restored: Promise<unknown>): ProgressStore {
  const storedProgress = () => progressSchema.safeParse(store.get('progress')).data ?? NO_PROGRESS;
  return {
    load: () => restored.then(storedProgress),
    async save(change) {
      await restored;
      const merged = mergeProgress(storedProgress(), change);
      store.set(
        'progress',
        merged,
        merged.entries.some(({ step, finished, picks }) => step > 0 || finished || picks?.length),
      );
    },
  };
}
