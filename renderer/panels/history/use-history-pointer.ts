import { computed, shallowRef, type Ref } from 'vue';
import { barAt, type Bar, type HistoryPicture } from '#view/history/layout.ts';
import * as pictureView from '#view/history/view.ts';
import { useChartPointer } from '../../chart/use-chart-pointer.ts';
import { isTouch } from '../../lib/pointer.ts';
import type { useHistoryView } from './use-history-view.ts';

/** The hit tolerance, px. */
const HIT_TOLERANCE_PX = { mouse: 3, finger: 12 };
/** In a bar at least this wide (px), clicking the right half selects the response. */
const SPLIT_WIDTH_MIN_PX = 24;

interface HistoryPointerOptions {
  readonly field: Readonly<Ref<HTMLElement | null>>;
  readonly history: ReturnType<typeof useHistoryView>;
  readonly picture: () => HistoryPicture | null;
  readonly jump: (bar: Bar, to: 'invoked' | 'returned') => void;
}

export function useHistoryPointer({ field, history, picture, jump }: HistoryPointerOptions) {
  const cursor = shallowRef<number | null>(null);
  const { pointer, focused, ...handlers } = useChartPointer({
    field,
    pan: history.pan,
    zoom: history.zoom,
    lanes: true,
    pick({ x }) {
      const bar = pointed.value;
      if (bar === null) return;
      cursor.value = bar.index;
      const [left, right] = [bar.from, bar.to].map((place) => pictureView.xOf(history.view.value, place)) as [
        number,
        number,
      ];
      const second = !bar.open && right - left >= SPLIT_WIDTH_MIN_PX && x > (left + right) / 2;
      jump(bar, second ? 'returned' : 'invoked');
    },
    act(key, shift) {
      const shown = picture();
      const bar = cursor.value === null ? undefined : shown?.bars[cursor.value];
      return shown !== null && bar !== undefined && act(key, shift, shown, bar);
    },
  });

  const pointed = computed<Bar | null>(() => {
    const shown = picture();
    const at = pointer.value;
    if (shown === null) return null;
    if (at === null) return focused.value && cursor.value !== null ? (shown.bars[cursor.value] ?? null) : null;
    const lane = shown.lanes[pictureView.laneAt(shown, history.view.value, at.y)];
    if (lane === undefined || at.x < pictureView.NAMES) return null;
    const tolerance = HIT_TOLERANCE_PX[isTouch.value ? 'finger' : 'mouse'];
    return barAt(lane, pictureView.placeAt(history.view.value, at.x), tolerance / history.view.value.scale);
  });

  function focus(): void {
    focused.value = true;
    const shown = picture();
    if (shown !== null && (cursor.value === null || cursor.value >= shown.bars.length))
      cursor.value = shown.bars.length === 0 ? null : shown.bars.length - 1;
  }

  function act(name: string, shift: boolean, shown: HistoryPicture, bar: Bar): boolean {
    const { bars } = shown.lanes[bar.lane]!;
    const at = bars.indexOf(bar);
    if (name === 'ArrowLeft') return to(bars[Math.max(0, at - 1)]);
    if (name === 'ArrowRight') return to(bars[Math.min(bars.length - 1, at + 1)]);
    if (name === 'Home') return to(bars[0]);
    if (name === 'End') return to(bars.at(-1));
    if (name === 'ArrowUp' || name === 'ArrowDown') return to(nearest(shown, bar, name === 'ArrowUp' ? -1 : 1));
    if (name !== 'Enter' && name !== ' ') return false;
    jump(bar, shift && !bar.open ? 'returned' : 'invoked');
    return true;
  }

  function nearest({ lanes }: HistoryPicture, bar: Bar, by: number): Bar | undefined {
    const lane = lanes[Math.max(0, Math.min(lanes.length - 1, bar.lane + by))]!;
    return lane.bars.reduce((best, one) =>
      Math.abs(one.from - bar.from) < Math.abs(best.from - bar.from) ? one : best,
    );
  }

  function to(bar: Bar | undefined): boolean {
    if (bar === undefined) return true;
    pointer.value = null;
    cursor.value = bar.index;
    history.reveal(bar);
    return true;
  }

  function point(bar: Bar): void {
    cursor.value = bar.index;
  }

  return { pointer, pointed, focused, point, ...handlers, focus };
}
