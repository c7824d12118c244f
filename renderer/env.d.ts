import type { SynodBridge } from '#session/contract/contract.ts';

declare global {
  interface Window {
    readonly synod: SynodBridge;
  }
}
