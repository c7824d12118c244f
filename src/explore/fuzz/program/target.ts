import { reportChecks, uncheckedReports } from '#protocols/program/checks/unchecked.ts';
import { requestTypes } from '#protocols/program/lin-kv.ts';
import { OPAQUE_TRAFFIC } from './timing.ts';

/** Faults that every correct program survives. */
export const usualFaults = ['partition', 'cut', 'crash', 'loss', 'latency'] as const;
/** Faults that a correct program may rule out by assumption. They are drawn only on request. */
export const extraFaults = ['duplication', 'clock', 'freeze', 'slow-disk', 'lying-disk', 'erased-disk'] as const;
export const programFaults = [...usualFaults, ...extraFaults] as const;
export type ProgramFault = (typeof programFaults)[number];

/** Every step crosses a pipe, so programs get fewer runs than built-in protocols. */
export const PROGRAM_RUNS = 300;
export const PROGRAM_RUNS_BASIC = 100;

/** A check's name in a job's `sometimes`. Agreement was released as `chosen`. */
export function coverageName(check: string): string {
  return check === 'Agreement' ? 'chosen' : check;
}

/** In a job's `sometimes`: the faults could be aimed as the plan intends. */
export const TRAFFIC_READ = 'traffic recognised';

/** Each kind of request, with the name of its success in a job's `sometimes`. */
export const successes = Object.values(requestTypes).map((kind) => ({ kind, name: `${kind} succeeded` }));

/**
 * Returns a sentence for each check that no run of a job allowed, and each kind of request that never succeeded.
 * @param isSeen looks a name up in `sometimes`
 */
export function uncheckedInJob(isSeen: (name: string) => boolean): string[] {
  return [
    ...uncheckedReports(reportChecks.map(({ name }) => name).filter((name) => isSeen(coverageName(name)))),
    ...successes.flatMap(({ kind, name }) => (isSeen(name) ? [] : `Warning: no ${kind} ever succeeded.`)),
    ...(isSeen(TRAFFIC_READ) ? [] : [OPAQUE_TRAFFIC]),
  ];
}

export interface ProgramTarget {
  readonly command: string;
  readonly firstName: 0 | 1;
  readonly faults: readonly ProgramFault[];
  /** Absent for single packets. */
  readonly transport?: 'tcp';
}
