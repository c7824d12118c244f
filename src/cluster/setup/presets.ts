/** Turns `like`, `timers` and `transport` into a protocol's settings, and back. */
import { hasSettingsAfter } from '#protocols/kit/config/engines.ts';
import type { TimerName, Timing } from '#protocols/kit/timing.ts';
import { kitNamed } from '#protocols/kits.ts';
import { systemNamed } from '#protocols/systems.ts';
import type { Deployment, Presets, Transport } from './deployment.ts';
import type { RunHeader } from './run.ts';
import { longestRoundTrip, timingOf } from './timer-presets.ts';

type ConfigFields = { readonly [field: string]: unknown };

export interface PresetChoice {
  readonly protocol: string;
  readonly like?: string | undefined;
  readonly timers?: TimerName | undefined;
  readonly transport?: Transport | undefined;
  /** The user's own settings, which take precedence. */
  readonly config?: ConfigFields | undefined;
}

interface AppliedPresets extends Pick<Deployment, 'transport' | 'presets'> {
  readonly config: ConfigFields;
}

const PAUSE = 'load.pause';

const transportOf = ({ transport, like }: PresetChoice): Transport =>
  transport ?? (like === undefined ? 'packets' : 'tcp');

/** Returns `null` for the protocol's default timers. @param roundTrip the longest one, µs */
export function timingFor(choice: PresetChoice, roundTrip: number): Timing | null {
  return timingOf(choice.timers ?? systemNamed(choice.like)?.timers ?? 'classroom', roundTrip, transportOf(choice));
}

/** Returns the fields of a header that follow from the choice. @param roundTrip the longest one, µs */
export function applyPresets(choice: PresetChoice, roundTrip: number): AppliedPresets {
  const { like, timers, transport, config = {} } = choice;
  const supplied = suppliedSettings(choice, roundTrip);
  const overridden = supplied.map(([path]) => path).filter((path) => settingAt(config, path) !== undefined);
  const presets: Presets = {
    ...(like !== undefined && { like }),
    ...(timers !== undefined && { timers }),
    ...(transport === 'packets' && { transport }),
    ...(overridden.length > 0 && { overridden }),
  };
  return {
    config: supplied.filter(([path]) => !overridden.includes(path)).reduce(withSetting, config),
    ...(transportOf(choice) === 'tcp' && { transport: 'tcp' }),
    ...(Object.keys(presets).length > 0 && { presets }),
  };
}

/** Returns the choice that a header was made from, with only the settings that override its presets. */
export function presetChoiceOf({ protocol, transport, config, presets = {} }: RunHeader): PresetChoice {
  const { like, timers, overridden = [] } = presets;
  const own = overridden.map((path): SettingEntry => [path, settingAt(config as ConfigFields, path)]);
  return { protocol, like, timers, transport: transport ?? presets.transport, config: own.reduce(withSetting, {}) };
}

/**
 * Fits the presets of `base` to the network and transport of `header`. The user's own values stay. So do the fixed timer
 * presets over packets, whose sweeps must keep their released results.
 */
export function refitted(base: RunHeader, header: RunHeader): RunHeader {
  const { like, timers, overridden = [] } = base.presets ?? {};
  if (timers !== 'auto' && like === undefined && (base.transport ?? header.transport) !== 'tcp') return header;
  const [choice, config] = [presetChoiceOf(base), header.config as ConfigFields];
  const before = new Map(suppliedSettings(choice, longestRoundTrip(base.network, base.regions)));
  // A system derives settings from the changed ones, as it does from those in a file.
  const changed = Object.entries(config).filter(([field, value]) => value !== before.get(field));
  const stated = { ...choice.config, ...Object.fromEntries(changed) };
  const after = suppliedSettings(
    { ...presetChoiceOf(header), config: stated },
    longestRoundTrip(header.network, header.regions),
  );
  const fitted = after.filter(([path]) => !overridden.includes(path) && settingAt(config, path) === before.get(path));
  return { ...header, config: fitted.reduce(withSetting, config) };
}

/** Leaves out the settings that `like` supplies today, but that `engine` lacks. The user's own values stay. */
export function withoutNewerPresets(header: RunHeader, engine: number): RunHeader {
  const { like, overridden = [] } = header.presets ?? {};
  const { settingTable } = kitNamed(header.protocol).machine;
  const config = { ...(header.config as ConfigFields) };
  for (const [name, value] of Object.entries(systemNamed(like)?.settings(config) ?? {})) {
    const isSupplied = config[name] === value && !overridden.includes(name);
    if (isSupplied && hasSettingsAfter(settingTable, { [name]: value }, engine)) delete config[name];
  }
  return { ...header, config };
}

type SettingEntry = readonly [path: string, value: unknown];

function suppliedSettings(choice: PresetChoice, roundTrip: number): SettingEntry[] {
  const { machine, timers } = kitNamed(choice.protocol);
  const timing = timingFor(choice, roundTrip);
  return Object.entries({
    ...(timing && timers?.(timing)),
    ...(timing && machine.clients > 0 && { clientTimeout: timing.clientTimeout, [PAUSE]: timing.pause }),
    ...systemNamed(choice.like)?.settings(choice.config ?? {}),
  });
}

function settingAt(config: ConfigFields, path: string): unknown {
  return path === PAUSE ? (config.load as ConfigFields | undefined)?.pause : config[path];
}

function withSetting(config: ConfigFields, [path, value]: SettingEntry): ConfigFields {
  if (path !== PAUSE) return { ...config, [path]: value };
  const { load = {} } = config;
  // Leave an invalid `load` unchanged, so that the protocol reports it.
  return typeof load !== 'object' || Array.isArray(load) ? config : { ...config, load: { ...load, pause: value } };
}
