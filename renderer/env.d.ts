import type { SynodBridge } from '#entry/window/contract.ts';

declare global {
  interface Window {
    readonly synod: SynodBridge;
  }
}
