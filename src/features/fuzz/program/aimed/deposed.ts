/** Schedules around a leader that does not know that it has been replaced. */
import { isClient, type NodeId } from '#protocols/kit/protocol.ts';
import type { SendEvent, Task } from '../../deep/driver.ts';
import { split } from '../../deep/schedules.ts';
import type { ProgramNemesis } from './nemesis.ts';

const BATCH = 20;
const ELECTION_WAITS = 4;

/** Both sides of a partition append many entries. A third leader must then search for the index where they agree. */
export function* divergence(nemesis: ProgramNemesis, entries: number): Task {
  const { leader } = nemesis;
  const { minority } = split(nemesis, leader);
  let mend = nemesis.isolate(minority);
  for (let left = entries; left > 0; left -= BATCH) yield* nemesis.fill(leader, Math.min(left, BATCH), false);
  const hasRival = nemesis.leader !== leader;
  const rival = hasRival ? nemesis.leader : yield* longElection(nemesis, minority);
  if (rival === null) return mend();
  for (let left = entries; left > 0; left -= BATCH) if (!(yield* nemesis.fill(rival, Math.min(left, BATCH)))) break;
  yield* nemesis.commit(rival);
  mend();
  mend = nemesis.isolate([rival]);
  yield* longElection(nemesis, [rival]);
  mend();
}

/** A server with a stale log can spoil several elections, and the long logs would then be built in vain. */
function* longElection(nemesis: ProgramNemesis, absent: readonly NodeId[]): Task<NodeId | null> {
  let winner: NodeId | null = null;
  for (let left = ELECTION_WAITS; left > 0; left--) winner ??= yield* nemesis.election(nemesis.others(...absent));
  return winner;
}

/** The packets of an earlier read reach a deposed leader around a new one, and must not confirm that it still leads. */
export function* staleConfirmations(nemesis: ProgramNemesis): Task {
  const { driver, leader } = nemesis;
  const { roundTrip, timeout } = driver.pace;
  const followers = nemesis.others(leader);
  const asked = driver.chance(0.7) ? followers[0]! : leader;
  const slow = driver.chance(0.7) ? followers.slice(Math.ceil(followers.length / 2)) : followers;
  // A server whose forwarded read is held may ask again, so that the leader gets the same request twice.
  const isForwarded = (sent: SendEvent): boolean =>
    driver.steps.some((step) => step.from !== null && isClient(step.from) && step.sent.includes(sent));
  let isOn = true;
  const late = nemesis.holdBack(
    (sent) => sent.to === leader && (slow.includes(sent.node) || isForwarded(sent)),
    () => isOn,
  );
  nemesis.read(asked);
  yield* nemesis.reply(asked, slow === followers ? 0 : 3 * timeout);
  yield* driver.sleep(roundTrip);
  isOn = false;
  const mend = nemesis.isolate([leader]);
  const rival = yield* nemesis.election(followers);
  if (rival !== null) {
    yield* nemesis.commit(rival);
    if (driver.chance(0.3)) yield* nemesis.release(late.filter(() => driver.chance(0.5)));
    nemesis.read(leader);
    yield* driver.sleep(roundTrip);
    yield* nemesis.release(late);
    yield* nemesis.reply(leader);
  }
  mend();
}
