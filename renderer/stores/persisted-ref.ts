import { readonly, ref, watch, type Ref } from 'vue';
import { withStorage } from '../lib/storage.ts';

const PREFIX = 'synod.';

/**
 * Returns a ref that is persisted in localStorage.
 * @param key the name, without the prefix
 * @param first the default, used if no valid value is stored
 * @param valid validates a stored value, which may come from an older version
 */
export function persistedRef<T extends string | boolean | number>(
  key: string,
  first: T,
  valid: (given: unknown) => boolean,
): Ref<T> {
  const value = ref(readPreference(key, first, valid)) as Ref<T>;
  watch(value, (next) => writePreference(key, next), { flush: 'sync' });
  return value;
}

export function mediaQuery(query: string): Readonly<Ref<boolean>> {
  const list = window.matchMedia(query);
  const matches = ref(list.matches);
  list.addEventListener('change', (event) => (matches.value = event.matches));
  return readonly(matches);
}

export function readPreference<T>(key: string, first: T, valid: (given: unknown) => boolean): T {
  const kept = withStorage((storage) => storage.getItem(PREFIX + key));
  if (kept === null) return first;
  try {
    const given: unknown = JSON.parse(kept);
    return valid(given) ? (given as T) : first;
  } catch {
    return first;
  }
}

export function writePreference(key: string, value: unknown): void {
  withStorage((storage) => storage.setItem(PREFIX + key, JSON.stringify(value)));
}
