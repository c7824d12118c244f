/** Fault schedules: sequences of faults, each waiting for the effect of the previous one. */
import type { AnyFuzzProfile } from '#protocols/kit/proofs/fuzz.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { nextInteger, shuffled } from '#util/random.ts';
import { randomOperation } from '#protocols/log-service/sample.ts';
import type { Task } from './driver.ts';
import type { Nemesis } from './nemesis.ts';

type HardSchedule = (nemesis: Nemesis, plan: AnyFuzzProfile) => Task;

/** More writes than fit into one message. Runs with such a backlog are slow, so they are rare. */
const BACKLOG_WRITES = 70;
const BACKLOG_SHARE = 0.04;

const schedules: readonly HardSchedule[] = [
  comeback,
  deposed,
  usurper,
  seesaw,
  duel,
  straggler,
  blackout,
  reshuffle,
  operator,
];

/** Plays a random subset of the schedules, one after the other, until the driver stops. */
export function* playSchedules(nemesis: Nemesis, plan: AnyFuzzProfile): Task {
  const { driver } = nemesis;
  const { protocol, roles } = driver.scheduler;
  const chosen = shuffled(driver.random, schedules).slice(0, nextInteger(driver.random, 1, 4));
  if (plan.timed?.(driver.scheduler.header.config) === true) chosen.push(leaseRace);
  if (nemesis.members === 'erased' || nemesis.members === 'open') chosen.push(sleeper);
  if (protocol.membership && driver.chance(BACKLOG_SHARE)) chosen.push(backlog);
  for (;;) {
    if (!protocol.leaders || roles.leader === null) yield* nemesis.elect(nemesis.anyServer);
    yield* driver.sleep(driver.pick([0.1, 1, 2]) * driver.pace.roundTrip);
    yield* driver.pick(chosen)(nemesis, plan);
  }
}

export function split(
  { driver }: Nemesis,
  node: NodeId,
): { readonly minority: readonly NodeId[]; readonly rival: NodeId } {
  const others = shuffled(driver.random, driver.scheduler.servers).filter((one) => one !== node);
  const most = Math.max(0, Math.floor(others.length / 2) - 1);
  const count = driver.chance(0.7) ? most : nextInteger(driver.random, 0, most);
  return { minority: [node, ...others.slice(0, count)], rival: others.at(-1) ?? node };
}

/** A leader is deposed and re-elected, and only then receives the replies from its first term. */
export function* comeback(nemesis: Nemesis): Task {
  const { driver, leader } = nemesis;
  const { roundTrip } = driver.pace;
  const { minority, rival } = split(nemesis, leader);
  const mend = nemesis.cut((from, to) => minority.includes(from) && !minority.includes(to));
  nemesis.burst(leader);
  yield* driver.sleep(driver.pick([0, 1, 1.5]) * roundTrip);
  nemesis.burst(leader);
  const end = driver.now + 2 * roundTrip;
  const answers = nemesis.holdBack(
    ({ node, to }) => to === leader && minority.includes(node),
    () => driver.now < end,
  );
  yield* driver.sleep(2 * roundTrip);
  yield* nemesis.elect(rival);
  mend();
  yield* driver.sleep(driver.pick([1, 2]) * roundTrip);
  if (driver.chance(0.3)) driver.start(nemesis.bounce(nemesis.leader, driver.pace.timeout));
  yield* nemesis.elect(leader);
  // Let the re-elected leader reach only a few servers, then deliver the old replies. A buggy leader would count them
  // towards a majority.
  const fresh = shuffled(driver.random, driver.scheduler.servers).filter((node) => !minority.includes(node));
  const reached = fresh.slice(0, Math.max(1, minority.length - 1));
  const mendAgain = nemesis.cut((from, to) => from === leader && !reached.includes(to));
  if (driver.chance(0.3)) nemesis.burst(leader);
  nemesis.handle(answers, 'deliver');
  yield* driver.sleep(2 * roundTrip);
  mendAgain();
}

/** A leader is not told of its successor, is asked for a read, and then receives the messages it missed. */
function* deposed(nemesis: Nemesis, plan: AnyFuzzProfile): Task {
  const { driver, leader: node } = nemesis;
  if (plan.timed?.(driver.scheduler.header.config) === true || driver.chance(0.3)) return yield* deafen(nemesis, node);
  // With a slow clock, the leader neither steps down nor sends new heartbeats.
  driver.attempt({ type: 'fault', node, fault: 'clock', settings: { rate: 1 / 8 } });
  try {
    yield* driver.sleep(driver.pace.timeout / 2);
    yield* deafen(nemesis, node);
  } finally {
    driver.attempt({ type: 'fault', node, fault: 'clock', settings: { rate: 1 } });
  }
}

export function* deafen(nemesis: Nemesis, leader: NodeId): Task {
  const { driver } = nemesis;
  const { roundTrip, timeout } = driver.pace;
  const { servers } = driver.scheduler;
  let isDeaf = true;
  const missed = nemesis.holdBack(
    ({ node, to }) => to === leader && servers.includes(node),
    () => isDeaf,
  );
  nemesis.read(leader);
  if (driver.chance(0.3)) nemesis.changeMembers(leader);
  yield* driver.sleep(driver.pick([0, roundTrip, roundTrip]));
  const mend = driver.chance(0.6) ? nemesis.cut((from) => from === leader) : null;
  // A restart must not make a follower forget the lease that it granted.
  if (driver.chance(0.25)) for (const node of servers) if (node !== leader) driver.start(nemesis.bounce(node, 0));
  if (yield* nemesis.elect(split(nemesis, leader).rival)) yield* nemesis.probe(nemesis.leader, leader);
  const late = driver.chance(0.7) ? missed : shuffled(driver.random, missed);
  nemesis.handle(late, 'deliver');
  isDeaf = false;
  yield* driver.linger(timeout / 4);
  mend?.();
}

/** A minority stops hearing the leader and campaigns, while the other followers still grant it leases. */
export function* usurper(nemesis: Nemesis): Task {
  const { driver, leader } = nemesis;
  const { roundTrip, timeout } = driver.pace;
  const others = shuffled(driver.random, driver.scheduler.servers).filter((node) => node !== leader);
  const rebels = others.slice(0, Math.floor(others.length / 2));
  if (rebels.length === 0) return;
  const mend = nemesis.cut((from, to) => [from, to].includes(leader) && rebels.some((one) => [from, to].includes(one)));
  yield* driver.sleep(timeout + roundTrip);
  // From here on the leader receives nothing, and only its lease protects its reads.
  const mendAll = nemesis.cut((_, to) => to === leader);
  for (const node of others.slice(rebels.length)) {
    const restarts = driver.chance(0.3);
    if (restarts) driver.start(nemesis.bounce(node, 0));
    else if (driver.chance(0.3)) driver.ask(node, { type: 'campaign' });
  }
  // Sometimes replicate an entry between two heartbeats, also to the cut-off minority.
  if (driver.chance(0.4)) {
    driver.attempt({ type: 'mend', links: rebels.map((to) => ({ from: leader, to })) });
    nemesis.write(leader);
    yield* driver.sleep(roundTrip);
  }
  if (yield* nemesis.elect(rebels[0]!)) yield* nemesis.probe(nemesis.leader, leader);
  mendAll();
  mend();
}

/**
 * Cuts off a leader that has renewed its lease a few times. The other servers then try to elect a successor and
 * complete a write before the lease expires.
 */
function* leaseRace(nemesis: Nemesis): Task {
  const { driver } = nemesis;
  const { roundTrip, timeout } = driver.pace;
  yield* driver.sleep(nextInteger(driver.random, roundTrip, 2 * timeout));
  const { leader } = nemesis;
  if (driver.chance(0.5)) nemesis.write(leader);
  yield* driver.sleep(2 * roundTrip);
  const mend = nemesis.cut((from, to) => from === leader || to === leader);
  const others = driver.scheduler.servers.filter((node) => node !== leader);
  if (driver.chance(0.3)) for (const node of others) driver.start(nemesis.bounce(node, 0));
  if (yield* nemesis.elect(split(nemesis, leader).rival, { mayHandOver: false }))
    yield* nemesis.probe(nemesis.leader, leader);
  mend();
}

/** Each new leader is cut off before its writes reach a majority, so logs diverge. */
export function* seesaw(nemesis: Nemesis): Task {
  const { driver } = nemesis;
  let previous: NodeId | null = null;
  for (let left = nextInteger(driver.random, 2, 4); left > 0; left--) {
    const { leader } = nemesis;
    const { minority, rival } = split(nemesis, leader);
    if (driver.chance(0.6)) nemesis.burst(leader);
    if (driver.chance(0.5)) nemesis.changeMembers(leader);
    yield* driver.linger(2 * driver.pace.roundTrip);
    const mend = nemesis.cut((from, to) => minority.includes(from) !== minority.includes(to));
    const isElected = yield* nemesis.elect(previous === null || minority.includes(previous) ? rival : previous);
    if (isElected && driver.chance(0.25)) yield* nemesis.probe(nemesis.leader, leader);
    mend();
    previous = leader;
  }
}

/** Several servers campaign at once, some over one-way links, while the voters restart. */
function* duel(nemesis: Nemesis): Task {
  const { driver } = nemesis;
  const { roundTrip, timeout } = driver.pace;
  const { leader } = nemesis;
  const mend = nemesis.cut((from) => driver.chance(from === leader ? 0.7 : 0.2));
  yield* driver.sleep(driver.pick([0, timeout]));
  for (let left = nextInteger(driver.random, 2, 4); left > 0; left--) {
    driver.start(campaign(nemesis, nemesis.anyServer));
    yield* driver.linger(roundTrip);
    if (driver.chance(0.4)) driver.start(nemesis.bounce(nemesis.anyServer, 0));
  }
  yield* driver.linger(timeout);
  mend();
}

function* campaign(nemesis: Nemesis, candidate: NodeId): Task {
  yield* nemesis.elect(candidate);
}

/** A server misses so much that it may need a snapshot, and campaigns as soon as it is back. */
export function* straggler(nemesis: Nemesis): Task {
  const { driver, anyServer: node } = nemesis;
  const mend = nemesis.cut((from, to) => from === node || to === node);
  nemesis.write(node);
  if (driver.chance(0.5)) nemesis.changeMembers(nemesis.leader);
  for (let left = nextInteger(driver.random, 1, 4); left > 0; left--) {
    nemesis.burst(nemesis.leader);
    yield* driver.sleep(2 * driver.pace.roundTrip);
  }
  mend();
  yield* driver.linger(driver.pace.timeout);
  if (driver.chance(0.5)) yield* nemesis.elect(node);
}

/** A server misses so many decisions that they must be sent in several messages, and then campaigns. */
function* backlog(nemesis: Nemesis): Task {
  const { driver } = nemesis;
  const { rival } = split(nemesis, nemesis.leader);
  const end = driver.scheduler.slotNext + BACKLOG_WRITES;
  const mend = nemesis.cut((from, to) => from === rival || to === rival);
  for (let left = BACKLOG_WRITES; left > 0; left--) nemesis.write(nemesis.leader);
  yield* driver.until(() => driver.scheduler.slotNext >= end, 4 * driver.pace.timeout);
  driver.start(nemesis.bounce(nemesis.leader, driver.pace.timeout));
  mend();
  yield* nemesis.elect(rival);
}

/**
 * Cuts off one server while another loses its disk and rejoins. When the cut-off server returns, it must not assume
 * that the rejoined server still has its old data.
 */
function* sleeper(nemesis: Nemesis): Task {
  const { driver, anchor, anyServer: node } = nemesis;
  const { roundTrip, timeout } = driver.pace;
  if (node === anchor) return;
  const mend = nemesis.cut((from, to) => from === node || to === node);
  nemesis.burst(nemesis.leader);
  yield* driver.sleep(2 * roundTrip);
  driver.attempt({ type: 'crash', node: anchor, point: 'now' });
  driver.attempt({ type: 'restart', node: anchor, disk: 'erased' });
  yield* driver.until(() => driver.recentEvents.some(({ type }) => type === 'members'), 3 * timeout);
  yield* driver.sleep(2 * roundTrip);
  mend();
  // Partition the cluster so that the returning server can form a majority only with the server whose disk was erased.
  const side = [anchor, ...split(nemesis, node).minority];
  const mendAgain = nemesis.cut((from, to) => side.includes(from) !== side.includes(to));
  yield* nemesis.elect(node, { mayHandOver: false });
  nemesis.burst(node);
  yield* driver.sleep(2 * roundTrip);
  mendAgain();
}

/** Most servers lose power in the middle of a write. */
export function* blackout(nemesis: Nemesis): Task {
  const { driver } = nemesis;
  const { roundTrip, timeout } = driver.pace;
  nemesis.burst(nemesis.leader);
  yield* driver.linger(4 * roundTrip);
  for (const node of driver.scheduler.servers) if (driver.chance(0.8)) driver.start(nemesis.bounce(node, timeout / 2));
  yield* driver.sleep(timeout / 2);
}

/** The leader fails during a membership change. */
function* reshuffle(nemesis: Nemesis): Task {
  const { driver, leader } = nemesis;
  const { roundTrip, timeout } = driver.pace;
  if (nemesis.members === 'erased') yield* nemesis.bounce(nemesis.anchor, roundTrip);
  if (nemesis.members === 'open' && driver.chance(0.4)) driver.attempt({ type: 'add' });
  nemesis.changeMembers(driver.pick([leader, leader, nemesis.anyServer]));
  yield* driver.linger(6 * roundTrip);
  if (driver.chance(0.3)) nemesis.changeMembers(leader);
  if (driver.chance(0.5)) yield* nemesis.bounce(leader, timeout);
}

/** Sends requests of every kind to servers that may not expect them. */
function* operator(nemesis: Nemesis, plan: AnyFuzzProfile): Task {
  const { driver } = nemesis;
  const { random, scheduler } = driver;
  for (const request of Object.values(plan.requests ?? {})) {
    const aimed = 'to' in request ? { ...request, to: nemesis.anyServer } : { ...request };
    if (driver.chance(0.6)) driver.ask(driver.pick([nemesis.leader, nemesis.anyServer]), aimed);
  }
  nemesis.operate(nemesis.anyServer, randomOperation(random));
  if (driver.chance(0.4)) {
    const { nodes, config: first } = scheduler.header;
    const sampled: Record<string, unknown> = { ...plan.config(random, nodes, plan.shape(random, nodes)) };
    const feature = driver.pick(plan.features);
    const config = { [feature]: sampled[feature] };
    // Do not enable clock-dependent settings mid-run: the clocks may already be faulty.
    if (plan.timed?.(first) === true || plan.timed?.({ ...(first as object), ...config }) !== true)
      driver.attempt({ type: 'configure', config });
  }
  yield* driver.linger(driver.pace.timeout);
}
