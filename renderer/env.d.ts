import type { SynodBridge } from '#contract/index.ts';

declare global {
  interface Window {
    readonly synod: SynodBridge;
  }
}
