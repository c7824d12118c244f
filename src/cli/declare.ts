/** A command declares each option once. Its type, parsing, help and completion all follow from the declaration. */
import { Command, CommanderError, Option } from 'commander';
import { kebabCase, matchName, parseSwitch } from '#util/spelling.ts';
import { refuse, UsageError, type ValueParser } from './argument-values.ts';
import { expandWildcards } from './wildcards.ts';

export interface OptionDeclaration<T> {
  readonly help: string;
  /** Null for a flag, which takes no value. */
  readonly value: ValueParser<T> | null;
  readonly fallback: T;
  /** The key of the option that this one is short for, and whose value it sets. */
  readonly sets?: string;
}

export function option<T>(value: ValueParser<T>, help: string): OptionDeclaration<T | null>;
export function option<T>(value: ValueParser<T>, help: string, fallback: NoInfer<T>): OptionDeclaration<T>;
export function option<T>(value: ValueParser<T>, help: string, fallback: T | null = null): OptionDeclaration<T | null> {
  return { value, help, fallback };
}

export function flag(help: string): OptionDeclaration<boolean> {
  return { value: null, help, fallback: false };
}

/** The key `untilEvent` declares `--until-event`. */
type OptionDeclarations = Readonly<Record<string, OptionDeclaration<unknown>>>;
type OptionValues<O extends OptionDeclarations> = {
  readonly [Key in keyof O as O[Key] extends { sets: string } ? never : Key]: O[Key]['fallback'];
};

export interface CommandDeclaration<O extends OptionDeclarations = OptionDeclarations> {
  readonly name: string;
  readonly summary: string;
  readonly details?: string;
  /** A required positional argument that precedes `operand` and uses the same parser. */
  readonly leading?: { readonly syntax: string; readonly help: string };
  /** `syntax` is commander's: `<FILE>`, `[FILE]` or `[FILE...]`. */
  readonly operand?: { readonly syntax: string; readonly value: ValueParser<string>; readonly help: string };
  readonly options: O;
  readonly examples: readonly string[];
}

export type RequestOf<C extends { read(args: readonly string[]): unknown }> = ReturnType<C['read']>;

export const flagOf = (key: string): string => `--${kebabCase(key)}`;

/** @param request validates the combination of options; `isGiven` distinguishes a typed option from its default */
export function declareCommand<O extends OptionDeclarations, const Request>(
  declaration: CommandDeclaration<O>,
  request: (
    values: OptionValues<O>,
    operands: readonly string[],
    isGiven: (key: keyof O & string) => boolean,
  ) => Request,
) {
  const { operand, options } = declaration;
  return {
    ...(declaration as CommandDeclaration),
    /** @throws UsageError saying which argument is wrong and what it must be. */
    read(args: readonly string[]): Request {
      const command = commanderOf(declaration);
      const values = Object.fromEntries(Object.entries(options).map(([key, { fallback }]) => [key, fallback]));
      const given = new Set<string>();
      for (const [key, { value }] of Object.entries(options)) {
        command.on(`option:${kebabCase(key)}`, (typed: string) => {
          const parsed = value === null ? true : value.parse(typed, flagOf(key));
          values[key] = value?.repeats && given.has(key) ? [values[key], parsed].flat() : parsed;
          given.add(key);
        });
      }
      try {
        command.parse(normalizeArguments(args, options), { from: 'user' });
      } catch (error) {
        if (!(error instanceof CommanderError)) throw error;
        const message = error.message.replace(/^error: /, '').replace(/\n\((.*)\)$/, '. $1');
        throw new UsageError(
          error.code === 'commander.excessArguments' ? message.replace(/\.$/, `: ${command.args.join(' ')}`) : message,
        );
      }
      for (const [key, { sets }] of Object.entries(options)) {
        if (sets === undefined) continue;
        if (given.has(key) && given.has(sets))
          throw new UsageError(`${flagOf(key)} does not go with ${flagOf(sets)}: give one of them`);
        if (given.has(key)) values[sets] = values[key];
        delete values[key];
      }
      const operands = command.args.flatMap((typed) => readOperand(typed, operand!));
      return request(values as OptionValues<O>, operands, (key) => given.has(key));
    },
  };
}

function readOperand(typed: string, { syntax, value }: NonNullable<CommandDeclaration['operand']>): string[] {
  const parsed = value.parse(typed, syntax.replace(/\W/g, ''));
  const found = value.label === 'FILE' ? expandWildcards(parsed) : [parsed];
  if (found.length > 1 && !syntax.includes('...'))
    throw new UsageError(`${typed} matches ${found.length} files, and this command takes one: ${found.join(' ')}`);
  return found;
}

/** Reads `--Until_Event` as `--until-event`, and `--json=yes` as `--json`. */
function normalizeArguments(args: readonly string[], options: OptionDeclarations): string[] {
  const end = args.includes('--') ? args.indexOf('--') : args.length;
  return args.flatMap((argument, index) => {
    const [, name = '', inline] = /^--([^=]+)(?:=(.*))?$/s.exec(argument) ?? [];
    const key = index < end ? matchName(name, Object.keys(options)) : undefined;
    if (key === undefined) return argument;
    const long = flagOf(key);
    if (options[key]!.value === null)
      return inline === undefined || (parseSwitch(inline) ?? refuse(long, 'yes or no', inline)) ? long : [];
    if (inline !== undefined) return `${long}=${inline}`;
    // Commander would take `--out --json` for a file called --json.
    const next = args[index + 1] ?? '';
    if (/^-./.test(next)) throw new UsageError(`${long} needs a value, and ${next} begins like an option`);
    return long;
  });
}

function commanderOf({ name, summary, details, leading, operand, options }: CommandDeclaration): Command {
  const command = new Command(name)
    .summary(summary)
    .description(details === undefined ? `${summary}.` : `${summary}. ${details}`)
    .helpOption('-h, --help', 'print this help')
    .configureHelp({ helpWidth: 80, subcommandTerm: (sub) => sub.name() })
    .configureOutput({ outputError: () => {} })
    .exitOverride();
  if (leading !== undefined) command.argument(leading.syntax, leading.help);
  if (operand !== undefined) command.argument(operand.syntax, withNotes(operand.help, operand.value, null));
  for (const [key, { value, help, fallback }] of Object.entries(options))
    command.addOption(
      new Option(value === null ? flagOf(key) : `${flagOf(key)} <${value.label}>`, withNotes(help, value, fallback)),
    );
  return command;
}

function withNotes(help: string, value: ValueParser<unknown> | null, fallback: unknown): string {
  const hasDefault = typeof fallback === 'string' || typeof fallback === 'number';
  const notes = [value?.hint, hasDefault && `default: ${fallback}`].filter(Boolean);
  return notes.length === 0 ? help : `${help} (${notes.join('; ')})`;
}

export function helpOf(declaration: CommandDeclaration, subcommands: readonly CommandDeclaration[] = []): string {
  const command = commanderOf(declaration).name(`synod ${declaration.name}`.trim()).helpCommand(false);
  for (const sub of subcommands) command.addCommand(commanderOf(sub));
  return `${command.helpInformation()}\nExamples:\n${declaration.examples.map((line) => `  ${line}\n`).join('')}`;
}
