import type { AnyProtocol } from '#protocols/kit/protocol.ts';
import type { Choice, NumberRange, SettingGroup } from '#protocols/kit/settings.ts';
import { fieldApplies, withUnit } from './fault-fields.ts';

export type ProtocolConfigValues = { readonly [field: string]: unknown };

export function choiceOf(field: Choice, value: unknown): Choice['choices'][number] | undefined {
  return field.choices.find((choice) => choice.value === value);
}

export function fixedFields({ settings = [] }: AnyProtocol): readonly (readonly [string, NumberRange])[] {
  return settings.flatMap(({ fields }) =>
    Object.entries(fields).flatMap(([name, field]) =>
      field.type === 'number' && field.fixed !== undefined ? [[name, field] as const] : [],
    ),
  );
}

/** Returns the patch for a change of one field. If a `…Min` and `…Max` pair would cross, the other one moves too. */
export function patchOfConfig(
  { fields }: SettingGroup,
  config: ProtocolConfigValues,
  name: string,
  value: string | number | boolean,
): ProtocolConfigValues {
  const patch: Record<string, unknown> = { [name]: value };
  const [, stem, end] = /^(.+)(Min|Max)$/.exec(name) ?? [];
  const other = `${stem}${end === 'Min' ? 'Max' : 'Min'}`;
  if (fields[other] === undefined) return patch;
  const crossed = end === 'Min' ? Number(config[other]) < Number(value) : Number(config[other]) > Number(value);
  if (crossed) patch[other] = value;
  return patch;
}

/** Summarises a group's values: `Log`, `1000 ms, 4000 ms, 8000 ms`, `200, 50`. */
export function groupSummaryText({ fields }: SettingGroup, config: ProtocolConfigValues): string {
  const words = Object.entries(fields).flatMap(([name, field]) => {
    if (!fieldApplies(field, config) || field.type === 'flag') return [];
    if (field.type === 'choice') return [choiceOf(field, config[name])?.label ?? ''];
    return [withUnit(field, Number(config[name]))];
  });
  return words.join(', ');
}
