import { computed, ref, shallowRef, watch } from 'vue';
import type { Bar, HistoryPicture } from '#view/history/layout.ts';
import * as pictureView from '#view/history/view.ts';
import { clampScale } from '../../chart/chart-viewport.ts';
import { useChartViewport } from '../../chart/use-chart-viewport.ts';
import { boundsOf, laneHeightIn, initialScale } from './viewport.ts';

export function useHistoryView(picture: () => HistoryPicture | null) {
  const width = ref(0);
  const height = ref(0);
  /** Pixels per unit of position; `null` until the initial scale is fixed. */
  const scale = shallowRef<number | null>(null);
  const scrolled = shallowRef(0);
  const bounds = computed(() => {
    const shown = picture();
    return shown === null || width.value === 0 ? null : boundsOf(shown, width.value);
  });
  const { stretch, following, go, ...through } = useChartViewport({
    bounds: () => bounds.value,
    scale: () => scale.value ?? initialScale(picture()!, width.value),
    setScale: (wanted) => (scale.value = wanted),
    slack: 1,
  });

  const laneHeight = computed(() =>
    laneHeightIn(picture() ?? { axis: 'time', from: 0, to: 1, lanes: [], bars: [], faults: [] }, height.value),
  );
  const scrollMax = computed(() => {
    const shown = picture();
    return shown === null ? 0 : Math.max(0, pictureView.fullHeight(shown, laneHeight.value) - height.value);
  });
  const view = computed<pictureView.PictureView>(() => ({
    ...stretch.value,
    width: width.value,
    height: height.value,
    scroll: Math.min(scrolled.value, scrollMax.value),
    laneHeight: laneHeight.value,
  }));

  // Fix the scale after the first reply, so that it does not change while the user watches.
  watch([picture, width], ([shown, wide]) => {
    if (scale.value === null && wide > 0 && shown !== null && shown.bars.some(({ open }) => !open))
      scale.value = initialScale(shown, wide);
  });

  /** Scrolls by pixels: `by` forward in time, `down` through the lanes. */
  function pan(by: number, down = 0): void {
    if (by !== 0) through.pan(by);
    scrolled.value = Math.max(0, Math.min(view.value.scroll + down, scrollMax.value));
  }

  function zoom(factor: number, x = width.value / 2): void {
    through.zoom(factor, Math.max(0, x - pictureView.NAMES));
  }

  function reveal(bar: Bar): void {
    const shown = picture();
    if (shown === null || bounds.value === null) return;
    const { from, scale: now } = stretch.value;
    const room = bounds.value.room / now;
    if (bar.from < from || Math.min(bar.to, bar.from + room / 2) > from + room) go(bar.from - room / 3);
    const top = bar.lane * laneHeight.value;
    const high = height.value - pictureView.headHeight(shown) - laneHeight.value;
    if (top < view.value.scroll) scrolled.value = top;
    else if (top > view.value.scroll + high) scrolled.value = top - high;
  }

  function centre(bar: Bar, earliest: number): void {
    if (bounds.value === null) return;
    const { room } = bounds.value;
    const span = Math.max(1, bar.to - earliest);
    const wanted = clampScale(bounds.value, Math.min(scale.value ?? Infinity, (0.8 * room) / span));
    scale.value = wanted;
    go(bar.to - (0.9 * room) / wanted);
    reveal(bar);
  }

  return { view, width, height, following, pan, zoom, fit: through.fit, follow: through.follow, reveal, centre };
}
