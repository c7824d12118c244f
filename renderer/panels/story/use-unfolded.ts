/** The lines of a period that is over. They are replayed page by page, since the window keeps only recent events. */
import { shallowRef } from 'vue';
import type { World } from '#cluster/world/world.ts';
import type { BriefLine } from '#view/model/node-log/brief-line.ts';
import { LogLines } from '#view/model/node-log/log-lines.ts';
import { useBridge } from '../../run/bridge.ts';
import { pastOf } from '../../run/past.ts';
import { usePeriods } from '../../stores/periods.ts';
import { useRun } from '../../stores/run.ts';
import { useBriefLog } from '../log/use-brief-log.ts';
import { useLineTexts } from '../log/use-line-texts.ts';

/** The most events that one request returns. */
const BATCH = 4000;
/** Events before a page that are read too, for the roles and the replies that its first steps depend on. */
const LEAD_IN = 1000;
/** A page ends once it has this many lines, or batches. */
const PAGE_LINES = 30;
const PAGE_BATCHES = 10;

/** Lines, and the world at their end. */
interface Batch {
  readonly lines: readonly BriefLine[];
  readonly world: World;
}

export function useUnfolded() {
  const run = useRun();
  const bridge = useBridge();
  const periods = usePeriods();
  const brief = useBriefLog(useLineTexts(shallowRef(Infinity)));
  const batches = shallowRef<readonly Batch[]>([]);
  /** The first event that `batches` do not cover. */
  const until = shallowRef(0);
  const isLoading = shallowRef(false);

  /** Adds the next page of the events from `start` up to `end`. */
  async function loadMore(start: number, end: number): Promise<void> {
    const { session } = run;
    if (session === null || isLoading.value) return;
    isLoading.value = true;
    for (let [count, left] = [0, PAGE_BATCHES]; until.value < end && count < PAGE_LINES && left > 0; left--) {
      const from = Math.max(start, until.value);
      const first = Math.max(0, from - LEAD_IN);
      const seq = Math.min(end, first + BATCH);
      const request = bridge.request('timeline:seek', {
        run: session.run,
        seq,
        before: seq - first,
        after: 0,
        pause: false,
      });
      await Promise.allSettled([request]);
      if (run.session?.run !== session.run) break;
      const answer = await run.withErrorToast('Unfold the period', request);
      if (!answer.ok) break;
      const { rows, world } = pastOf(answer.value, 0, null);
      const log = new LogLines(run.protocol);
      for (let position = rows.start; position < rows.end; position++) log.take(rows.at(position)!);
      log.endStep();
      const lines = brief.value!.lines(log, { world, periods: periods.all, from, until: seq });
      if (lines.length > 0) batches.value = [...batches.value, { lines, world }];
      count += lines.length;
      until.value = seq;
    }
    isLoading.value = false;
  }

  return { batches, until, isLoading, loadMore };
}
