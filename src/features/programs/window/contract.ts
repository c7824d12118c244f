/** The window's requests about the user's own programs. The page names a program by ID; it never supplies a command. */
import * as z from 'zod';
import { transports } from '#cluster/setup/deployment.ts';
import type { SessionInfo } from '#cluster/events/frames.ts';
import { clientCountSchema, nodeCountSchema, seedSchema } from '#cluster/setup/run.ts';
import type { Handlers } from '#session/contract/channels.ts';

/** A command that the user has allowed in a folder. */
export interface KnownProgram {
  readonly id: string;
  readonly command: string;
  readonly folder: string;
}

const id = z.string().max(100);

export const programRequests = {
  'program:list': z.undefined(),
  /** Asks for a source file, an executable or a scenario, and then for consent to its command. */
  'program:choose': z.undefined(),
  /** Asks for the folder of a Go lab, and then for consent to build and run it. */
  'program:choose-lab': z.undefined(),
  /** Withdraws the user's consent for later runs of the program. */
  'program:forget': z.strictObject({ id }),
  /** Replaces the current run with a run of the program, unless the program fails to start. */
  'program:start': z.strictObject({
    id,
    nodes: nodeCountSchema,
    /** Defaults to one per server. */
    clients: clientCountSchema.optional(),
    seed: seedSchema,
    /** Whether the program's first node is called n0 or n1. */
    firstName: z.literal([0, 1]).default(1),
    transport: z.enum(transports).exactOptional(),
    /** Ignored for a wall-clock program. */
    paused: z.boolean().optional(),
    /** Turns the built-in client off, for a program that decides values. */
    oneDecision: z.boolean().optional(),
    /** By default, latencies are in the millisecond range, unless the program is asked to propose values. */
    network: z.record(z.string(), z.record(z.string(), z.unknown())).optional(),
  }),
  /** Ends the processes of a wall-clock run. The recording stays open, read-only. */
  'program:stop': z.undefined(),
  /**
   * Reruns the program's current version with the same scenario, seed and user commands. If it fails to start, the
   * current run stays.
   */
  'program:again': z.undefined(),
} as const satisfies Record<string, z.ZodType>;

export type ProgramOutput<C extends keyof ProgramResults> = z.output<(typeof programRequests)[C]>;

export interface ProgramResults {
  'program:list': readonly KnownProgram[];
  /** `opened`: the file was a scenario or a run, and is now open. `null` if the user cancelled. */
  'program:choose': KnownProgram | 'opened' | null;
  'program:choose-lab': KnownProgram | null;
  'program:forget': null;
  'program:start': SessionInfo;
  'program:stop': SessionInfo;
  'program:again': SessionInfo;
}

export type ProgramHandlers = Handlers<typeof programRequests, ProgramResults>;
