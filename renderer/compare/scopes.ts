/**
 * Stores are scoped to a run: each cluster of a comparison is an app of its own with stores of its own, which speak to
 * that cluster. What is done outside of a component (a menu's entry, the end of a drag) asks for *the* run: that of the
 * cluster in which the person did something last.
 */
import { createPinia, getActivePinia, setActivePinia, type Pinia } from 'pinia';
import { createApp, onMounted, onUnmounted, reactive, type App } from 'vue';
import type { SynodBridge } from '../../src/contract/index.ts';
import { bridgeKey } from '../bridge.ts';
import { useRun } from '../stores/run.ts';
import { useUi } from '../stores/ui.ts';
import ClusterApp from './ClusterApp.vue';

/** A pointer that only passes over a stage does not touch it. */
const EVENTS = ['pointerdown', 'pointerup', 'click', 'contextmenu', 'keydown', 'focusin'] as const;

/** The element in which each cluster is shown, and its stores. */
const scopes = new Map<Element, { readonly pinia: Pinia; readonly ui: ReturnType<typeof useUi> }>();

/** A cluster's stage with its stores. */
export interface Scope {
  /** Its settings, over the stage. */
  readonly panel: { open: boolean };
  readonly run: ReturnType<typeof useRun>;
  readonly ui: ReturnType<typeof useUi>;
  /** Puts the stage on the page. */
  mount(element: Element): void;
  close(): void;
}

export function createScope(bridge: SynodBridge): Scope {
  const before = getActivePinia();
  const pinia = createPinia();
  const panel = reactive({ open: false });
  const app: App = createApp(ClusterApp, { panel }).use(pinia).provide(bridgeKey, bridge);
  const [run, ui] = app.runWithContext(() => [useRun(pinia), useUi(pinia)] as const);
  setActivePinia(before);
  // Keys belong to the stage that was touched last.
  ui.covered = true;
  let element: Element | null = null;
  return {
    panel,
    run,
    ui,
    mount(where) {
      scopes.set((element = where), { pinia, ui });
      app.mount(where);
      setActivePinia(before);
    },
    close() {
      run.detach();
      if (element === null) return;
      scopes.delete(element);
      app.unmount();
    },
  };
}

/**
 * While the component that calls this is mounted, code outside of components gets the run of the cluster that was
 * touched last.
 */
export function useScopes(): void {
  const main = getActivePinia();
  let last = main;

  function aim({ target }: Event): void {
    if (target instanceof Element) {
      const own = [...scopes].find(([element]) => element.contains(target))?.[1];
      // Menus stand beside the app, and belong to where they were opened.
      if (own !== undefined) last = own.pinia;
      else if (target !== document.body && document.getElementById('app')?.contains(target) !== false) last = main;
      for (const { pinia, ui } of scopes.values()) ui.covered = pinia !== last;
    }
    setActivePinia(last);
  }

  onMounted(() => EVENTS.forEach((type) => window.addEventListener(type, aim, true)));
  onUnmounted(() => {
    EVENTS.forEach((type) => window.removeEventListener(type, aim, true));
    setActivePinia(main);
  });
}
