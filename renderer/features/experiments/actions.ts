import { ChartLine, Columns3 } from '@lucide/vue';
import type { ActionContext } from '#renderer/actions/action.ts';
import type { FeatureAction } from '#renderer/lib/feature.ts';

export const experimentActions: readonly FeatureAction[] = [
  {
    id: 'compare-protocols',
    menu: 'run',
    after: 'run-again',
    group: 'Run',
    title: 'Compare protocols…',
    meaning: 'Runs up to four clusters side by side: what you do to one, you do to all.',
    icon: Columns3,
    perform: ({ ui }) => ui.open({ name: 'protocols' }),
  },
  {
    id: 'experiment',
    after: 'compare-protocols',
    group: 'Run',
    title: 'Experiment with this run',
    meaning: 'Opens a copy of this run in Compare, where you can repeat it with other seeds and sweep its settings.',
    icon: ChartLine,
    needs: 'compare',
    blocked: ({ run }) => run.locked,
    perform: experiment,
  },
];

/** Opens a copy of the run as a comparison of one cluster. */
async function experiment({ run, bridge }: ActionContext): Promise<void> {
  // A comparison shows only events before its time, so add 1 µs to include the current event.
  const shown = run.past === null ? null : Math.floor(run.past.at) + 1;
  await run.withErrorToast(
    'Experiment with this run',
    bridge.request('compare:from-run', { shown, speed: run.speed === 'max' ? 1 : run.speed }),
  );
}
