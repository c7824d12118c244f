import { Telescope } from '@lucide/vue';
import { latestSlot, slotInFocus } from '#view/model/slots.ts';
import type { FeatureAction } from '#renderer/lib/feature.ts';

export const searchActions: readonly FeatureAction[] = [
  {
    id: 'future',
    after: 'why',
    group: 'Run',
    title: 'Can it still change?',
    meaning: 'Says whether the outcome is final, or finds futures in which it differs.',
    icon: Telescope,
    needs: 'futures',
    chords: ['Shift+Y'],
    blocked: ({ run, outlook }) =>
      run.world === null || latestSlot(run.world) === 0 ? 'Nothing has been requested yet.' : outlook.futureBlocked,
    perform: ({ run, selection, why, outlook }) =>
      outlook.searchOutcomes(
        slotInFocus(run.world!, selection.slot ?? (why.question?.type === 'slot' ? why.question.slot : null)) ||
          latestSlot(run.world!),
      ),
  },
];
