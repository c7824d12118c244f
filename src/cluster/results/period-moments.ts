import { placeText, type StepHistory } from '../world/place.ts';
import { momentText } from '#util/format.ts';
import type { Period } from './period.ts';

/** Says when each period began: its time or, By hand, its step. */
export function periodMoments(periods: readonly Period[], steps: StepHistory): string[] {
  return momentTexts(periods, 1).map((time, i) =>
    placeText(steps, { at: periods[i]!.from, seq: periods[i]!.actEnd }, () => time),
  );
}

/** Formats the periods' starts, such as `0:09`, with as few decimals as tell them apart. By hand, they are empty. */
export function momentTexts(periods: readonly Pick<Period, 'from' | 'isByHand'>[], decimalsMin = 0): string[] {
  const tellsApart = (unit: number): boolean =>
    periods.every(
      ({ from }, i) =>
        i === 0 || from === periods[i - 1]!.from || Math.floor(from / unit) > Math.floor(periods[i - 1]!.from / unit),
    );
  const decimals = tellsApart(1_000_000) ? 0 : tellsApart(100_000) ? 1 : 3;
  return periods.map(({ from, isByHand }) => (isByHand ? '' : momentText(from, Math.max(decimals, decimalsMin))));
}
