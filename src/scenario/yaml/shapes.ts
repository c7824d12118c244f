/** Looks up what the JSON Schema allows at each node of a scenario's YAML, so that new fields need no entry anywhere. */
import { isMap, isScalar, isSeq } from 'yaml';
import { protocols } from '#protocols/kits.ts';
import { program } from '#protocols/program/machine.ts';
import { matchName } from '#util/spelling.ts';
import { canonicalJsonSchema } from '../json-schema.ts';
import type { SchemaShape } from './shorthands.ts';

let cached: SchemaShape | undefined;

/** Built on first use: a file in canonical form never needs it. */
export const rootShape = (): SchemaShape => (cached ??= canonicalJsonSchema());

/** Returns every protocol's configuration schema, since a `config` need not be next to its `protocol`. */
export function configShapes(): SchemaShape[] {
  return [...protocols, program].map(({ name }) => rootShape().$defs![`config-${name}`]!);
}

/** The shape and all of its branches. With a `node`, branches for another `type` or `fault` are left out. */
export function alternatives(shape: SchemaShape, node?: unknown): SchemaShape[] {
  if (shape.$ref !== undefined) return alternatives(referredTo(shape.$ref), node);
  if (contradicts(node, 'type', shape)) return [];
  const condition = shape.if?.not;
  const isRuledOut = condition?.required?.some((field) => contradicts(node, field, condition));
  const branches = [shape.anyOf, shape.oneOf, shape.allOf, isRuledOut ? undefined : shape.else];
  return [shape, ...branches.flatMap((inner) => inner ?? []).flatMap((inner) => alternatives(inner, node))];
}

export function itemShapes(shapes: readonly SchemaShape[], node?: unknown): SchemaShape[] {
  return shapes.flatMap(({ items }) => (items === undefined ? [] : alternatives(items, node)));
}

export function takesNumber(shapes: readonly SchemaShape[]): boolean {
  return shapes.some(({ type }) => type === 'number' || type === 'integer');
}

/** Returns the replacement for `node`. `field` is the name of the enclosing field. */
type Visitor = (node: unknown, shapes: readonly SchemaShape[], field: string) => unknown;

/**
 * Visits every value of a scenario, outermost first. A single value written where a list is expected is treated as an
 * entry of that list.
 */
export function visitValues(node: unknown, visitor: Visitor, field = '', allowed = [rootShape()]): unknown {
  const shapes = allowed.flatMap((shape) => alternatives(shape, node));
  const result = visitor(node, shapes, field);
  if (isSeq(result)) {
    const items = shapes.flatMap((shape) => shape.items ?? []);
    result.items = result.items.map((item) => visitValues(item, visitor, field, items));
  } else if (isMap(result)) {
    const objects = [...shapes, ...itemShapes(shapes, result)];
    const names = objects.flatMap(({ properties = {} }) => Object.keys(properties));
    for (const pair of result.items) {
      const key = String(isScalar(pair.key) ? pair.key.value : '');
      const name = matchName(key, names) ?? key;
      pair.value = visitValues(pair.value, visitor, name, memberShapes(objects, name));
    }
  }
  return result;
}

function memberShapes(objects: readonly SchemaShape[], name: string): SchemaShape[] {
  if (name === 'config') return configShapes();
  // Look up `given` in the top-level schema, because the cluster of a lesson's step may inherit its protocol instead of
  // naming it.
  const owners = name === 'given' ? alternatives(rootShape()) : objects;
  return owners.flatMap(({ properties = {}, additionalProperties: others }) => {
    if (Object.hasOwn(properties, name)) return [properties[name]!];
    return typeof others === 'object' ? [others] : [];
  });
}

function contradicts(node: unknown, field: string, shape: SchemaShape): boolean {
  const word = shape.properties?.[field]?.const;
  if (typeof word !== 'string' || !isMap(node)) return false;
  const given = node.items.find(({ key }) => isScalar(key) && String(key.value).toLowerCase() === field)?.value;
  return isScalar(given) && matchName(String(given.value), [word]) === undefined;
}

function referredTo(pointer: string): SchemaShape {
  return pointer
    .split('/')
    .slice(1)
    .reduce((shape, key) => (shape as Record<string, SchemaShape>)[key]!, rootShape());
}
