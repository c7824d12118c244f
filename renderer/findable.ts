/** What the views that are on the screen offer to *Find or do*. */
import { onMounted, onUnmounted, shallowReactive } from 'vue';

export interface Offer {
  readonly title: string;
  /** Other words by which it is found. */
  readonly about: string;
  perform(): unknown;
}

const sources = shallowReactive(new Set<() => readonly Offer[]>());

/** Offers these as long as the component is mounted. */
export function useFindable(offers: () => readonly Offer[]): void {
  onMounted(() => sources.add(offers));
  onUnmounted(() => sources.delete(offers));
}

export function offered(): Offer[] {
  return [...sources].flatMap((offers) => offers());
}
