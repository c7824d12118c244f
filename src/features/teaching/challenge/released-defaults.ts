/**
 * The scenario defaults of each released engine that has challenges. Never change them: saved solutions are graded
 * against them. Add each engine when it is released.
 */
import type { ClientSettings } from '#cluster/client/client-settings.ts';
import type { NetworkSettings } from '#cluster/network/settings.ts';
import { ENGINE_5_DEFAULTS, ENGINE_12_DEFAULTS, type ProtocolDefaults } from '#protocols/released-defaults.ts';

export interface ReleasedDefaults {
  readonly protocols: { readonly [name: string]: ProtocolDefaults };
  readonly network: NetworkSettings;
  readonly client: Partial<ClientSettings>;
}

const SINCE_5: ReleasedDefaults = {
  protocols: ENGINE_5_DEFAULTS,
  network: {
    loss: { probability: 0 },
    latency: {
      distribution: 'uniform',
      min: 400_000,
      max: 700_000,
      mean: 150_000,
      median: 150_000,
      sigma: 0.5,
      trace: [400_000, 700_000],
    },
    jitter: { max: 0 },
    duplication: { probability: 0 },
    bandwidth: { rate: 0, queue: 100 },
    order: { ordering: 'free' },
    corruption: { share: 0 },
    flapping: { down: 0, period: 4_000_000, phase: 0 },
  },
  client: { interval: 5_000_000, proposers: [] },
};

export const releasedDefaults: { readonly [engine: number]: ReleasedDefaults } = {
  5: SINCE_5,
  6: SINCE_5,
  7: SINCE_5,
  8: SINCE_5,
  9: SINCE_5,
  10: SINCE_5,
  11: SINCE_5,
  12: { ...SINCE_5, protocols: ENGINE_12_DEFAULTS },
};
