import { defineAsyncComponent, defineComponent, h, onMounted, type Component } from 'vue';
import { useUi } from '../stores/ui.ts';

/** Loading is brief, so the placeholder is for screen readers only. */
const Loading = defineComponent(() => () => h('span', { class: 'sr-only', 'aria-busy': 'true' }, 'Loading'), {
  inheritAttrs: false,
});

export function onDemand<T extends Component>(load: () => Promise<{ default: T }>): T {
  return defineAsyncComponent({
    loader: () => load().then((part) => part.default, loadFailureComponent) as Promise<T>,
    loadingComponent: Loading,
    delay: 0,
  });
}

function loadFailureComponent(error: Error): Component {
  return defineComponent(() => {
    const ui = useUi();
    onMounted(() => {
      // A dialog that failed to load would otherwise leave the window blocked.
      ui.closeDialog();
      ui.problem({
        title: 'Part of the window could not be loaded',
        detail: `Synod’s files may have changed while it was open, or the disk or memory may be full. Save the run and restart Synod. ${error.message}`,
      });
    });
    return () => null;
  });
}
