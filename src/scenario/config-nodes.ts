/** The places in a protocol's settings that hold a node, which a protocol knows only by its number. */
import { protocols } from '#protocols/kits.ts';
import { VOTERS_FIELD } from '#protocols/roles.ts';
import { isPlain, type Plain } from './units.ts';

type Path = readonly PropertyKey[];

export function isNodeSetting(name: string): boolean {
  return protocols.some(({ settingTable }) => 'role' in (settingTable.declarations[name] ?? {}));
}

/** Replaces each node of a `config` that has not been validated yet. */
export function mapConfigNodes(config: Plain, replace: (node: unknown, path: Path) => unknown): Plain {
  const inLists = (value: unknown, path: Path): unknown =>
    Array.isArray(value) ? value.map((one, at) => inLists(one, [...path, at])) : replace(value, path);
  const inQuorum = (value: unknown, path: Path): unknown => {
    if (Array.isArray(value)) return inLists(value, path);
    if (!isPlain(value)) return value;
    const weights = Object.entries(value).map(([node, weight]) => [String(replace(node, [...path, node])), weight]);
    // A node that has two weights stays as written, so that it is reported.
    return new Set(weights.map(([node]) => node)).size < weights.length ? value : Object.fromEntries(weights);
  };
  return mapFields(config, (value, name) => {
    if (name === 'quorum' && isPlain(value)) return mapFields(value, (inner, key) => inQuorum(inner, [name, key]));
    return name === VOTERS_FIELD || isNodeSetting(name) ? inLists(value, [name]) : value;
  });
}

export function mapFields(fields: Plain, replace: (value: unknown, key: string) => unknown): Plain {
  return Object.fromEntries(Object.entries(fields).map(([key, value]) => [key, replace(value, key)]));
}
