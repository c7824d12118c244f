/** What the rest of the window knows of the open lesson. */
import { defineStore } from 'pinia';
import { computed, shallowRef } from 'vue';

interface LessonFacts {
  /** The step, from 0. */
  readonly index: number;
  readonly kind: 'read' | 'watch' | 'predict' | 'action' | 'goal';
  /** `away`: the learner is playing freely, or has opened another run. */
  readonly phase: 'task' | 'running' | 'done' | 'away';
  /** The parts of the window that the step points at. */
  readonly point: readonly string[];
  /** The slot that the stage is to show; `null` leaves that to the stage. */
  readonly slot: number | null;
  readonly changesMembers: boolean;
  /** Set if the lesson is a practice set. */
  readonly practice: object | null;
}

export const useShownLesson = defineStore('shown-lesson', () => {
  const source = shallowRef<() => LessonFacts | null>(() => null);
  const view = computed(() => source.value());
  return {
    view,
    shown: computed(() => view.value !== null && view.value.phase !== 'away'),
    /** Takes the facts from a reactive source. Call it once, from a store. */
    follow: (facts: () => LessonFacts | null): void => void (source.value = facts),
  };
});
