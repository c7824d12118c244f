/**
 * Draws settings for the fuzzer. A seed of the released plans, `basic` and `deep`, must keep giving the same run, so
 * they draw a fixed list of settings. `sampleNewSettings` draws all the others.
 */
import { nextFloat, nextInteger, nextItem, type Random } from '#util/random.ts';
import type { NodeId } from '../actors.ts';
import type { DeclaredValues } from './declaration.ts';
import type { SettingTable } from './table.ts';
import { ENGINE_VERSION } from '../engine.ts';

/** Draws an integer from `min` to `max`, both included. */
export const between = (min: number, max: number) => (random: Random) => nextInteger(random, min, max);

/** Draws one of the values. Repeat a value to make it more likely. */
export const oneOf =
  <Value>(...values: readonly Value[]) =>
  (random: Random) =>
    nextItem(random, values);

export const chance = (probability: number) => (random: Random) => nextFloat(random) < probability;

/** Returns the `shape` and `config` functions with which the fuzz plans `basic` and `deep` draw settings. */
export function releasedSamplers(table: SettingTable) {
  const { first, rest } = releasedOrder(table);
  return {
    shape: (random: Random, nodes: readonly NodeId[]) => sampleNamed(table, first, random, {}, nodes),
    config: (random: Random, nodes: readonly NodeId[], shape: DeclaredValues) =>
      sampleNamed(table, rest, random, shape, nodes),
  };
}

/**
 * Returns `config` with a random value for every setting that has a draw and that the released plans do not draw.
 * @param random a generator that the released plans do not use
 * @param config a complete configuration, such as a drawn header's
 */
export function sampleNewSettings(
  table: SettingTable,
  random: Random,
  config: DeclaredValues,
  nodes: readonly NodeId[],
  engine = ENGINE_VERSION,
): DeclaredValues {
  const { first, rest } = releasedOrder(table);
  const names = table.names.filter(
    (name) => !first.includes(name) && !rest.includes(name) && (table.declarations[name]!.since ?? 0) <= engine,
  );
  const sampled = { ...sampleNamed(table, names, random, config, nodes) };
  for (const [name, declaration] of Object.entries(table.declarations)) {
    if (declaration.type === 'nested' && typeof declaration.sample === 'function')
      sampled[name] = sampleNewSettings(declaration.table, random, sampled[name] ?? {}, nodes, engine);
  }
  return sampled;
}

/** Returns the reason why the fuzzer never draws a setting, by the setting's path, such as `load.keys`. */
export function unsampledSettings({ declarations }: SettingTable): { readonly [path: string]: string } {
  return Object.fromEntries(
    Object.entries(declarations).flatMap(([name, declaration]) => {
      if (typeof declaration.sample !== 'function') return [[name, declaration.sample.never]];
      if (declaration.type !== 'nested') return [];
      return Object.entries(unsampledSettings(declaration.table)).map(([inner, why]) => [`${name}.${inner}`, why]);
    }),
  );
}

function releasedOrder({ declarations, names, released }: SettingTable) {
  const { first = [], rest } = released.sampled ?? {
    rest: names.filter((name) => declarations[name]!.since === undefined),
  };
  return { first, rest };
}

function sampleNamed(
  { declarations }: SettingTable,
  names: readonly string[],
  random: Random,
  earlier: DeclaredValues,
  nodes: readonly NodeId[],
): DeclaredValues {
  const sampled = { ...earlier };
  for (const name of names) {
    const { sample } = declarations[name]!;
    if (typeof sample === 'function') sampled[name] = sample(random, sampled, nodes);
  }
  return sampled;
}
