/** Lets mounted views add entries to the *Find or do* palette. */
import { onMounted, onUnmounted, shallowReactive } from 'vue';

export interface FindableEntry {
  readonly title: string;
  readonly about: string;
  perform(): unknown;
}

const sources = shallowReactive(new Set<() => readonly FindableEntry[]>());

export function useFindable(offers: () => readonly FindableEntry[]): void {
  onMounted(() => sources.add(offers));
  onUnmounted(() => sources.delete(offers));
}

export function findableEntries(): FindableEntry[] {
  return [...sources].flatMap((offers) => offers());
}
