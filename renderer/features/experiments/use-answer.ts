import { shallowRef, watch, type ShallowRef } from 'vue';

/**
 * Asks again whenever `version` changes, one request at a time, since an answer can take longer than a frame.
 * @param version returns `null` while no answer is needed
 */
export function useAnswer<Value>(
  version: () => unknown,
  ask: () => Promise<{ readonly ok: true; readonly value: Value } | { readonly ok: false }>,
): ShallowRef<Value | null> {
  const latest: ShallowRef<Value | null> = shallowRef(null);
  let askedFor: unknown = null;
  let isAsking = false;
  watch(version, async () => {
    if (isAsking) return;
    isAsking = true;
    while (version() !== null && version() !== askedFor) {
      askedFor = version();
      const answer = await ask();
      if (answer.ok) latest.value = answer.value;
    }
    isAsking = false;
  });
  return latest;
}
