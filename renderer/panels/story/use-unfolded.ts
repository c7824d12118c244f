/** The entries of a period that is over. They are replayed page by page, since the window keeps only recent events. */
import { shallowRef } from 'vue';
import { useBridge } from '../../run/bridge.ts';
import { pastOf } from '../../run/past.ts';
import { useShownLesson } from '../../stores/shown-lesson.ts';
import { usePeriods } from '../../stores/periods.ts';
import { useRun } from '../../stores/run.ts';
import type { StoryEntry } from './entries.ts';
import { Story } from './story.ts';

/** The most events that one request returns. */
const BATCH = 4000;
/** Events before a page that are read too, for the requests and campaigns that were open when it began. */
const LEAD_IN = 2000;
/** A page ends once it has this many entries, or events. */
const PAGE_ENTRIES = 30;
const PAGE_EVENTS = 10 * BATCH;

export function useUnfolded() {
  const run = useRun();
  const bridge = useBridge();
  const lesson = useShownLesson();
  const periods = usePeriods();
  const entries = shallowRef<readonly StoryEntry[]>([]);
  /** The first event that `entries` does not cover. */
  const until = shallowRef(0);
  const isLoading = shallowRef(false);

  /** Adds the next page of the events from `start` up to `end`. */
  async function loadMore(start: number, end: number): Promise<void> {
    const { session } = run;
    if (session === null || isLoading.value) return;
    isLoading.value = true;
    const [from, earlier] = [Math.max(start, until.value), entries.value];
    const story = new Story(run.protocol, session, lesson.shown, Infinity);
    let read = Math.max(0, from - LEAD_IN);
    while (read < Math.min(end, from + PAGE_EVENTS) && entries.value.length < earlier.length + PAGE_ENTRIES) {
      const seq = Math.min(end, read + BATCH);
      const request = bridge.request('timeline:seek', {
        run: session.run,
        seq,
        before: seq - read,
        after: 0,
        pause: false,
      });
      await Promise.allSettled([request]);
      if (run.session?.run !== session.run) break;
      const answer = await run.withErrorToast('Unfold the period', request);
      if (!answer.ok) break;
      const { rows, world } = pastOf(answer.value, 0, null);
      for (let position = rows.start; position < rows.end; position++) story.addRow(rows.at(position)!, world);
      entries.value = [...earlier, ...story.entries(world, periods.all, from)];
      until.value = read = seq;
    }
    isLoading.value = false;
  }

  return { entries, until, isLoading, loadMore };
}
