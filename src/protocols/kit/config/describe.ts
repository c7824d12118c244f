import type { NodeId } from '../actors.ts';
import type { Setting, SettingGroup } from '../settings.ts';
import type { ScalarDeclaration } from './declaration.ts';
import type { SettingTable } from './table.ts';

/** Derives a `Protocol`'s settings-related members from its table of settings. */
export function configuredBy<Config>(table: SettingTable<Config>) {
  return {
    settingTable: table,
    settings: groupsOf(table),
    fields: helpOf(table),
    config: (given: unknown, nodes: readonly NodeId[]): Config => table.check(given, nodes),
  };
}

function groupsOf({ declarations }: SettingTable): readonly SettingGroup[] {
  const groups = new Map<string, Record<string, Setting>>();
  for (const [name, declaration] of Object.entries(declarations)) {
    if (declaration.type === 'custom' || declaration.type === 'nested' || declaration.label === undefined) continue;
    const { group = '', label } = declaration;
    groups.set(group, { ...groups.get(group), [name]: controlOf(declaration, label) });
  }
  return [...groups].map(([title, fields]) => ({ title, fields }));
}

function controlOf(declaration: ScalarDeclaration, label: string): Setting {
  const { help, tooltip = help, when, fixed } = declaration;
  const common = { label, meaning: tooltip, ...(when && { when }), ...(fixed !== undefined && { fixed }) };
  if (declaration.type === 'flag') return { type: 'flag', ...common };
  if (declaration.type === 'choice') return { type: 'choice', choices: declaration.choices, ...common };
  const { unit = 'count', min, max, sliderMax = max, role } = declaration;
  return { type: 'number', unit, min, max: sliderMax, ...(role && { role }), ...common };
}

/** Returns each setting's help by its path, such as `load.keys`. */
function helpOf({ declarations }: SettingTable): { readonly [path: string]: string } {
  return Object.fromEntries(
    Object.entries(declarations).flatMap(([name, declaration]) => {
      if (declaration.type !== 'nested') return [[name, declaration.help]];
      return Object.entries(helpOf(declaration.table)).map(([inner, help]) => [`${name}.${inner}`, help]);
    }),
  );
}
