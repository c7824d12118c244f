import { DURATION } from '#kit/config/declaration.ts';
import { defineSettings, type ConfigOf } from '#kit/config/table.ts';
import { integerField, oneOfField } from '#kit/fields.ts';
import { ProtocolError } from '#kit/protocol.ts';
import { checkText } from '#service/check.ts';
import { loadSettings } from '#service/client/config.ts';

export const PROGRAM = 'program';

const programModes = ['wall-clock', 'lock-step'] as const;
export type ProgramMode = (typeof programModes)[number];

export const COMMAND_LENGTH_MAX = 4096;
export const CLIENT_TIMEOUT_US = 1_000_000;

const sample = { never: 'The user configures a program, and the fuzzer draws only its faults.' };

export const programSettings = defineSettings(
  {
    command: {
      type: 'custom',
      check: (field, given) => checkText(field, given, COMMAND_LENGTH_MAX),
      help: 'The command that starts one server.',
      sample,
    },
    mode: {
      type: 'custom',
      check: (field, given) => oneOfField(field, given, programModes),
      help: 'Whether the program uses its own clock (wall-clock) or gets time as messages (lock-step).',
      sample,
    },
    // Synod itself always calls the first server n1.
    firstName: {
      type: 'custom',
      check: (field, given) => integerField(field, given ?? 1, 0, 1, '') as 0 | 1,
      help: 'The number in the first server’s name, as the program sees it: 1 for n1, 0 for n0.',
      sample,
    },
    clientTimeout: {
      ...DURATION,
      default: CLIENT_TIMEOUT_US,
      label: 'Client timeout',
      tooltip: 'How long a client waits before it gives an operation up; at least five round trips.',
      help: 'How long a client waits before it gives an operation up, µs; at least five round trips.',
      sample,
    },
    load: {
      type: 'nested',
      table: loadSettings,
      defaults: { pause: 200_000, transactions: 0, reads: 50, swaps: 20, keys: 3, hot: 34 },
      sample,
    },
  },
  {
    validate({ load }) {
      if (load.transactions > 0)
        throw new ProtocolError('config.load.transactions', 'must be 0: a program gets only read, write and cas');
    },
    released: { nullable: ['integer'] },
  },
);

export type ProgramConfig = ConfigOf<typeof programSettings>;

export function programOf(run: { readonly protocol: string; readonly config: unknown }): ProgramConfig | null {
  return run.protocol === PROGRAM ? (run.config as ProgramConfig) : null;
}
