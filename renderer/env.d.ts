import type { SynodBridge } from '#session/contract/index.ts';

declare global {
  interface Window {
    readonly synod: SynodBridge;
  }
}
