import type { Command } from '#cluster/commands/commands.ts';
import { usualFaults, type ProgramFault } from '../program/target.ts';

export const TEST_SECONDS = { min: 1, max: 86_400, first: 60 } as const;

/**
 * A lock-step test with fewer rounds is incomplete. If time ends it, a program whose faults are aimed at ballots needs
 * more, enough for every kind of contest.
 */
export const ROUNDS_NEEDED = { least: 20, contests: 40 } as const;

/** The other faults need Synod's clock or disk. */
export const wallClockFaults: readonly ProgramFault[] = [...usualFaults, 'duplication', 'erased-disk'];

export interface TestStage {
  readonly name: string;
  /** The faults that the stage adds to those of earlier stages. */
  readonly faults: readonly ProgramFault[];
  /** A run counts for a stage with faults only if it has one of these commands. */
  readonly commands: readonly Command['type'][];
  /** The stage's share of the time, relative to the others. In lock-step, a stage also tests the earlier ones' faults. */
  readonly weight: number;
  /** Replaces `weight` for a wall-clock program. */
  readonly wallClockWeight?: number;
  /** The rounds that a wall-clock program must pass. @default one for each fault, and at least one */
  readonly wallClockRounds?: number;
  /**
   * Faults that are aimed at the phases of ballots need few rounds, and work best together. The stage then ends after
   * this many, unless it is the last.
   */
  readonly phaseRounds?: number;
  readonly hasNoClients?: true;
  /** Replaces the program's command in this stage. */
  readonly command?: string;
}

export const TRACES = 'classic traces';
export const HEALTHY = 'healthy network';
export const PARTITIONS = 'partitions';
export const RESTARTS = 'crashes and restarts';
/** Every run ends with healing, so this last line of a report sums up the other stages. */
export const HEALING = 'healing';

/** It precedes the others, and has one round. */
export const tracesStage: TestStage = { name: TRACES, faults: [], commands: [], weight: 0 };

export const testStages: readonly TestStage[] = [
  { name: HEALTHY, faults: [], commands: [], weight: 0.3, wallClockWeight: 1, phaseRounds: 2 },
  {
    name: PARTITIONS,
    faults: ['partition', 'cut'],
    commands: ['partition', 'cut'],
    weight: 2,
    wallClockWeight: 14,
    phaseRounds: 2,
  },
  {
    name: 'loss and delay',
    faults: ['loss', 'latency', 'duplication'],
    commands: ['network', 'link', 'packet'],
    weight: 1.5,
    wallClockWeight: 7,
    phaseRounds: 2,
  },
  // One round crashes all servers, and the next the busiest.
  { name: RESTARTS, faults: ['crash'], commands: ['crash'], weight: 16, wallClockWeight: 10, wallClockRounds: 2 },
  {
    name: 'clocks and disks',
    faults: ['clock', 'freeze', 'slow-disk', 'lying-disk', 'erased-disk'],
    commands: ['fault', 'fire', 'restart'],
    weight: 8,
  },
];
