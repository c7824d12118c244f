import type { NodeId } from '../actors.ts';
import { flagField, integerField, numberField, objectField, oneOfField } from '../fields.ts';
import { isStoredWhenSet } from './declaration.ts';
import type { ConfigFrom, Declaration, Declarations, Released, SettingTable, DeclaredValues } from './declaration.ts';

export type { SettingTable };

export type ConfigOf<Table> = Table extends SettingTable<infer Config> ? Config : never;

/** Builds a table. `validate` checks rules that involve several settings, and throws a ProtocolError. */
export function defineSettings<const Ds extends Declarations>(
  declarations: Ds,
  options: {
    readonly validate?: (config: ConfigFrom<NoInfer<Ds>>) => void;
    readonly released?: Released<keyof NoInfer<Ds> & string>;
  } = {},
): SettingTable<ConfigFrom<Ds>> {
  const { validate, released = {} } = options;
  const names = ordered(Object.keys(declarations), released.stored);
  const known = ordered(names, released.listed);

  function check(given: unknown, nodes: readonly NodeId[] | null = null, path = 'config'): ConfigFrom<Ds> {
    const fields = objectField(path, given ?? {}, known);
    const checked: Record<string, unknown> = {};
    for (const name of names) {
      const declaration = declarations[name]!;
      const value = fields[name] === null && released.nullable?.includes(declaration.type) ? undefined : fields[name];
      if (value === undefined && declaration.since !== undefined) continue;
      const valid = checkValue(`${path}.${name}`, declaration, value, checked, nodes);
      if (declaration.since !== undefined && isStoredWhenSet(declaration) && valid === declaration.before) continue;
      checked[name] = valid;
    }
    // Machines read the configuration in every step, and V8 makes an object that grew key by key a slow dictionary.
    const config = { ...checked };
    validate?.(config as ConfigFrom<NoInfer<Ds>>);
    return config as ConfigFrom<Ds>;
  }

  return { declarations, released, names, check };
}

function ordered(names: readonly string[], first: readonly string[] = []): readonly string[] {
  return [...new Set([...first, ...names])];
}

function checkValue(
  field: string,
  declaration: Declaration,
  given: unknown,
  checked: DeclaredValues,
  nodes: readonly NodeId[] | null,
): unknown {
  if (declaration.type === 'custom') return declaration.check(field, given, checked, nodes);
  if (declaration.type === 'nested')
    return declaration.table.check({ ...declaration.defaults, ...objectField(field, given ?? {}, null) }, nodes, field);
  const value = given === undefined ? declaration.default : given;
  if (declaration.type === 'flag') return flagField(field, value);
  if (declaration.type === 'choice') {
    const values = declaration.choices.map((choice) => choice.value);
    return oneOfField(field, value, values);
  }
  const { type, min, max, unitName } = declaration;
  if (type === 'number') return numberField(field, value, min, max);
  return integerField(field, value, min, max, unitName === undefined ? '' : ` ${unitName}`);
}
