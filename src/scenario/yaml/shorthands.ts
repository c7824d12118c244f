/**
 * JSON Schema for the two scenario shorthands that expand.ts implements: one value for a list, and a number or boolean
 * for text.
 */

export interface SchemaShape {
  readonly $ref?: string;
  readonly $defs?: Readonly<Record<string, SchemaShape>>;
  readonly description?: string;
  readonly type?: string;
  readonly const?: unknown;
  readonly enum?: readonly unknown[];
  readonly pattern?: string;
  readonly maxLength?: number;
  readonly properties?: Readonly<Record<string, SchemaShape>>;
  readonly additionalProperties?: SchemaShape | boolean;
  readonly required?: readonly string[];
  readonly items?: SchemaShape;
  readonly minItems?: number;
  readonly maxItems?: number;
  readonly contains?: SchemaShape;
  readonly anyOf?: readonly SchemaShape[];
  readonly oneOf?: readonly SchemaShape[];
  readonly allOf?: readonly SchemaShape[];
  readonly not?: SchemaShape;
  readonly if?: SchemaShape;
  readonly else?: SchemaShape;
}

export function isListOfOne({ type, minItems = 0 }: SchemaShape): boolean {
  return type === 'array' && minItems <= 1;
}

/** Whether the shape is text that the user chooses, unlike a keyword, a node or a quantity. */
export function isFreeText(shape: SchemaShape): boolean {
  if (shape.type !== 'string' || shape.enum !== undefined || shape.const !== undefined) return false;
  return shape.pattern === undefined || shape.maxLength !== undefined;
}

/** Returns a schema that also accepts the shorthands. `pointer` is its JSON Pointer in the whole schema. */
export function withShorthands(shape: SchemaShape, pointer = '#'): SchemaShape {
  const { description, ...bare } = shape;
  const either = (...anyOf: SchemaShape[]): SchemaShape => ({
    anyOf,
    ...(description !== undefined && { description }),
  });
  if (isFreeText(shape)) return either(bare, { type: 'number' }, { type: 'boolean' });
  if (!isListOfOne(shape) || shape.items === undefined) return withInnerShorthands(shape, pointer);
  const list = withInnerShorthands(bare, `${pointer}/anyOf/0`);
  const entry = { $ref: `${pointer}/anyOf/0/items` };
  if (shape.items.type !== 'array') return either(list, entry);
  // [a, b] could be one inner list or two, so it is refused.
  const unambiguous = [{ maxItems: 1 }, { contains: { type: 'array' } }];
  return either({ ...list, anyOf: unambiguous }, { allOf: [entry, { not: { type: 'array' } }] });
}

function withInnerShorthands(shape: SchemaShape, pointer: string): SchemaShape {
  const entries = Object.entries(shape).map(([keyword, value]) => {
    const inner = (one: unknown, ...keys: (string | number)[]) =>
      withShorthands(one as SchemaShape, [pointer, keyword, ...keys].join('/'));
    if (['anyOf', 'oneOf', 'allOf'].includes(keyword))
      return [keyword, (value as SchemaShape[]).map((one, i) => inner(one, i))];
    if (['properties', '$defs'].includes(keyword))
      return [keyword, Object.fromEntries(Object.entries(value).map(([name, one]) => [name, inner(one, name)]))];
    const isShape = ['items', 'additionalProperties', 'else'].includes(keyword) && typeof value === 'object';
    return [keyword, isShape ? inner(value) : value];
  });
  return Object.fromEntries(entries);
}
