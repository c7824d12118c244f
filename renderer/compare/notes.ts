import { defineStore } from 'pinia';
import { computed, shallowRef, watch } from 'vue';
import type { RunNote } from '#engine/cluster/run-file/notes.ts';
import { useBridge } from '../run/bridge.ts';
import type { useNotes } from '../stores/notes.ts';
import { useRun } from '../stores/run.ts';
import { useComparison } from './store.ts';

export const useComparisonNotes = defineStore('comparison-notes', () => {
  const bridge = useBridge();
  const run = useRun();
  const comparison = useComparison();
  const list = computed(() => comparison.document.notes);
  const draft = shallowRef<ReturnType<typeof useNotes>['draft']>(null);
  /** The time of the latest note up to the moment that is shown, µs. */
  const reached = computed(() => list.value.findLast(({ at }) => at <= comparison.at)?.at);
  const isClosed = shallowRef(false);
  const shown = computed(() => (isClosed.value ? [] : list.value.filter(({ at }) => at === reached.value)));

  watch([reached, () => comparison.info], () => (isClosed.value = false));
  watch(
    () => comparison.info,
    () => (draft.value = null),
  );

  function write(of: RunNote | null = null): void {
    draft.value = { at: of?.at ?? comparison.at, seq: 0, of };
  }

  async function save(text: string, answers: readonly string[]): Promise<boolean> {
    if (draft.value === null) return false;
    const { at, seq, of } = draft.value;
    return replace(of, { at, seq, text, ...(answers.length >= 2 && { answers: [...answers] }) });
  }

  async function remove(note: RunNote): Promise<void> {
    await replace(note);
  }

  async function replace(old: RunNote | null, ...next: RunNote[]): Promise<boolean> {
    const number = comparison.info?.comparison;
    if (number === undefined) return false;
    // Compare by value: the main process sends a new copy of the list with every change.
    const index = list.value.findIndex((one) => JSON.stringify(one) === JSON.stringify(old));
    const notes = index < 0 ? [...list.value, ...next] : list.value.toSpliced(index, 1, ...next);
    const answer = await run.withErrorToast(
      'Save the note',
      bridge.request('compare:notes', { comparison: number, notes }),
    );
    // Another comparison may be open by now, with notes of its own.
    if (answer.ok && comparison.info?.comparison === number) comparison.document = answer.value;
    isClosed.value = false;
    return answer.ok;
  }

  function goTo({ at }: RunNote): void {
    isClosed.value = false;
    void comparison.seek(at);
  }

  return { list, draft, shown, isClosed, write, save, remove, goTo };
});
