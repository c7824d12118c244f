/** Words the places of the current branch: by their step where it was played By hand, and otherwise by their time. */
import { defineStore } from 'pinia';
import { computed } from 'vue';
import { afterEvent, NO_STEPS, placeText, stepAt, type StepHistory } from '#cluster/world/place.ts';
import type { RunPlace } from '#cluster/setup/run.ts';
import { momentDecimals } from '#view/model/moment-text.ts';
import { momentText } from '#util/format.ts';
import { useRun } from '../run.ts';

export const usePlaces = defineStore('places', () => {
  const run = useRun();
  /** Changes only with a step, so that a playing run does not word its places again in every frame. */
  const record = computed<StepHistory>((before) => {
    void [run.liveSeq, run.frameRun];
    const { steps, handSpans } = run.liveWorld() ?? NO_STEPS;
    if (handSpans.length === 0) return NO_STEPS;
    return before?.steps === steps && before.handSpans === handSpans ? before : { steps, handSpans };
  });
  const decimals = computed(() => {
    void [run.liveSeq, run.frameRun];
    return momentDecimals(run.liveWorld()?.network);
  });
  const moment = (us: number, digits = decimals.value): string => momentText(us, digits);
  const text = (place: RunPlace, digits?: number): string => placeText(record.value, place, (us) => moment(us, digits));

  return {
    record,
    moment,
    text,
    ofEvent: (event: RunPlace, digits?: number): string => text(afterEvent(event), digits),
    stepAt: (seq: number): number | null => stepAt(record.value, seq),
    /** Moves a place within a step to the step's end, where the stage agrees with the step's outcome. */
    toStepEnd(seq: number): number {
      const step = stepAt(record.value, seq);
      return Math.max(seq, step ? (record.value.steps[step - 1]!.end ?? 0) : 0);
    },
  };
});
