import { findCommand, isPrint, readArguments } from './arguments.ts';
import { failureOf } from './failure.ts';
import { extensionWarnings } from './output-names.ts';
import { printable } from '#util/printable.ts';
import { guardCommand } from '#session/terminal/subcommand.ts';
import { print } from './commands.ts';

export { windowArguments } from './app/app.ts';

/** Prints any error and returns the exit code. */
export async function main(args: readonly string[]): Promise<number> {
  try {
    const request = readArguments(args);
    if (isPrint(request)) return print(request.text);
    const command = findCommand(args[0])!;
    guardCommand(command, request);
    const code = await command.run(request);
    // Print warnings last, so that the run's events do not scroll them away.
    for (const warning of extensionWarnings(command, request))
      process.stderr.write(`synod: warning: ${printable(warning)}\n`);
    return code;
  } catch (error) {
    const { message, code } = failureOf(error, args);
    process.stderr.write(`synod: ${printable(message)}\n`);
    return code;
  }
}

export function givesVerdict([given]: readonly string[]): boolean {
  return findCommand(given)?.givesVerdict === true;
}
