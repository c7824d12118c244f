import type { AnyProtocol } from '#protocols/kit/protocol.ts';
import type { Setting } from '#protocols/kit/settings.ts';
import { systemNamed } from '#protocols/systems.ts';

type ConfigValues = { readonly [field: string]: unknown };

export interface ClusterChoice {
  readonly protocol: string;
  /** The real system to imitate. */
  readonly like?: string;
  /** The mutant's name; empty for the standard protocol. */
  readonly mutant: string;
  /** The settings that differ from the protocol's defaults. */
  readonly config: ConfigValues;
}

/** @param name of a protocol or a real system */
export function defaultClusterChoice(name: string): ClusterChoice {
  const system = systemNamed(name);
  return { protocol: system?.protocol ?? name, ...(system && { like: name }), mutant: '', config: {} };
}

export function settingsOf({ settings = [] }: AnyProtocol): readonly (readonly [string, Setting])[] {
  return settings.flatMap(({ fields }) => Object.entries(fields));
}

/** Returns `config` with `patch` applied, omitting settings that equal their default. */
export function patchedConfig(config: ConfigValues, patch: ConfigValues, defaults: ConfigValues): ConfigValues {
  return Object.fromEntries(
    Object.entries({ ...config, ...patch }).filter(([name, value]) => value !== defaults[name]),
  );
}
