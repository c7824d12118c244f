import type { ProcessFailure, ProgramException } from '../kit/programs.ts';
import { isObject, parsed, type JsonFields } from './json-text.ts';
import { SYNOD } from './names.ts';
import type { ProgramSort } from './checks/unchecked.ts';

interface Recording {
  readonly journal: readonly {
    readonly command: {
      readonly type: string;
      readonly stdout?: readonly string[] | undefined;
      readonly error?: string | undefined;
      readonly exception?: ProgramException | undefined;
    };
  }[];
}

/** Yields the body of every message that a run's program addressed to `synod`. */
export function* messagesToSynod({ journal }: Recording): Generator<JsonFields> {
  for (const { command } of journal)
    for (const line of command.stdout ?? [])
      for (const message of [parsed(line)].flat())
        if (isObject(message) && message.dest === SYNOD && isObject(message.body)) yield message.body;
}

/** Returns the first failure of a process in a run. */
export function firstFailure({ journal }: Recording): ProcessFailure | null {
  const { error, exception } = journal.find(({ command }) => command.error !== undefined)?.command ?? {};
  return error === undefined ? null : { error, exception };
}

/** Returns the sort of store that the program's first report names. */
export function reportedSort(run: Recording): ProgramSort {
  for (const { type, protocol } of messagesToSynod(run))
    if (type === 'report') return String(protocol).toLowerCase() === 'paxos' ? 'paxos' : 'store';
  return 'store';
}
