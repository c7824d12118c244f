import { computed, shallowRef, watch, type Ref } from 'vue';
import type { LogRow } from '#view/text/log.ts';
import { countText } from '#view/model/moment-text.ts';
import { useFiles } from '../../stores/files.ts';
import { useRun } from '../../stores/run.ts';
import type { LogIndex } from './log-index.ts';
import { usePlaces } from '../../stores/time/places.ts';

const COPIED_MAX = 20_000;

/**
 * @param index returns the currently listed rows
 * @param version changes whenever the rows do
 */
export function useRowSelection(
  index: () => LogIndex,
  version: Readonly<Ref<number>>,
  sentenceOf: (row: LogRow) => string,
) {
  const run = useRun();
  const places = usePlaces();
  const files = useFiles();
  /** The event numbers of the selection's anchor and of its moving end. */
  const marked = shallowRef<{ readonly begun: number; readonly ended: number } | null>(null);

  /** The number of the last clicked event. A selection starts there until the jump to that event has finished. */
  let clicked: number | null = null;

  /** The selection as a half-open range of list indices. */
  const rows = computed(() => {
    void version.value;
    if (marked.value === null) return null;
    const { begun, ended } = marked.value;
    const [from, until] = [
      index().countBefore(Math.min(begun, ended)),
      index().countBefore(Math.max(begun, ended) + 1),
    ];
    return from === until ? null : { from, until };
  });

  const label = computed(() => {
    if (rows.value === null) return 'Copy the events that are listed (Shift+click selects some)';
    const count = rows.value.until - rows.value.from;
    return count === 1 ? 'Copy the selected event' : `Copy the ${countText(count)} selected events`;
  });

  function markTo(seq: number): void {
    marked.value = {
      begun: marked.value?.begun ?? (run.past === null ? (clicked ?? seq) : run.past.seq - 1),
      ended: seq,
    };
    getSelection()?.removeAllRanges();
  }

  /**
   * Moves the end of the selection by one row.
   * @param end the row to start from if nothing is selected
   * @returns the row's index, or `null` if there is no such row
   */
  function markMore(by: -1 | 1, end: number): number | null {
    const from = marked.value?.ended ?? (run.past === null ? null : run.past.seq - 1);
    const at = from === null ? end : index().countBefore(from) + by;
    const row = run.rows.at(index().at(at) ?? -1);
    if (row === undefined) return null;
    markTo(row.event.seq);
    return at;
  }

  function clear(pointed: number | null = null): void {
    marked.value = null;
    clicked = pointed;
  }

  /** Copies the selected rows, or all listed rows if none is selected. Only the latest `COPIED_MAX` are copied. */
  function copyRows(): void {
    const { from, until } = rows.value ?? { from: 0, until: index().length };
    const lines: string[] = [];
    for (let at = Math.max(from, until - COPIED_MAX); at < until; at++) {
      const row = run.rows.at(index().at(at)!);
      if (row !== undefined) lines.push(`${places.ofEvent(row.event, 3)}\t${sentenceOf(row)}`);
    }
    if (lines.length > 0) void files.copy(lines.join('\n'));
  }

  /** Handles the copy event, unless the user has selected text, which the browser copies. */
  function copy(event: ClipboardEvent): void {
    if (rows.value === null || getSelection()?.isCollapsed === false) return;
    event.preventDefault();
    copyRows();
  }

  watch(
    () => run.session?.run,
    () => clear(),
  );
  watch(
    () => run.past,
    () => (clicked = null),
  );

  return { rows, label, markTo, markMore, clear, copyRows, copy };
}
