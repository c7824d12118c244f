/** Schedules that attack compaction and snapshots. `period` is about the number of entries between two snapshots. */
import type { NodeId } from '#protocols/kit/protocol.ts';
import { nextInteger } from '#util/random.ts';
import type { SendEvent, Task } from '../../deep/driver.ts';
import { ELECTION_TIMEOUTS, type ProgramNemesis } from './nemesis.ts';

/** Writes until the leader compacts. Only single writes are sure to leave its log empty. */
function* compaction(nemesis: ProgramNemesis, period: number, batch = Math.ceil(period / 10)): Task {
  const { driver, leader } = nemesis;
  const before = driver.compactions.of(leader);
  for (let left = 2 * period; left > 0 && driver.compactions.of(leader) === before; left -= batch)
    if (!(yield* nemesis.fill(leader, batch))) return;
}

/** Lets the followers learn the commit index, and so compact too. */
function* heartbeat({ driver, leader }: ProgramNemesis): Task {
  yield* driver.until(() => driver.sends(leader, 'phase2'), driver.pace.timeout);
  yield* driver.sleep(driver.pace.roundTrip);
}

/** A server that lacks a write stands for election, when its own log or the voters' is nothing but a snapshot. */
export function* emptyLog(nemesis: ProgramNemesis, period: number): Task {
  const { driver, leader } = nemesis;
  const { timeout } = driver.pace;
  const candidate = nemesis.others(leader)[0]!;
  const isCandidateEmpty = driver.chance(0.5);
  if (isCandidateEmpty) yield* compaction(nemesis, period, 1);
  yield* heartbeat(nemesis);
  let mend = nemesis.isolate([candidate]);
  yield* nemesis.commit(leader);
  if (!isCandidateEmpty) yield* compaction(nemesis, period, 1);
  yield* heartbeat(nemesis);
  if (driver.chance(0.7))
    for (const node of isCandidateEmpty ? [candidate] : nemesis.others(leader, candidate)) nemesis.reboot(node);
  if (driver.chance(0.5)) yield* driver.until(() => driver.sends(candidate, 'phase1'), 2 * timeout);
  yield* driver.sleep(driver.pace.roundTrip);
  mend();
  mend = nemesis.cut((_, to) => to === candidate);
  yield* driver.until(() => driver.sends(candidate, 'phase1'), ELECTION_TIMEOUTS * timeout);
  mend();
  mend = nemesis.isolate([leader]);
  const winner = (yield* nemesis.election(nemesis.others(leader))) ?? candidate;
  yield* nemesis.audit(winner);
  yield* nemesis.commit(winner);
  mend();
}

/** Every server restarts when the leader has just compacted, or when all have. */
export function* restartFromSnapshot(nemesis: ProgramNemesis, period: number): Task {
  const { driver } = nemesis;
  yield* compaction(nemesis, period, 1);
  if (driver.chance(0.7)) yield* heartbeat(nemesis);
  // The second restart shows whether the first one's saves kept the snapshot.
  for (let left = nextInteger(driver.random, 1, 2); left > 0; left--) {
    for (const node of nemesis.others()) nemesis.reboot(node);
    yield* nemesis.election(nemesis.others());
  }
}

/** A server needs a snapshot, at times over stale entries. The snapshot is lost, late or repeated, or its reply is. */
export function* troubledSnapshot(nemesis: ProgramNemesis, period: number): Task {
  const { driver, leader } = nemesis;
  const { roundTrip, timeout } = driver.pace;
  const behind = driver.chance(0.4) ? leader : nemesis.others(leader)[0]!;
  const mend = nemesis.isolate([behind]);
  if (behind === leader) {
    yield* nemesis.fill(leader, driver.pick([2, period + 2]), false);
    yield* nemesis.election(nemesis.others(leader));
  }
  yield* nemesis.commit(nemesis.leader);
  // Some programs keep a tail of the compacted entries.
  for (let left = driver.pick([1, 1, 2]); left > 0; left--) yield* compaction(nemesis, period);
  mend();
  const snapshots = (): number[] =>
    driver.sent.flatMap((sent) => (sent.to === behind && driver.maybeSnapshot(sent) ? sent.packet : []));
  if (!(yield* driver.until(() => snapshots().length > 0, 3 * timeout))) return;
  const fate = driver.pick(['lost', 'late', 'late', 'unanswered', 'restart'] as const);
  let late = snapshots();
  if (fate === 'late') nemesis.handle(late, 'duplicate');
  if (fate === 'lost' || fate === 'late') nemesis.handle(late, fate === 'lost' ? 'drop' : 'hold');
  else if (fate === 'unanswered') late = nemesis.holdFor(roundTrip, ({ node }) => node === behind);
  yield* driver.sleep(roundTrip);
  if (fate === 'restart') nemesis.reboot(behind);
  yield* heartbeat(nemesis);
  yield* nemesis.commit(nemesis.leader);
  if (driver.chance(0.4)) yield* compaction(nemesis, period);
  yield* heartbeat(nemesis);
  nemesis.handle(late, 'deliver');
  yield* driver.sleep(roundTrip);
  yield* nemesis.audit(behind);
  if (driver.chance(0.4)) yield* nemesis.elect(behind);
}

/** Calls and replies arrive when their receiver has compacted the entries that they refer to. */
export function* compactedCalls(nemesis: ProgramNemesis, period: number): Task {
  const { driver, leader } = nemesis;
  const follower = nemesis.others(leader)[0]!;
  const isHeld = ({ node, to }: SendEvent): boolean => (node === follower || to === follower) && driver.chance(0.3);
  let isOn = true;
  const late = nemesis.holdBack(isHeld, () => isOn);
  yield* nemesis.commit(leader);
  yield* compaction(nemesis, period);
  isOn = false;
  if (driver.chance(0.5)) yield* compaction(nemesis, period);
  yield* heartbeat(nemesis);
  yield* nemesis.release(late);
}

/** A server retries a request whose entry the others know only from their snapshots. It must not take effect twice. */
export function* retryAfterSnapshot(nemesis: ProgramNemesis, period: number): Task {
  const { driver, leader } = nemesis;
  const asked: NodeId = nemesis.others(leader)[0]!;
  let mend = nemesis.cut((_, to) => to === asked);
  nemesis.put(asked, '1');
  yield* driver.sleep(2 * driver.pace.roundTrip);
  mend();
  mend = nemesis.isolate([asked]);
  nemesis.operate(leader, { type: 'get', key: '1' });
  yield* nemesis.reply(leader);
  nemesis.put(leader, '1');
  yield* nemesis.reply(leader);
  yield* compaction(nemesis, period);
  yield* heartbeat(nemesis);
  for (const node of nemesis.others(asked)) nemesis.reboot(node);
  mend();
  yield* nemesis.election(nemesis.others());
  yield* driver.sleep(driver.pace.timeout);
}
