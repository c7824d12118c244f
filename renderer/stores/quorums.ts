import { defineStore } from 'pinia';
import { computed, shallowRef, watch } from 'vue';
import { hasQuorums, type Phase } from '#protocols/kit/votes/quorum.ts';
import { useRun } from './run.ts';
import { useSelection } from './selection.ts';
import { useUi } from './ui.ts';

export const useQuorums = defineStore('quorums', () => {
  const run = useRun();
  const selection = useSelection();
  const ui = useUi();
  /**
   * When the quorums are drawn on the stage. `selected` draws them while a slot is selected; the user's toggle sets
   * `always` or `never`.
   */
  const mode = shallowRef<'selected' | 'always' | 'never'>('selected');
  /** The index of the example quorum shown for each phase. */
  const steps = shallowRef<Readonly<Record<Phase, number>>>({ 1: 0, 2: 0 });

  /** Whether a slot is selected. A presentation ignores the selection, because no panel shows it. */
  const isSelected = computed(() => !ui.presenting && selection.slot !== null);
  const shown = computed(
    () => hasQuorums(run.world?.config) && (mode.value === 'always' || (mode.value === 'selected' && isSelected.value)),
  );

  function toggle(): void {
    mode.value = shown.value ? 'never' : 'always';
  }

  function step(phase: Phase, by: number): void {
    steps.value = { ...steps.value, [phase]: steps.value[phase] + by };
  }

  watch(
    () => [run.session?.run, selection.slot, selection.node],
    () => (steps.value = { 1: 0, 2: 0 }),
  );

  return { mode, steps, shown, toggle, step };
});
