/**
 * Steady load on lossless links. Beyond liveness, the protocol must decide with few messages and without timeouts, and
 * let servers join and leave in bounded time.
 */
import { isMember } from '#cluster/members/membership.ts';
import { directionsWhere } from '#cluster/network/topology.ts';
import type { AnyFuzzProfile } from '#protocols/kit/proofs/fuzz.ts';
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import { nextInteger, shuffled } from '#util/random.ts';
import { JOIN_TIME, LIVENESS, MESSAGE_COST, RESPONSE_TIME } from '../checks.ts';
import type { Driver, Task } from './driver.ts';

/**
 * Allowances in the limit on messages per decision: duplicated messages may be answered too, and some decisions are in
 * progress when the measurement starts or ends.
 */
const DUPLICATES_FACTOR = 1.5;
const DECISIONS_IN_PROGRESS = 8;
/**
 * The time limit for one request, in round trips. It covers forwarding to the leader, waiting for the previous
 * decision, deciding the request itself, and the reply.
 */
const RESPONSE_ROUND_TRIPS = 8;
/** The time limit for a membership change or for a server to catch up, as a multiple of the protocol's timeout. */
const JOIN_TIMEOUTS = 8;

export function* playSteady(driver: Driver, plan: AnyFuzzProfile): Task {
  if (!driver.scheduler.protocol.leaders) return yield* proposeInTurn(driver, plan);
  yield* settle(driver, plan);
  const chores = driver.scheduler.protocol.membership ? [join, leave, wipe, outage, isolate] : [outage, isolate];
  if (plan.requests?.transfer !== undefined) chores.push(handOver);
  for (const chore of shuffled(driver.random, chores).slice(0, nextInteger(driver.random, 0, 2))) {
    yield* chore(driver, plan);
    yield* settle(driver, plan);
  }
  yield* measure(driver, plan);
}

const seconds = (time: number): string => `${Number((time / 1_000_000).toFixed(1))} s`;

/** The count excludes heartbeats and forwarded requests. */
function messagesSent({ sent, scheduler }: Driver): number {
  return sent.map(({ kind }) => scheduler.protocol.messages[kind]!).filter((kind) => !kind.routine && !kind.ofClients)
    .length;
}

function checkCost(driver: Driver, plan: AnyFuzzProfile, messages: number, decisions: number): void {
  const each = Math.ceil(DUPLICATES_FACTOR * plan.messagesPerDecision(driver.scheduler.servers.length));
  if (messages > each * (decisions + DECISIONS_IN_PROGRESS))
    driver.fail(MESSAGE_COST, `${decisions} decisions took ${messages} messages; ${each} for each should be enough`);
}

/** For leaderless protocols: issues one proposal at a time, so that proposals never compete. */
function* proposeInTurn(driver: Driver, plan: AnyFuzzProfile): Task {
  const { protocol, config, servers } = driver.scheduler;
  const slots = nextInteger(driver.random, 4, 40);
  const limit = RESPONSE_ROUND_TRIPS * driver.pace.roundTrip;
  let messages = 0;
  for (let slot = 1; slot <= slots; slot++) {
    const node = driver.pick(protocol.proposers(config, servers));
    const value = `v${slot}`;
    driver.attempt({ type: 'propose', node, slot, value });
    const wanted = plan.outcome?.(config, value) ?? value;
    const isAnswered = yield* driver.until(() => {
      messages += messagesSent(driver);
      driver.cluster.refreshViews(new Set([node]));
      return driver.cluster.views.get(node)!.slots.some((one) => one.slot === slot && one.chosen?.value === wanted);
    }, limit);
    if (!isAnswered)
      driver.fail(
        RESPONSE_TIME,
        `${nameOf(node)} did not decide "${wanted}" within ${seconds(limit)}, although nothing failed`,
      );
  }
  checkCost(driver, plan, messages, slots);
}

/** Waits until one server has led for a full timeout. */
function* settle(driver: Driver, plan: AnyFuzzProfile): Task {
  const { roles, config, actors } = driver.scheduler;
  const patience = plan.patience(config, actors.length);
  for (const end = driver.now + patience; driver.now < end;) {
    if (!(yield* driver.until(() => roles.leader !== null, patience))) break;
    const { leader } = roles;
    if (!(yield* driver.until(() => roles.leader !== leader, driver.pace.timeout))) return;
  }
  driver.fail(LIVENESS, `no server stayed leader for long in ${seconds(patience)}, although no packet was lost`);
}

function* measure(driver: Driver, plan: AnyFuzzProfile): Task {
  const { scheduler, pace } = driver;
  const { slotNext: first, roles } = scheduler;
  const { leader } = roles;
  const limit = RESPONSE_ROUND_TRIPS * pace.roundTrip;
  const waiting = new Map<string, number>();
  const informed = new Set<NodeId>();
  let messages = 0;
  for (const end = driver.now + 3 * pace.timeout; driver.now < end; yield end) {
    messages += messagesSent(driver);
    for (const event of driver.recentEvents) {
      if (event.type !== 'invoke' && event.type !== 'return') continue;
      const session = `session ${event.session} of ${nameOf(event.node)}`;
      waiting.delete(session);
      // Until its first answer, a client may still be looking for the leader.
      if (event.type === 'return') informed.add(event.node);
      else if (informed.has(event.node)) waiting.set(session, event.at);
    }
    if (roles.leader !== leader) driver.fail(LIVENESS, `${nameOf(leader!)} stopped leading, although nothing failed`);
    for (const [session, since] of waiting)
      if (driver.now - since > limit)
        driver.fail(RESPONSE_TIME, `${session} got no answer within ${seconds(limit)}, although nothing failed`);
  }
  checkCost(driver, plan, messages, scheduler.slotNext - first);
}

/** Fails unless the server soon becomes a voting member and applies everything decided so far. */
function* mustCatchUp(driver: Driver, node: NodeId, after: string): Task {
  const { cluster, scheduler, pace } = driver;
  const decided = scheduler.slotNext - 1;
  for (let looks = 0; looks < 4 * JOIN_TIMEOUTS; looks++) {
    yield* driver.sleep(pace.timeout / 4);
    cluster.refreshViews(new Set([node]));
    const { memberStatus, applied } = cluster.views.get(node)!.replica!;
    if (memberStatus === 'member' && applied >= decided && scheduler.roles.membership.members.includes(node)) return;
  }
  driver.fail(
    JOIN_TIME,
    `${nameOf(node)} is not an up-to-date member ${seconds(JOIN_TIMEOUTS * pace.timeout)} after ${after}`,
  );
}

function* join(driver: Driver, plan: AnyFuzzProfile): Task {
  const { servers } = driver.scheduler;
  const node = servers.at(-1)! + 1;
  if (!driver.attempt({ type: 'add' })) return;
  const settings = { latency: { distribution: 'constant', min: Math.floor(driver.pace.roundTrip / 2) } };
  for (const other of servers) {
    driver.attempt({ type: 'link', from: other, to: node, settings });
    driver.attempt({ type: 'link', from: node, to: other, settings });
  }
  yield* mustCatchUp(driver, node, 'it was added');
  if (driver.chance(0.4)) yield* leave(driver, plan, node);
}

/** A member is removed and keeps running. The operator gets an answer, and the server stays out. */
function* leave(driver: Driver, plan: AnyFuzzProfile, wanted?: NodeId): Task {
  const { roles } = driver.scheduler;
  const { members } = roles.membership;
  if (members.length < 3) return;
  const node = wanted ?? driver.pick([roles.leader!, driver.pick(members)]);
  const limit = JOIN_TIMEOUTS * driver.pace.timeout;
  const isDone = (): boolean => driver.recentEvents.some((event) => event.type === 'reply' && event.reply.ok);
  // Sometimes remove two members at once, because a majority of the old configuration may then need the departing
  // members' votes.
  const remove = driver.chance(0.4) ? [node, driver.pick(members)] : [node];
  let isRemoved = false;
  for (let tries = 0; tries < 4 && !isRemoved; tries++) {
    driver.ask(driver.pick(members.filter((one) => !remove.includes(one))), { type: 'change-members', remove });
    isRemoved = yield* driver.until(isDone, limit / 4);
  }
  if (!isRemoved) driver.fail(JOIN_TIME, `the removal of ${nameOf(node)} was not confirmed within ${seconds(limit)}`);
  yield* settle(driver, plan);
  if (isMember(roles.membership, node))
    driver.fail(JOIN_TIME, `${nameOf(node)} is a member after its removal was confirmed`);
}

/**
 * Cuts off one member for a while. If it was the leader, it must step down and must not depose its successor on
 * returning.
 */
function* isolate(driver: Driver, plan: AnyFuzzProfile): Task {
  const { cluster, scheduler, pace } = driver;
  const { roles, servers } = scheduler;
  if (roles.membership.members.length < 3) return;
  const node = driver.pick([roles.leader!, driver.pick(roles.membership.members)]);
  driver.attempt({ type: 'cut', links: directionsWhere(servers, (from, to) => from === node || to === node) });
  yield* driver.sleep(2 * pace.timeout);
  cluster.refreshViews(new Set([node]));
  if (cluster.views.get(node)!.leading)
    driver.fail(LIVENESS, `${nameOf(node)} still leads ${seconds(2 * pace.timeout)} after it was cut off`);
  yield* settle(driver, plan);
  const { leader } = roles;
  driver.attempt({ type: 'mend' });
  yield* mustCatchUp(driver, node, 'its links were mended');
  if (roles.leader !== leader)
    driver.fail(LIVENESS, `${nameOf(leader!)} stopped leading when ${nameOf(node)} came back`);
}

function* handOver(driver: Driver): Task {
  const { roles } = driver.scheduler;
  const [from, to] = [roles.leader!, driver.pick(roles.membership.members)];
  const limit = RESPONSE_ROUND_TRIPS * driver.pace.roundTrip;
  driver.ask(from, { type: 'transfer', to });
  let isConfirmed = false;
  const isDone = yield* driver.until(() => {
    isConfirmed ||= driver.recentEvents.some((event) => event.type === 'reply' && event.reply.ok);
    return isConfirmed && roles.leader === to;
  }, limit);
  if (!isDone)
    driver.fail(RESPONSE_TIME, `${nameOf(from)} did not hand over to ${nameOf(to)} within ${seconds(limit)}`);
}

function* wipe(driver: Driver, plan: AnyFuzzProfile): Task {
  yield* outage(driver, plan, 'erased');
}

function* outage(driver: Driver, plan: AnyFuzzProfile, disk: 'kept' | 'erased' = 'kept'): Task {
  const { members } = driver.scheduler.roles.membership;
  if (members.length < 3) return;
  const node = driver.pick(members);
  driver.attempt({ type: 'crash', node, point: 'now' });
  yield* settle(driver, plan);
  driver.attempt({ type: 'restart', node, disk });
  yield* mustCatchUp(driver, node, disk === 'kept' ? 'its restart' : 'its restart with an empty disk');
}
