/** The key `native`: settings in a real system's own names and units. */
import * as z from 'zod';
import { ProtocolError } from '#protocols/kit/protocol.ts';
import type { NativeSetting } from '#protocols/kit/system.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { systemNamed, type KnownSystem } from '#protocols/systems.ts';
import { matchName, parseSwitch } from '#util/spelling.ts';
import type { Plain } from './units.ts';
import { validNamesText } from '#util/listed.ts';

export const nativeSchema = z
  .union([z.record(z.string(), z.unknown()), z.string().max(2000)])
  .describe('settings by their names, or the text that the window copies');

interface WithNative {
  readonly like?: string | undefined;
  readonly native?: z.output<typeof nativeSchema> | undefined;
  readonly config?: Plain | undefined;
}

/** Returns `config` with the counterparts of `native`. @throws ProtocolError naming the field that is wrong */
export function configWithNative({ like, native, config = {} }: WithNative): Plain {
  const system = systemNamed(like);
  if (system !== undefined) refuseNativeNames(system, config);
  if (native === undefined) return config;
  if (system === undefined)
    throw new ProtocolError('native', 'needs "like", which names the system that has these settings');
  const settings = Object.entries(system.native);
  const values = Object.fromEntries(settings.map(([name, setting]) => [name, setting.default]));
  for (const [key, value] of typeof native === 'string' ? pairsIn(native) : Object.entries(native)) {
    const name = nativeName(system, key);
    if (name === undefined)
      throw new ProtocolError(
        `native.${key}`,
        `cannot be set here; there are ${validNamesText(Object.keys(values), key)}. Other settings go under "config", by Synod's names`,
      );
    values[name] = nativeValue(`native.${key}`, system.native[name]!, value);
  }
  for (const [name, { field }] of settings)
    if (field in config)
      throw new ProtocolError(`config.${field}`, `cannot be combined with "native": set ${name} there`);
  return { ...config, ...system.fromNative(values) };
}

/** @throws ProtocolError if the value does not suit the setting */
function nativeValue(field: string, { unit }: NativeSetting, given: unknown): number | boolean {
  const text = typeof given === 'object' ? '' : String(given);
  const isOn = parseSwitch(text);
  if (unit === undefined && isOn !== null) return isOn;
  if (unit !== undefined && /^[1-9]\d{0,8}$/.test(text)) return Number(text);
  const expected = unit === undefined ? 'true or false' : `a whole number of ${unit} above 0, without a unit`;
  throw new ProtocolError(field, { expected, found: given, shown: JSON.stringify(given) });
}

function nativeName({ native }: KnownSystem, key: string): string | undefined {
  return matchName(key.replace(/^--/, ''), Object.keys(native));
}

/** Reads `name=value`, `--name value` and `--flag`, separated by white space. */
function pairsIn(text: string): [string, string][] {
  const pairs = text.replace(/#.*/g, '').matchAll(/([^\s=]+)(?:\s*=\s*(\S*)|[ \t]+(\d\S*))?/g);
  return [...pairs].map(([, name, value, next]) => [name!, value ?? next ?? 'true']);
}

function refuseNativeNames(system: KnownSystem, config: Plain): void {
  const { names } = protocolNamed(system.protocol).settingTable;
  for (const key of Object.keys(config)) {
    const name = names.includes(key) ? undefined : nativeName(system, key);
    if (name !== undefined)
      throw new ProtocolError(
        `config.${key}`,
        `is ${system.title}'s own name: write "native: { ${name}: ${JSON.stringify(config[key])} }" beside "like"`,
      );
  }
}
