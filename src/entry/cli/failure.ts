import { DivergedError } from '#cluster/run-file/error.ts';
import { systemCode, systemFault } from '#util/system/system-errors.ts';
import { WriteError } from '#util/system/write-file.ts';
import { Refusal } from '#util/refusal.ts';
import manifest from '#package.json' with { type: 'json' };
import { UsageError } from '#session/terminal/options/values.ts';
import { EXIT_DIVERGED, EXIT_FAILED, EXIT_USAGE } from '#session/launch/exit-codes.ts';
import { findCommand } from './arguments.ts';
import { SystemFailure } from '#util/system-failure.ts';

export interface CommandFailure {
  readonly message: string;
  readonly code: number;
}

/** @param args the command line, quoted in a bug report */
export function failureOf(error: unknown, args: readonly string[]): CommandFailure {
  const command = findCommand(args[0]);
  if (error instanceof UsageError)
    return {
      message: `${error.message}\nsynod ${command === undefined ? '' : `${command.name} `}--help lists the options.`,
      code: EXIT_USAGE,
    };
  if (error instanceof DivergedError) return { message: error.message, code: EXIT_DIVERGED };
  if (error instanceof Refusal) return { message: error.message, code: EXIT_USAGE };
  if (error instanceof WriteError || error instanceof SystemFailure)
    return { message: error.message, code: EXIT_FAILED };
  const refused = systemText(error);
  if (refused !== null) return { message: refused, code: EXIT_FAILED };
  const trace = error instanceof Error ? (error.stack ?? error.message) : String(error);
  const where = `synod ${manifest.version}, Node ${process.version}, ${process.platform} ${process.arch}: synod ${args.join(' ')}`;
  const message = `this is a bug in Synod, not a mistake of yours. Please report it with the lines below and the file that was read, if any.\n${where}\n${trace}`;
  return { message, code: EXIT_FAILED };
}

/** Returns null unless the error comes from a system call. */
function systemText(error: unknown): string | null {
  if (!(error instanceof Error) || !('syscall' in error) || systemCode(error) === '') return null;
  const { reason, remedy } = systemFault(error, 'write');
  return `${'path' in error ? `${String(error.path)}: ` : ''}${reason}. ${remedy}`;
}
