/** The causal trace behind the diagram and the explanations. It is maintained only while a component uses it. */
import { defineStore } from 'pinia';
import { onMounted, onUnmounted, shallowRef, watch } from 'vue';
import type { LogRow } from '#view/text/log.ts';
import { STRETCH_EVENTS, type Overview } from '#cluster/events/overview.ts';
import { DiagramLog } from '#view/picture/diagram/trace.ts';
import { useBridge } from '../run/bridge.ts';
import { pastOf, rowsBefore } from '../run/past.ts';
import type { RetainedList } from '../run/retained-list.ts';
import { throttled } from '../lib/throttle.ts';
import { useRun } from './run.ts';

/** How many events are loaded on either side of a moment. */
const AROUND_MAX = 4000;
/** The time per frame for reading events, wall ms, and the number of events between checks of the clock. */
const BUDGET_MS = 12;
const CHUNK = 256;
/** The minimum interval between replayer requests while the user scrolls, wall ms. */
const LOAD_THROTTLE_MS = 80;

export const useTrace = defineStore('trace', () => {
  const run = useRun();
  const bridge = useBridge();
  const trace = shallowRef<DiagramLog | null>(null);
  /** Incremented on every change, because the trace is mutated in place. */
  const version = shallowRef(0);
  /** Event counts over time for the whole run; `null` until requested. */
  const overview = shallowRef<Overview | null>(null);
  /** The trace of an older time range, reloaded from the replayer. */
  const earlier = shallowRef<{ readonly trace: DiagramLog; readonly from: number; readonly until: number } | null>(
    null,
  );
  /** Whether the first reading of the events is unfinished, so that the trace ends too early to explain anything. */
  const isLoading = shallowRef(false);
  let asking = false;
  let more: number | null = null;
  let users = 0;
  let rows: RetainedList<LogRow> = run.liveRows();
  let read = 0;

  /** Returns the live rows, unless they no longer reach back to the shown moment. */
  function source(): typeof rows {
    const { past } = run;
    const liveRows = run.liveRows();
    const first = liveRows.at(liveRows.start)?.event.seq ?? Infinity;
    return past === null || first <= past.seq ? liveRows : past.rows;
  }

  function rebuild(): void {
    if (users === 0) return;
    earlier.value = null;
    rows = source();
    read = rows.start;
    trace.value = new DiagramLog(run.protocol, run.face);
    isLoading.value = true;
    readNewRows();
  }

  function readNewRows(): void {
    const kept = trace.value;
    if (kept === null || users === 0) return;
    if (rows !== source() || (rows.at(read - 1)?.event.seq ?? -1) >= run.horizon) return rebuild();
    const pause = performance.now() + BUDGET_MS;
    for (read = Math.max(read, rows.start); read < rows.end; read++) {
      // A long log is read over several frames, so that the window stays responsive.
      if (read % CHUNK === 0 && performance.now() > pause) {
        more ??= requestAnimationFrame(() => {
          more = null;
          readNewRows();
        });
        break;
      }
      const { event, packet } = rows.at(read)!;
      if (event.seq >= run.horizon) break;
      kept.take(event, packet);
    }
    if (more === null) isLoading.value = false;
    version.value++;
  }

  watch([() => run.session?.run, () => run.backfills, () => run.jumps, () => run.frameRun], rebuild, { flush: 'post' });
  watch([() => run.world?.seq, () => run.past, () => run.liveSeq, () => run.horizon], readNewRows, { flush: 'post' });

  /**
   * Loads a time range (µs) that precedes the retained events: its events if they are few, or else only their counts.
   */
  const loadEarlier = throttled<{ readonly from: number; readonly until: number }>(
    LOAD_THROTTLE_MS,
    async ({ from, until }) => {
      const session = run.session;
      const first = trace.value?.from ?? null;
      if (session === null || first === null || from >= first || asking) return;
      asking = true;
      const answer = await bridge.request('timeline:overview', { run: session.run });
      if (answer.ok && run.session?.run === session.run) overview.value = answer.value;
      const { stretches = [] } = overview.value ?? {};
      const rebuild =
        Math.max(
          0,
          stretches.findLastIndex(({ at }) => at <= from),
        ) * STRETCH_EVENTS;
      const end = (stretches.findIndex(({ at }) => at > until) + 1 || stretches.length) * STRETCH_EVENTS;
      // Load events only while paused, because the replayer thread is busy while the run plays.
      if (
        !run.playing &&
        end - rebuild <= 2 * AROUND_MAX &&
        !(earlier.value !== null && earlier.value.from <= from && earlier.value.until >= until)
      ) {
        const seq = Math.min(session.run === run.session?.run ? run.liveSeq : 0, Math.round((rebuild + end) / 2));
        const moment = await bridge.request('timeline:seek', {
          run: session.run,
          seq,
          before: AROUND_MAX,
          after: AROUND_MAX,
          pause: false,
        });
        if (moment.ok && run.session?.run === session.run) {
          const rows = rowsBefore(pastOf(moment.value, 0, null).rows, run.horizon);
          const found = new DiagramLog(run.protocol, run.face);
          for (let position = rows.start; position < rows.end; position++)
            found.take(rows.at(position)!.event, rows.at(position)!.packet);
          earlier.value = { trace: found, from: found.from ?? 0, until: found.until };
        }
      }
      asking = false;
      version.value++;
    },
  );

  /** Keeps the trace up to date while the calling component is mounted. */
  function use(): void {
    onMounted(() => {
      if (users++ === 0) rebuild();
    });
    onUnmounted(() => {
      if (--users > 0) return;
      trace.value = earlier.value = overview.value = null;
    });
  }

  return { trace, version, isLoading, overview, earlier, loadEarlier, use };
});
