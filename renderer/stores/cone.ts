/** The step selected in the diagram, and its causal cone: the packets that led to it or followed from it. */
import { defineStore } from 'pinia';
import { computed, ref, shallowRef, watch } from 'vue';
import { coneOf, type ConeDirection } from '#view/picture/diagram/causes.ts';
import type { NumberMarker } from '#view/picture/diagram/drawn.ts';
import type { Flight, DiagramStep } from '#view/picture/diagram/trace.ts';
import { useRun } from './run.ts';

const DEPTH_MAX = 40;

/** The elements that an explanation highlights when no step is selected. */
interface Highlight {
  readonly flights: ReadonlySet<Flight>;
  readonly steps: ReadonlySet<DiagramStep>;
  readonly numbers: readonly NumberMarker[];
}

export const useCone = defineStore('cone', () => {
  const run = useRun();
  const step = shallowRef<DiagramStep | null>(null);
  /** The event that was clicked. */
  const seq = shallowRef<number | null>(null);
  const direction = ref<ConeDirection>('causes');
  const depth = ref(1);
  const explained = shallowRef<Highlight | null>(null);

  const levels = computed(() => (step.value === null ? [] : coneOf(step.value, direction.value, depth.value)));
  const canGrow = computed(
    () =>
      step.value !== null &&
      depth.value < DEPTH_MAX &&
      coneOf(step.value, direction.value, depth.value + 1).length > levels.value.length,
  );
  const count = computed(() => levels.value.reduce((sum, level) => sum + level.length, 0));
  const highlighted = computed(() => {
    if (step.value === null) return explained.value;
    const flights = new Set(levels.value.flat());
    const ends = [...flights].flatMap(({ sentBy, takenBy }) => [sentBy, takenBy].filter((one) => one !== null));
    return { flights, steps: new Set([step.value, ...ends]) };
  });

  function select(next: DiagramStep | null, at: number | null): void {
    if (next !== step.value) depth.value = 1;
    step.value = next;
    seq.value = next === null ? null : at;
  }

  function grow(by: 1 | -1): void {
    depth.value = Math.max(1, Math.min(DEPTH_MAX, depth.value + by));
  }

  watch(
    () => run.session?.run,
    () => {
      select(null, null);
      explained.value = null;
    },
  );

  return { step, seq, direction, depth, explained, levels, canGrow, count, highlighted, select, grow };
});
