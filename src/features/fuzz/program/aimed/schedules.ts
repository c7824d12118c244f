/** Chooses and plays the schedules of a program's run. */
import { nextInteger } from '#util/random.ts';
import { playAmbushes } from '../../deep/ambushes.ts';
import type { Task } from '../../deep/driver.ts';
import { blackout, comeback, deafen, seesaw, straggler, usurper } from '../../deep/schedules.ts';
import type { ProgramFault } from '../target.ts';
import { lateVotes, rivals, secondTerm, succession } from './elections.ts';
import type { ProgramNemesis } from './nemesis.ts';
import {
  amnesia,
  bareMajority,
  halfWritten,
  lateAcknowledgements,
  overtaken,
  randomFault,
  scramble,
} from './replication.ts';

/** No schedule starts after this many packets. Short runs are cheaper to shrink and easier to read. */
const PACKETS_MAX = 500;

interface ProgramSchedule {
  play(nemesis: ProgramNemesis): Task;
  /** How often the schedule is drawn for a program with a leader, and for one without. */
  readonly weights: readonly [number, number];
  /** The schedule is pointless without this fault. */
  readonly needs?: ProgramFault;
  /** The fewest servers that it works with. @default 3 */
  readonly servers?: number;
}

const schedules: readonly ProgramSchedule[] = [
  { play: succession, weights: [6, 1] },
  { play: rivals, weights: [4, 1], needs: 'latency' },
  { play: lateVotes, weights: [2, 3], needs: 'latency' },
  { play: bareMajority, weights: [4, 2] },
  { play: overtaken, weights: [2, 6], needs: 'latency' },
  { play: halfWritten, weights: [0, 3] },
  { play: scramble, weights: [2, 4], servers: 1 },
  { play: randomFault, weights: [1, 1], servers: 1 },
  { play: blackout, weights: [1, 1], needs: 'crash', servers: 1 },
  { play: amnesia, weights: [1, 2], needs: 'crash', servers: 1 },
  { play: lateAcknowledgements, weights: [1, 2], needs: 'latency' },
  { play: secondTerm, weights: [12, 0], servers: 5 },
  { play: comeback, weights: [1, 0], needs: 'latency', servers: 5 },
  { play: (nemesis) => deafen(nemesis, nemesis.leader), weights: [1, 1], needs: 'latency' },
  { play: seesaw, weights: [1, 0] },
  { play: straggler, weights: [1, 0], servers: 2 },
  { play: usurper, weights: [1, 0] },
];

/** Plays a few schedules, reads back the writes after each, and ends the run's faults. */
export function* playProgramSchedules(nemesis: ProgramNemesis): Task {
  const { driver } = nemesis;
  const { nodes } = driver.scheduler.header;
  const choices = schedules
    .filter(({ needs, servers = 3 }) => nodes.length >= servers && (needs === undefined || driver.allows(needs)))
    .flatMap((schedule) => Array.from({ length: schedule.weights[driver.hasLeaders ? 0 : 1] }, () => schedule));
  if (driver.chance(0.25)) driver.start(playAmbushes(nemesis));
  yield* nemesis.election(nemesis.others());
  for (let left = nextInteger(driver.random, 2, 5); left > 0 && driver.packets < PACKETS_MAX; left--) {
    if (driver.chance(0.7)) yield* nemesis.commit(nemesis.leader);
    yield* driver.sleep(driver.pace.roundTrip);
    yield* driver.pick(choices).play(nemesis);
    nemesis.handle([...driver.held.keys()], 'deliver');
    yield* settle(nemesis);
    yield* nemesis.audit(nemesis.leader);
  }
  driver.isFinished = true;
}

/** Waits until the leader has been heard twice, so that the next schedule starts from a working cluster. */
export function* settle({ driver }: ProgramNemesis): Task {
  const { timeout, roundTrip } = driver.pace;
  if (!driver.hasLeaders) return yield* driver.linger(2 * timeout);
  for (let left = 2; left > 0; left--) {
    yield* driver.until(() => driver.proposals.some(({ node }) => node === driver.leader), 3 * timeout);
    yield* driver.sleep(roundTrip);
  }
}
