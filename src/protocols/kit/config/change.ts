/** Applies a partial change, such as that of a `configure` command, to a configuration. */
import { ENGINE_NESTED_CONFIGURE, ENGINE_VERSION } from '../engine.ts';
import type { DeclaredValues, SettingTable } from './declaration.ts';
import { effectiveConfig } from './engines.ts';

/**
 * Returns `config` with the settings that `change` names replaced, also within nested groups such as `load`. Any other
 * setting, such as a quorum system, is one value and is replaced whole. The result is not validated.
 */
export function changedConfig(
  { declarations }: SettingTable,
  config: unknown,
  change: DeclaredValues,
  engine = ENGINE_VERSION,
): DeclaredValues {
  const before = { ...(config as DeclaredValues) };
  const after = { ...before, ...change };
  if (engine < ENGINE_NESTED_CONFIGURE) return after;
  for (const [name, declaration] of Object.entries(declarations)) {
    if (declaration.type === 'nested' && isGroup(change[name]))
      after[name] = changedConfig(declaration.table, before[name], change[name], engine);
  }
  return after;
}

/** Returns the path of each setting that `change` sets, such as `['load', 'keys']`. */
export function changedPaths({ declarations }: SettingTable, change: DeclaredValues): string[][] {
  return Object.entries(change).flatMap(([name, value]) => {
    const declaration = declarations[name];
    if (declaration?.type !== 'nested' || !isGroup(value)) return [[name]];
    return changedPaths(declaration.table, value).map((path) => [name, ...path]);
  });
}

/** Spells out the defaults to which an older engine reset the rest of each nested group in `change`. */
export function changeForCurrentEngine(
  { declarations }: SettingTable,
  change: DeclaredValues,
  engine: number,
): DeclaredValues {
  if (engine >= ENGINE_NESTED_CONFIGURE) return change;
  const whole = { ...change };
  for (const [name, declaration] of Object.entries(declarations)) {
    if (declaration.type !== 'nested' || !isGroup(change[name])) continue;
    const { table, defaults } = declaration;
    whole[name] = effectiveConfig(table, table.check({ ...defaults, ...change[name] }));
  }
  return whole;
}

function isGroup(value: unknown): value is DeclaredValues {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
