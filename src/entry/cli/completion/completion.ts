/** Shell completion scripts. All words are embedded, so pressing Tab does not have to start Synod. */
import type { ValueParser } from '#session/terminal/options/values.ts';
import { flag, flagOf, type CommandDeclaration } from '#session/terminal/options/declare.ts';

export const scripts = { bash, zsh, fish };
export type Shell = keyof typeof scripts;

const wordsOf = (value?: ValueParser<unknown>): string => [...new Set(value?.words)].join(' ');
const takesPath = (value?: ValueParser<unknown>): boolean => value?.label === 'FILE' || value?.label === 'DIR';
const quoted = (text: string): string => `'${text.replaceAll("'", String.raw`'\''`)}'`;

function optionsOf({ options }: CommandDeclaration) {
  return Object.entries({ ...options, help: flag('print the help') }).map(([key, { value, help }]) => ({
    long: flagOf(key),
    value,
    help,
  }));
}

/** Uses nothing newer than bash 3.2, which macOS ships. */
function bash(commands: readonly CommandDeclaration[]): string {
  const offer = (value?: ValueParser<unknown>): string =>
    `words='${wordsOf(value)}'${takesPath(value) ? ` paths=${value!.label === 'DIR' ? '-d' : '-f'}` : ''}`;
  const cases = commands.flatMap((command) => {
    const options = optionsOf(command);
    return [
      ...options.flatMap(({ long, value }) => (value === null ? [] : `${command.name}:${long}:*) ${offer(value)} ;;`)),
      `${command.name}:*:-*) words='${options.map(({ long }) => long).join(' ')}' ;;`,
      `${command.name}:*) ${offer(command.operand?.value)} ;;`,
    ];
  });
  return `_synod() {
  local word=\${COMP_WORDS[COMP_CWORD]} previous=\${COMP_WORDS[COMP_CWORD-1]} command= words= paths= match
  [[ $word == = ]] && word=
  [[ $previous == = ]] && previous=\${COMP_WORDS[COMP_CWORD-2]}
  ((COMP_CWORD > 1)) && command=\${COMP_WORDS[1]}
  case $command:$previous:$word in
    :*:-*) words='--help --version' ;;
    :* | help:*) words='${commands.map(({ name }) => name).join(' ')}' ;;
    ${cases.join('\n    ')}
  esac
  COMPREPLY=()
  while IFS= read -r match; do COMPREPLY+=("$match"); done < <(compgen $paths -W "$words" -- "$word")
}
complete -o filenames -F _synod synod
`;
}

function zsh(commands: readonly CommandDeclaration[]): string {
  const offer = (value: ValueParser<unknown>): string =>
    `:${value.label}:{compadd -- ${wordsOf(value)}${takesPath(value) ? `; _files${value.label === 'DIR' ? ' -/' : ''}` : ''}}`;
  const cases = commands.map((command) => {
    const specs = optionsOf(command).map(({ long, value, help }) => {
      const description = `[${help.replace(/[[\]:]/g, String.raw`\$&`)}]`;
      return value === null ? long + description : `${long}=${description}${offer(value)}`;
    });
    if (command.operand !== undefined) specs.push(`*${offer(command.operand.value)}`);
    return `${command.name}) _arguments ${specs.map(quoted).join(' \\\n      ')} ;;`;
  });
  return `#compdef synod
_synod() {
  if ((CURRENT == 2)) || [[ $words[2] == help ]]; then
    local -a subcommands=(${commands.map(({ name, summary }) => quoted(`${name}:${summary}`)).join('\n      ')})
    _describe command subcommands
    return
  fi
  shift words
  ((CURRENT--))
  case $words[1] in
    ${cases.join('\n    ')}
  esac
}
if [[ $funcstack[1] == _synod ]]; then _synod "$@"; else compdef _synod synod; fi
`;
}

function fish(commands: readonly CommandDeclaration[]): string {
  const offer = (value?: ValueParser<unknown>): string => `${takesPath(value) ? '-F' : '-f'} -a '${wordsOf(value)}'`;
  const rules = commands.flatMap((command) => {
    const inside = `-n '__synod_in ${command.name}'`;
    return [
      `-n '__fish_use_subcommand; or __synod_in help' -f -a ${command.name} -d ${quoted(command.summary)}`,
      `${inside} ${offer(command.operand?.value)}`,
      ...optionsOf(command).map(
        ({ long, value, help }) =>
          `${inside} -l ${long.slice(2)}${value === null ? '' : ` -r ${offer(value)}`} -d ${quoted(help)}`,
      ),
    ];
  });
  return `function __synod_in
  contains -- $argv[1] (commandline -opc)[2]
end
${rules.map((rule) => `complete -c synod ${rule}\n`).join('')}`;
}
