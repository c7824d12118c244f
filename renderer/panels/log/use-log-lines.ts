/** Keeps the lines of the log up to date with the run, live or past. It does nothing while they are not shown. */
import { onUnmounted, shallowRef, watch } from 'vue';
import type { LogRow } from '#view/text/log.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { partitionPoint } from '#util/bisect.ts';
import { LogLines } from '#view/model/node-log/log-lines.ts';
import { throttled } from '../../lib/throttle.ts';
import type { RetainedList } from '../../run/retained-list.ts';
import { useRun } from '../../stores/run.ts';

/** A fast run cannot be read, so only its latest events are folded, and seldom. The rest follows when it slows down. */
const FAST_EVERY_MS = 1000;
const FAST_EVENTS = 1000;

/** @param only returns the node whose steps are wanted; `null` for all */
export function useLogLines(only: () => NodeId | null, shown: () => boolean) {
  const run = useRun();
  /** The same lines, changed in place, come in a new wrapper. */
  const log = shallowRef<{ readonly of: LogLines } | null>(null);
  let source: RetainedList<LogRow> | null = null;
  let cursor = 0;
  let hasSkipped = false;
  let isEnded = false;

  /** The live rows reach further back than those of a past moment, and a jump within them folds nothing anew. */
  function rowsNow(): RetainedList<LogRow> {
    const [live, { past }] = [run.liveRows(), run];
    if (past === null) return live;
    const first = past.rows.at(past.rows.start)?.event.seq ?? 0;
    const from = partitionPoint(live.start, live.end, (position) => live.at(position)!.event.seq < first);
    const last = Math.max(first, past.seq - 1);
    return live.at(from)?.event.seq === first && live.at(from + last - first)?.event.seq === last ? live : past.rows;
  }

  function update(): void {
    if (isEnded || !shown()) return void (log.value = source = null);
    const rows = rowsNow();
    const isFast = run.fast && run.playing;
    let lines = log.value?.of;
    if (lines === undefined || rows !== source || (!isFast && (hasSkipped || cursor < rows.start))) {
      lines = new LogLines(run.protocol, only());
      [source, cursor, hasSkipped] = [rows, rows.start, false];
    } else if (cursor === rows.end) return;
    const from = Math.max(cursor, rows.start, isFast ? rows.end - FAST_EVENTS : 0);
    hasSkipped ||= from > cursor;
    for (cursor = from; cursor < rows.end; cursor++) lines.take(rows.at(cursor)!);
    lines.endStep();
    // Reading the oldest row would unpack its page at every update.
    if (!isFast && rows.start > 0) lines.dropBefore((rows.at(rows.end - 1)?.event.seq ?? 0) - rows.capacity);
    else if (isFast) lines.dropBefore(lines.lines.at(-FAST_EVENTS)?.seq ?? 0);
    log.value = { of: lines };
  }

  const updateSeldom = throttled<void>(FAST_EVERY_MS, update);
  watch(
    [only, shown, () => run.session?.run, () => run.frameRun, () => run.backfills, () => run.jumps],
    () => {
      source = null;
      update();
    },
    { immediate: true },
  );
  watch([() => run.liveSeq, () => run.past, () => run.fast && run.playing], ([, , isFast]) =>
    isFast ? updateSeldom() : update(),
  );
  onUnmounted(() => (isEnded = true));

  return log;
}
