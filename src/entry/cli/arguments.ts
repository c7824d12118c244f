import { didYouMean, matchName } from '#util/spelling.ts';
import manifest from '#package.json' with { type: 'json' };
import { UsageError } from '#session/terminal/options/values.ts';
import { flag, type CommandDeclaration } from '#session/terminal/options/declare.ts';
import { allStoryNames } from '#session/launch/stories.ts';
import { helpOf } from '#session/terminal/options/parser.ts';
import type { CliRequest } from '#session/terminal/subcommand.ts';
import { commands } from './commands.ts';

/** The help or the version, for which no command runs. */
interface PrintRequest {
  readonly type: 'print';
  readonly text: string;
}

export function isPrint(request: CliRequest): request is PrintRequest {
  return request.type === 'print';
}

const synod: CommandDeclaration = {
  name: '',
  summary: 'A playground for consensus protocols',
  options: { version: flag('print the version') },
  examples: ['synod app figure-8', 'synod run --loss 10% --latency 50ms --until 30', 'synod help run'],
};

const EXIT_CODES = `
Exit codes: 0 success, or a run was interrupted; 1 an internal or system error;
2 the command line or a file is wrong; 4 the replay differs from the saved run;
5 an expectation is broken; 6 a check found an unexpected violation;
7 a check gave up or was not made; 8 your program failed;
130 interrupted before the end.
`;

const names = commands.map(({ name }) => name);

export function findCommand(given = '') {
  return commands.find(({ name }) => name === matchName(given, names));
}

export function helpText(name?: string): string {
  const command = findCommand(name);
  return command === undefined ? helpOf(synod, commands) + EXIT_CODES : helpOf(command);
}

/** Parses the arguments after the program's name. @throws UsageError */
export function readArguments(args: readonly string[]): CliRequest | PrintRequest {
  const [first = 'help', ...rest] = args;
  if (['help', '--help', '-h'].includes(first.toLowerCase())) return { type: 'print', text: helpText(rest[0]) };
  if (rest.includes('--help') || rest.includes('-h')) return { type: 'print', text: helpText(first) };
  if (args.includes('--version') || first === '-V') return { type: 'print', text: `${manifest.version}\n` };
  const command = findCommand(first);
  if (command !== undefined) return command.read(rest);
  if (first.startsWith('-'))
    throw new UsageError(`a command is missing before ${first}${didYouMean(first, ['--help', '--version'])}`);
  if (/[./\\]/.test(first) || allStoryNames.includes(first))
    throw new UsageError(`there is no command ${first}; to open a file in the window: synod app ${first}`);
  throw new UsageError(
    `there is no command ${first}${didYouMean(first, [...names, 'help']) || `; there are ${names.join(', ')}`}`,
  );
}
