/** Places the periods as labelled bands below the timeline's line. Lengths are in CSS pixels. */
import type { Period } from '#cluster/results/period.ts';
import { fitted, textWidth } from '#view/picture/shapes.ts';
import { trackXOf } from './mark-clusters.ts';

/** The room for the act's mark, before the label. */
const MARK_ROOM = 9;
/** A label that would be cut to less than this says nothing. */
const CUT_LABEL_MIN = 48;

export interface PeriodBand {
  readonly left: number;
  readonly right: number;
  readonly kind: Period['kind'];
  readonly label: string;
  readonly labelX: number;
}

interface BandSpace {
  readonly total: number;
  /** The shown moment. Later periods get no label, which would reveal what happens. */
  readonly position: number;
  /** Whether the bands end at the shown moment. */
  readonly isVeiled: boolean;
  readonly width: number;
  /** The font size. */
  readonly size: number;
}

export function placeBands(
  periods: readonly Period[],
  { total, position, isVeiled, width, size }: BandSpace,
): PeriodBand[] {
  const end = isVeiled ? position : total;
  const xOf = (seq: number): number => trackXOf(Math.min(seq, end), total, width);
  return periods.flatMap(({ seq, actEnd, kind, title }, i) => {
    const [left, right] = [xOf(seq + 1), xOf((periods[i + 1]?.seq ?? end) + 1)];
    if (kind === 'start' || right - left < 2) return [];
    const labelX = xOf(actEnd) + MARK_ROOM;
    const room = right - labelX - 2;
    const hasLabel = actEnd <= position && (room >= CUT_LABEL_MIN || textWidth(title, size) <= room);
    return { left, right, kind, label: hasLabel ? fitted(title, size, room) : '', labelX };
  });
}
