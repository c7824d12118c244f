import { DURATION, type Declarations } from '../kit/config/declaration.ts';
import { defineSettings, type ConfigOf } from '../kit/config/table.ts';
import { integerField, oneOfField } from '../kit/fields.ts';
import { NODES_MAX, ProtocolError, type NodeId } from '../kit/protocol.ts';
import { checkText } from '../log-service/check.ts';
import { loadSettings } from '../log-service/client/config.ts';

export const PROGRAM = 'program';
/** A program that decides values, in place of serving a store. */
export const DECIDING_PROGRAM = 'program-paxos';
export const INSTANCES_MAX = 1_000_000_000;

const programModes = ['wall-clock', 'lock-step'] as const;
export type ProgramMode = (typeof programModes)[number];

export const COMMAND_LENGTH_MAX = 4096;
export const CLIENT_TIMEOUT_US = 1_000_000;

const sample = { never: 'The user configures a program, and the fuzzer draws only its faults.' };

const launchSettings = {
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
} as const satisfies Declarations;

export const programSettings = defineSettings(
  {
    ...launchSettings,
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

export const decidingSettings = defineSettings({
  ...launchSettings,
  instances: {
    type: 'custom',
    check: (field, given) => integerField(field, given ?? INSTANCES_MAX, 0, INSTANCES_MAX, ''),
    help: 'The number of instances in which the program can be asked to propose; 0 if it proposes by itself.',
    sample,
  },
  acceptors: {
    type: 'custom',
    check(field, given) {
      if (given === undefined) return undefined;
      if (!Array.isArray(given)) throw new ProtocolError(field, 'must be a list of node numbers');
      return given.map((node) => integerField(field, node, 1, NODES_MAX, ''));
    },
    help: 'The acceptors of a trace that was written for separate proposers.',
    sample,
  },
});

/** A store has no `instances`, and a program that decides values has no settings of clients. */
export type ProgramConfig = ConfigOf<typeof programSettings> & {
  readonly instances?: number;
  readonly acceptors?: readonly NodeId[];
};

/** What a program's answer to `init` says about it. */
export type ProgramTraits = Pick<ProgramConfig, 'mode' | 'instances'>;

export function isProgram(protocol: string): boolean {
  return protocol === PROGRAM || protocol === DECIDING_PROGRAM;
}

export function programOf(run: { readonly protocol: string; readonly config: unknown }): ProgramConfig | null {
  return isProgram(run.protocol) ? (run.config as ProgramConfig) : null;
}
