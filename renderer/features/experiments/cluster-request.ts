import type { WindowArgument } from '#entry/window/contract.ts';
import type { Setting } from '#protocols/kit/settings.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { systemNamed } from '#protocols/systems.ts';
import { settingsOf, type ClusterChoice } from '#renderer/dialogs/cluster-choice.ts';
import { withUnit } from '#renderer/panels/settings/fault-fields.ts';

const TITLE_MAX = 40;

export function clusterRequestOf(
  choice: ClusterChoice,
): Exclude<WindowArgument<'compare:new'>['clusters'][number], string> {
  const { protocol, mutant, config } = choice;
  const title = titleOf(choice);
  return {
    protocol,
    ...(title !== null && { title }),
    ...(mutant !== '' && { mutant }),
    ...(Object.keys(config).length > 0 && { config }),
  };
}

/** Returns the protocol's title plus its mutant and changed settings, or `null` if no setting was changed. */
function titleOf({ protocol: name, like, mutant, config }: ClusterChoice): string | null {
  const protocol = protocolNamed(name);
  const words = settingsOf(protocol).flatMap(([field, setting]) =>
    field in config ? [wordFor(setting, config[field])] : [],
  );
  if (words.length === 0) return null;
  const title = [(systemNamed(like) ?? protocol).title, ...(mutant === '' ? [] : [mutant]), ...words].join(', ');
  return title.length <= TITLE_MAX ? title : `${title.slice(0, TITLE_MAX - 1)}…`;
}

function wordFor(setting: Setting, value: unknown): string {
  if (setting.type === 'flag') return `${setting.label} ${value === true ? 'on' : 'off'}`;
  if (setting.type === 'number') return `${setting.label} ${withUnit(setting, Number(value))}`;
  return `${setting.label}: ${setting.choices.find((choice) => choice.value === value)?.label ?? String(value)}`;
}
