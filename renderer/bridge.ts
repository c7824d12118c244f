/**
 * Main, as a part of the window sees it. Most of it is about the run of the window; a part that shows another run has a
 * bridge of its own, which is given to it with its stores.
 */
import { hasInjectionContext, inject, type InjectionKey } from 'vue';
import type { SynodBridge } from '../src/contract/index.ts';

export const bridgeKey: InjectionKey<SynodBridge> = Symbol('bridge');

/** To be called where a store or a component is set up. */
export function useBridge(): SynodBridge {
  return hasInjectionContext() ? inject(bridgeKey, () => window.synod, true) : window.synod;
}
