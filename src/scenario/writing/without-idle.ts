/** A run can have commands and settings that did nothing, but a scenario refuses them. */
import type { Command } from '#cluster/commands/commands.ts';
import type { NetworkSettings } from '#cluster/network/settings.ts';
import type { IdleFault } from '../warnings/idle-commands.ts';
import { idleSettings } from '../warnings/idle-faults.ts';
import type { SetUp } from '../warnings/idle-fields.ts';

type Refused = NonNullable<IdleFault['refused']>;

/** Returns the entries without such commands and settings. A change to a client that never runs says that it is off. */
export function withoutIdle<Entry extends { readonly command: Command }>(
  start: SetUp,
  entries: readonly Entry[],
): Entry[] {
  const found = refusedIn(start, entries);
  return entries.flatMap((entry, index) => {
    const own = found.filter((one) => one.index === index);
    const { command } = entry;
    if (own.length === 0) return entry;
    if (command.type === 'client' && Object.keys(command.settings).length > 0)
      return { ...entry, command: { ...command, settings: { ...command.settings, enabled: start.client.enabled } } };
    if (command.type !== 'network' && command.type !== 'link') return [];
    const settings = withoutFields(command.settings as NetworkSettings, own);
    return Object.keys(settings).length === 0 ? [] : { ...entry, command: { ...command, settings } };
  });
}

/**
 * Returns the settings to write as the scenario's `network`. A fault with an idle field is written completely, which
 * keeps the header as it is.
 * @param changed the settings that differ from the defaults
 */
export function acceptedNetwork(start: SetUp, changed: NetworkSettings): NetworkSettings {
  const refusedOf = (settings: NetworkSettings) => refusedIn(start, [{ command: { type: 'network', settings } }]);
  const whole = refusedOf(changed).flatMap(({ fault }) => (fault ? [[fault, start.network[fault]!] as const] : []));
  const completed = { ...changed, ...Object.fromEntries(whole) };
  return withoutFields(completed, refusedOf(completed));
}

function refusedIn(start: SetUp, entries: readonly { readonly command: Command }[]): Refused[] {
  const placed = entries.map(({ command }, index) => ({ command, index, path: [index] }));
  return idleSettings(start, placed).flatMap(({ refused }) => refused ?? []);
}

function withoutFields(settings: NetworkSettings, refused: readonly Refused[]): NetworkSettings {
  const kept = Object.entries(settings).flatMap(([fault, own]) => {
    const idle = refused.flatMap((one) => (one.fault === fault ? one.fields! : []));
    const fields = Object.entries(own).filter(([field]) => !idle.includes(field));
    return fields.length === 0 ? [] : [[fault, Object.fromEntries(fields)] as const];
  });
  return Object.fromEntries(kept);
}
