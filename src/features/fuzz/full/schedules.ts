/** Schedules that target reads which bypass the log. They need a healthy cluster, so deep/ambushes.ts is not used. */
import type { NodeId } from '#protocols/kit/protocol.ts';
import type { Driver, SendEvent, Task } from '../deep/driver.ts';
import { Nemesis } from '../deep/nemesis.ts';
import { split } from '../deep/schedules.ts';
import { hasMembership } from '../sample-log.ts';
import type { Extension } from './extension.ts';

const QUORUM_READ = [{ type: 'get', key: 'x' }, { reads: 'quorum' }] as const;

/** Replaces a run's fault schedules with the read schedules. */
export const withReadSchedules: Extension = (_random, run, { timed, transferMessage }) => {
  const { header, steering } = run;
  if (steering === undefined || !hasMembership(header)) return run;
  const playing = (schedule: (nemesis: Nemesis, leader: NodeId) => Task) => ({
    ...run,
    steering: { ...steering, start: (driver: Driver) => driver.start(repeat(new Nemesis(driver, 'fixed'), schedule)) },
  });
  if (timed?.(header.config) !== true) return playing(oldAnswers);
  if (transferMessage === undefined) return run;
  return playing((nemesis, leader) => lateTransfer(nemesis, leader, transferMessage));
};

function* repeat(nemesis: Nemesis, schedule: (nemesis: Nemesis, leader: NodeId) => Task): Task {
  const { driver } = nemesis;
  const { roles } = driver.scheduler;
  for (;;) {
    if (roles.leader === null) yield* nemesis.elect(nemesis.anyServer);
    yield* driver.sleep(2 * driver.pace.roundTrip);
    if (roles.leader !== null) yield* schedule(nemesis, roles.leader);
  }
}

/**
 * The transfer message arrives only after the transfer has timed out and the leader has renewed its lease. Voters
 * ignore leases in such an election, so the old leader must not rely on its lease.
 */
function* lateTransfer(nemesis: Nemesis, leader: NodeId, message: string): Task {
  const { driver } = nemesis;
  const { roundTrip, timeout } = driver.pace;
  let isWaiting = true;
  const order = nemesis.holdBack(
    ({ kind }) => driver.scheduler.protocol.messages[kind]!.name === message,
    () => isWaiting,
  );
  driver.ask(leader, { type: 'transfer', to: split(nemesis, leader).rival });
  yield* driver.sleep(timeout + roundTrip);
  isWaiting = false;
  const mend = nemesis.cut((_, to) => to === leader);
  nemesis.handle(order, 'deliver');
  if (yield* driver.until(() => driver.elected.length > 0, 4 * roundTrip)) yield* nemesis.probe(nemesis.leader, leader);
  mend();
}

/**
 * The answers to two rounds of heartbeats reach a leader only after its successor has completed a write and a client
 * has asked it for a read. They were sent before the read, so they must not confirm it. Packets are held and no link is
 * cut, because a cut would break the connections that carry them.
 */
function* oldAnswers(nemesis: Nemesis, leader: NodeId): Task {
  const { driver } = nemesis;
  const { roundTrip, timeout } = driver.pace;
  const { servers, protocol } = driver.scheduler;
  const others = servers.filter((node) => node !== leader);
  const isAnswer = ({ node, to }: SendEvent): boolean => to === leader && others.includes(node);
  const isFromLeader = ({ node, to }: SendEvent): boolean => node === leader && others.includes(to);
  const sendsHeartbeat = (): boolean =>
    driver.sent.some((sent) => isFromLeader(sent) && protocol.messages[sent.kind]!.routine === true);
  let isApart = true;
  const held = [nemesis.holdBack(isAnswer, () => isApart)];
  // With a slow clock, the leader sends one more heartbeat on time, and then neither sends others nor steps down.
  driver.attempt({ type: 'fault', node: leader, fault: 'clock', settings: { rate: 1 / 16 } });
  try {
    nemesis.operate(leader, ...QUORUM_READ);
    for (let rounds = 0; rounds < 2; rounds++) yield* driver.until(sendsHeartbeat, timeout / 2);
    yield* driver.sleep(roundTrip);
    const answers = held[0]!.slice();
    held.push(nemesis.holdBack(isFromLeader, () => isApart));
    for (const node of others) if (driver.chance(0.8)) driver.ask(node, { type: 'campaign' });
    if (!(yield* nemesis.elect(split(nemesis, leader).rival, { mayHandOver: false }))) return;
    yield* nemesis.probe(nemesis.leader, leader);
    nemesis.operate(leader, ...QUORUM_READ);
    yield* driver.sleep(roundTrip);
    nemesis.handle(answers, 'deliver');
    yield* driver.sleep(roundTrip);
  } finally {
    isApart = false;
    nemesis.handle(held.flat(), 'deliver');
    driver.attempt({ type: 'fault', node: leader, fault: 'clock', settings: { rate: 1 } });
  }
}
