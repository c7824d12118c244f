/** The features that a user's program rules out. Each reason is a clause without a full stop. */
import { DECIDING_PROGRAM, PROGRAM, programOf } from './config.ts';

const needLockStep = {
  fork: 'cannot be taken back to an earlier moment, so its run cannot be forked',
  undo: 'cannot be taken back to an earlier moment, so nothing can be undone',
  pause: 'keeps its own time, so it cannot be paused',
  step: 'keeps its own time, so it cannot be stepped',
  speed: 'keeps its own time, so it runs at 1× only',
  shrink: 'does not repeat a failure, so its run cannot be shrunk',
  fuzz: 'does not repeat a failure, so it cannot be fuzzed',
  'node-faults': 'uses its own clock and files, so it cannot be frozen or given clock and disk faults',
  'damaged-disk': 'writes its own files, so its disk can only be kept or erased',
  'crash-points': 'has no steps that Synod can see, so it can only crash at once',
  timers: 'keeps its own timers, so they cannot be fired',
};

const needBuiltIn = {
  search: 'a search copies every server at every step, and a program’s process cannot be copied',
  futures: 'futures are found by copying every server, and a program’s process cannot be copied',
  adversary: 'the adversary tries its moves on copies of the servers, and a program’s process cannot be copied',
  compare: 'only built-in protocols can be compared',
  members: 'a program learns its servers once, from init, so none can be added or removed',
  threads: 'the servers of a program run as processes, not on threads',
};

export type Feature = keyof typeof needLockStep | keyof typeof needBuiltIn;

/** Explains why a run's program rules a feature out; `null` if it does not, or if the run has no program. */
export function whyUnavailable(run: Parameters<typeof programOf>[0], feature: Feature): string | null {
  const program = programOf(run);
  if (program === null) return null;
  if (feature in needBuiltIn) return needBuiltIn[feature as keyof typeof needBuiltIn];
  if (program.mode === 'lock-step') return null;
  return `a wall-clock program ${needLockStep[feature as keyof typeof needLockStep]}; that needs a lock-step program`;
}

/** Explains why the live checks have had nothing to check, and must not be shown as passed; otherwise `null`. */
export function whyUnchecked(world: { readonly protocol: string; readonly chosenCount: number }): string | null {
  if (world.protocol === DECIDING_PROGRAM) return world.chosenCount === 0 ? 'no value has been chosen' : null;
  return world.protocol === PROGRAM && world.chosenCount === 0 ? 'the program has reported no committed entry' : null;
}
