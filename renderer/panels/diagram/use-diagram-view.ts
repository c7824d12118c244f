import { computed, ref, shallowRef } from 'vue';
import type { NodeId } from '#protocols/kit/protocol.ts';
import type { DiagramLog } from '#view/picture/diagram/trace.ts';
import * as diagramView from '#view/picture/diagram/view.ts';
import type { ChartBounds } from '../../chart/chart-viewport.ts';
import { useChartViewport } from '../../chart/use-chart-viewport.ts';

/** Limits of the lane height, px. */
const LANE = { min: 14, max: 130 } as const;
/** The initial width of the median packet's arrow, px. */
const INITIAL_PACKET_WIDTH_PX = 110;
/** The initial distance between simultaneous events that are drawn in their order, px. */
const INITIAL_GAP_PX = 38;
/** The visible time span until a packet has arrived, µs. */
const INITIAL_SPAN_US = 6_000_000;
/** The minimum initial time span if packets are sparse, µs. */
const SPARSE_SPAN_US = 400_000;
const SCALE_MAX = 2;
/** The fraction of the width left empty after the latest event. */
const END_MARGIN = 0.04;
const SAMPLE_PACKETS = 60;

interface DiagramViewOptions {
  readonly trace: () => DiagramLog | null;
  readonly lanes: () => readonly NodeId[];
  /** Virtual time, µs. */
  readonly now: () => number;
  /**
   * Whether packet latencies are far shorter than the gaps between packets, so that a view scaled to the latency would
   * be mostly empty.
   */
  readonly isSparse: () => boolean;
}

export function useDiagramView({ trace, lanes, now, isSparse }: DiagramViewOptions) {
  const width = ref(0);
  const height = ref(0);
  const scale = shallowRef<number | null>(null);
  const scrolled = shallowRef(0);
  const room = computed(() => Math.max(1, width.value - diagramView.namesWidth()));

  const bounds = computed<ChartBounds | null>(() => {
    const from = trace()?.from ?? null;
    if (from === null || width.value === 0) return null;
    const last = trace()!.axis.placeOf(now(), Infinity);
    const span = Math.max(1, last);
    const whole = (room.value * (1 - END_MARGIN)) / span;
    // A few steps by hand would otherwise be stretched over the whole width, and shrink with every step.
    const scaleMin = Math.min(SCALE_MAX, whole, trace()!.axis.gaps.length > 0 ? gapScale() : Infinity);
    return {
      first: Math.min(from, 0),
      end: (one) => last + (END_MARGIN * room.value) / one,
      scaleMin,
      scaleMax: SCALE_MAX,
      room: room.value,
    };
  });

  function gapScale(): number {
    return INITIAL_GAP_PX / trace()!.axis.gapUs;
  }

  function initialScale(): number {
    const known = trace();
    if (known?.axis.gaps.length) return gapScale();
    const lengths = (known?.flights ?? [])
      .slice(0, 4 * SAMPLE_PACKETS)
      .filter(({ fate, from, to }) => fate === 'arrived' && from !== to)
      .slice(0, SAMPLE_PACKETS)
      .map(({ sentAt, until }) => until - sentAt);
    const median = lengths.sort((a, b) => a - b)[Math.floor(lengths.length / 2)] ?? 0;
    if (median <= 0) return room.value / INITIAL_SPAN_US;
    const first = Math.min(INITIAL_PACKET_WIDTH_PX / median, isSparse() ? room.value / SPARSE_SPAN_US : Infinity);
    // Fix the scale once there are enough samples, so that it does not change while the user watches.
    if (lengths.length >= SAMPLE_PACKETS / 6 && width.value > 0) scale.value = first;
    return first;
  }

  const {
    stretch,
    following,
    go,
    pan: panTime,
    zoom: zoomTime,
    fit,
    follow,
  } = useChartViewport({
    bounds: () => bounds.value,
    scale: () => scale.value ?? initialScale(),
    setScale: (wanted) => (scale.value = wanted),
    slack: 2,
  });

  const laneHeight = computed(() =>
    Math.max(LANE.min, Math.min(LANE.max, (height.value - diagramView.AXIS - 6) / Math.max(1, lanes().length))),
  );
  const scrollMax = computed(() =>
    Math.max(0, diagramView.AXIS + lanes().length * laneHeight.value + 6 - height.value),
  );
  const view = computed<diagramView.DiagramView>(() => ({
    ...stretch.value,
    axis: trace()?.axis,
    width: width.value,
    height: height.value,
    scroll: Math.min(scrolled.value, scrollMax.value),
    laneHeight: laneHeight.value,
    lanes: lanes(),
  }));

  const unseen = computed(() => (height.value === 0 ? 0 : Math.floor(scrollMax.value / laneHeight.value)));

  /** Scrolls by pixels: `by` forward in time, `down` through the lanes. */
  function pan(by: number, down = 0): void {
    if (by !== 0) panTime(by);
    scrolled.value = Math.max(0, Math.min(view.value.scroll + down, scrollMax.value));
  }

  function zoom(factor: number, x = width.value / 2): void {
    zoomTime(factor, Math.max(0, x - diagramView.namesWidth()));
  }

  function reveal(time: number, seq?: number): void {
    const at = trace()?.axis.placeOf(time, seq) ?? time;
    const { from, scale: now } = stretch.value;
    const span = room.value / now;
    if (at < from || at > from + span) go(at - span / 2);
  }

  function reset(): void {
    scale.value = null;
    scrolled.value = 0;
    follow();
  }

  return { view, width, height, unseen, following, pan, zoom, fit, follow, reveal, reset };
}
