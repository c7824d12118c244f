import { placeText, type StepHistory } from '../world/place.ts';
import { momentTexts } from './period-table.ts';
import type { Period } from './period.ts';

/** Says when each period began: its time or, By hand, its step. */
export function periodMoments(periods: readonly Period[], steps: StepHistory): string[] {
  return momentTexts(periods, 1).map((time, i) =>
    placeText(steps, { at: periods[i]!.from, seq: periods[i]!.actEnd }, () => time),
  );
}
