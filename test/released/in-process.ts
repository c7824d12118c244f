import { vi } from 'vitest';
import { readArguments } from '#entry/cli/arguments.ts';
import { compare } from '#features/experiments/cli/compare/compare.ts';
import { grade } from '#features/teaching/cli/grade/grade.ts';
import { replay } from '#entry/cli/replay/replay.ts';
import { run } from '#entry/cli/run/run.ts';
import type { CliResult } from './released.ts';

const COMMANDS = { run, replay, compare, grade };
const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/** Runs a command with `--json` on the inline host. Starting a process would take longer than most runs do. */
export async function inProcess(command: keyof typeof COMMANDS, ...args: string[]): Promise<CliResult> {
  const printed = { output: '', errors: '' };
  const spies = [
    vi.spyOn(process.stdout, 'write').mockImplementation((text) => ((printed.output += String(text)), true)),
    vi.spyOn(process.stderr, 'write').mockImplementation((text) => ((printed.errors += String(text)), true)),
  ];
  const listening = new Set(SIGNALS.flatMap((signal) => process.listeners(signal)));
  try {
    const host = command === 'run' || command === 'replay' ? ['--host', 'inline'] : [];
    const request = readArguments([command, ...args, '--json', ...host]);
    return { code: await COMMANDS[command](request as never), ...printed };
  } finally {
    for (const spy of spies) spy.mockRestore();
    for (const signal of SIGNALS)
      for (const listener of process.listeners(signal)) if (!listening.has(listener)) process.off(signal, listener);
  }
}
