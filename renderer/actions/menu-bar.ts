/** Performs the actions of the desktop app's menu bar, and has it disable those that are ruled out. */
import { onUnmounted, watch } from 'vue';
import { mainMessages, menuActions } from '#entry/window/contract.ts';
import { stableList } from '../lib/stable.ts';
import { useByHand } from '../stores/by-hand/by-hand.ts';
import { useActions } from './actions.ts';

export function useMenuBar(): void {
  const actions = useActions();
  const byHand = useByHand();
  onUnmounted(
    window.synod.on('menu', (message) => {
      const id = mainMessages.menu.safeParse(message);
      if (id.success) actions.perform(id.data);
    }),
  );

  const disabled = stableList(() => {
    const ids = actions.ruledOut(menuActions);
    // By hand, Play is a second way to let the cluster run.
    return byHand.whyStay !== null && actions.bind('play-pause').blocked !== null ? [...ids, 'play-pause'] : ids;
  });
  const report = (): void => void window.synod.request('window:menu', { disabled: [...disabled.value] });
  watch(disabled, report, { immediate: disabled.value.length > 0 });
}
