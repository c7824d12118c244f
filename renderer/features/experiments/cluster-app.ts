/** Each cluster of a comparison is a Vue app with stores of its own, which reach that cluster through its bridge. */
import { createPinia, disposePinia } from 'pinia';
import { createApp, shallowReactive } from 'vue';
import type { SynodBridge } from '#entry/window/contract.ts';
import { bridgeKey } from '#renderer/run/bridge.ts';
import { comparisonHostKey, type ComparisonHost } from '#renderer/run/comparison-host.ts';
import { useFuture } from '#renderer/stores/time/future.ts';
import { useRun } from '#renderer/stores/run.ts';
import { useUi } from '#renderer/stores/ui.ts';
import { useWhy } from '#renderer/stores/why.ts';
import ClusterApp from './ClusterApp.vue';
import type { ClusterPanel } from './cluster-panel.ts';

export function createClusterApp(bridge: SynodBridge, host: ComparisonHost) {
  const pinia = createPinia();
  const panel = shallowReactive<ClusterPanel>({ side: null, showsSettings: false, hasSliders: false });
  const app = createApp(ClusterApp, { panel }).use(pinia).provide(bridgeKey, bridge).provide(comparisonHostKey, host);
  const run = useRun(pinia);
  return {
    panel,
    run,
    future: useFuture(pinia),
    ui: useUi(pinia),
    why: useWhy(pinia),
    mount: (element: Element): void => void app.mount(element),
    close(): void {
      run.detach();
      app.unmount();
      disposePinia(pinia);
    },
  };
}
