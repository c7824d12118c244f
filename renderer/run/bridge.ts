/** Injects the IPC bridge. It defaults to the window's run; a compared cluster provides its own bridge. */
import { hasInjectionContext, inject, type InjectionKey } from 'vue';
import type { SynodBridge } from '#entry/window/contract.ts';

export const bridgeKey: InjectionKey<SynodBridge> = Symbol('bridge');

/** Call during the setup of a store or component. */
export function useBridge(): SynodBridge {
  return hasInjectionContext() ? inject(bridgeKey, () => window.synod, true) : window.synod;
}
