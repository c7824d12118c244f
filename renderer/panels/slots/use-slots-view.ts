/** Which part of the log a person looks at. */
import { computed, ref } from 'vue';
import { useStretch } from '../../chart/use-stretch.ts';
import { remembered } from '../../stores/remembered.ts';
import { boundsOf, ownScale, SCALE_MAX, scaleMin, slotsIn, type Extent, type Viewport } from './viewport.ts';

/** Nobody has zoomed yet. */
const OWN = -1;

/** @param extent called inside computeds and handlers */
export function useSlotsView(extent: () => Extent) {
  /** Pixels per slot that were asked for; 0: as many as it takes to see all. */
  const scale = remembered<number>(
    'slots-scale',
    OWN,
    (given) => typeof given === 'number' && given >= OWN && given <= SCALE_MAX,
  );
  const width = ref(0);
  const { stretch, following, go, pan, zoom, fit, follow } = useStretch({
    bounds: () => boundsOf(extent(), width.value),
    scale: () => (scale.value > 0 ? scale.value : (scale.value === OWN ? ownScale : scaleMin)(extent(), width.value)),
    setScale: (wanted) => (scale.value = wanted),
    slack: 8,
  });
  const view = computed<Viewport>(() => ({ ...stretch.value, width: width.value }));

  /** Moves no further than it takes to have the slot in sight; a little beyond it. */
  function reveal(slot: number): void {
    const { first, last } = slotsIn(view.value);
    if (slot > first && slot < last) return;
    const room = width.value / view.value.scale;
    go(slot <= first ? slot - Math.min(2, room / 4) : slot + 1 + Math.min(2, room / 4) - room);
  }

  /** The place in the middle is to be this one. */
  function centre(slot: number): void {
    go(slot + 0.5 - width.value / view.value.scale / 2);
  }

  return {
    view,
    width,
    following,
    pan,
    zoom: (factor: number, x = width.value / 2) => zoom(factor, x),
    fit,
    reveal,
    centre,
    follow,
  };
}
