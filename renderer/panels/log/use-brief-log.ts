import { computed } from 'vue';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { BriefLog, type BriefContext } from '#view/model/node-log/brief-log.ts';
import { useRun } from '../../stores/run.ts';
import { useShownLesson } from '../../stores/shown-lesson.ts';

/** Returns the maker of the run's short lines; `null` before a run has begun. */
export function useBriefLog(textOf: BriefContext['textOf'], only: () => NodeId | null = () => null) {
  const run = useRun();
  const lesson = useShownLesson();
  return computed(() => {
    const { session } = run;
    if (session === null) return null;
    const { header, proven } = session;
    return new BriefLog(run.protocol, { header, proven, isLesson: lesson.shown, only: only(), textOf });
  });
}
