/** Draws a run whose faults the driver aims. */
import { nextFloat, nextItem, type Random } from '#util/random.ts';
import type { FuzzRequest } from '../../job.ts';
import type { Pace, Task } from '../../deep/driver.ts';
import type { FuzzRun } from '../../run.ts';
import { lockStepHeader } from '../header.ts';
import type { TrafficProfile } from '../timing.ts';
import { ProgramDriver } from './driver.ts';
import { ProgramNemesis } from './nemesis.ts';
import { playProgramSchedules } from './schedules.ts';

/** The faults end after this many timeouts, even if the schedules have not finished. */
const TIMEOUTS_MAX = 60;

/** @param focus replaces the usual schedules, and gets a cluster without other load */
export function sampleAimedRun(
  random: Random,
  { program, nodes, only }: FuzzRequest,
  { pace, traffic }: { readonly pace: Pace; readonly traffic: TrafficProfile },
  seed: number,
  focus?: (nemesis: ProgramNemesis) => Task,
): FuzzRun {
  const { faults } = program!;
  const { timeout } = pace;
  const size = nextItem(random, [3, 3, 3, 3, 3, 3, 3, 3, 3, 4, 5, 5, 5]);
  // Leaderless programs often agree on each key separately, so only requests for one key race.
  const keys = traffic.leaderKinds.length === 0 ? nextItem(random, [1, 1, 1, 2]) : nextItem(random, [1, 2, 3]);
  // The driver's requests do not wait for each other, and can await a late reply. Some runs add impatient clients, but
  // most do not: a steady flow of new entries hides the bugs that concern old ones.
  const isLoaded = nextFloat(random) < 0.12 && !focus;
  const config = {
    clientTimeout: isLoaded ? Math.max(timeout / 4, 4 * pace.roundTrip) : Math.min(20 * timeout, 60_000_000),
    load: { sessions: Number(isLoaded), pause: timeout / 4, keys },
  };
  return {
    header: lockStepHeader(program!, {
      nodes: nodes ?? (focus && nextFloat(random) < 0.7 ? 3 : size),
      seed,
      config,
    }),
    until: TIMEOUTS_MAX * timeout,
    liveness: null,
    ...(only && { only }),
    aim(cluster) {
      const driver = new ProgramDriver(cluster, pace, traffic, faults);
      driver.start((focus ?? playProgramSchedules)(new ProgramNemesis(driver, keys)));
      return driver;
    },
  };
}
