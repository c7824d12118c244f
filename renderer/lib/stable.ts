/**
 * Computeds that keep their previous value while it is equal. The world changes on every frame, so this avoids needless
 * rendering.
 */
import { computed, type ComputedRef } from 'vue';

export function stableList<T>(
  get: () => readonly T[],
  same: (a: T, b: T) => boolean = Object.is,
): ComputedRef<readonly T[]> {
  return computed<readonly T[]>((before) => {
    const now = get();
    return before !== undefined && now.length === before.length && now.every((item, i) => same(item, before[i]!))
      ? before
      : now;
  });
}

export function stableObject<T extends object>(get: () => T | null): ComputedRef<T | null> {
  return computed<T | null>((before) => {
    const now = get();
    if (before === undefined || before === null || now === null) return now;
    return Object.entries(now).every(([name, value]) => Object.is(value, before[name as keyof T])) ? before : now;
  });
}
