/** Fault and request primitives for the schedules, named after Jepsen's nemesis. */
import { foundersOf } from '#cluster/setup/deployment.ts';
import { clientsOf } from '#cluster/setup/run.ts';
import { directionsWhere } from '#cluster/network/topology.ts';
import { isClient, type NodeId } from '#protocols/kit/protocol.ts';
import { nextInteger } from '#util/random.ts';
import type { ClientConfig } from '#protocols/log-service/client/config.ts';
import type { Operation } from '#protocols/log-service/operation.ts';
import type { MembershipMode } from '../kinds.ts';
import type { Driver, SendEvent, Task } from './driver.ts';

/**
 * The highest slot that proposals use. It is low because liveness is judged from the nodes' views, which show only a
 * limited number of decided slots.
 */
const SLOTS_MAX = 8;

export class Nemesis {
  readonly driver: Driver;
  readonly members: MembershipMode;
  /** An initial server that is never removed, so clients always know a member. Only this server may lose its disk. */
  readonly anchor: NodeId;
  private values = 0;
  private proposer: NodeId | null = null;

  constructor(driver: Driver, members: MembershipMode) {
    this.driver = driver;
    this.members = members;
    this.anchor = driver.pick(foundersOf(driver.scheduler.header));
  }

  get anyServer(): NodeId {
    return this.driver.pick(this.driver.scheduler.servers);
  }

  /** The leader; without one, the latest proposer or any server. */
  get leader(): NodeId {
    return this.driver.scheduler.roles.leader ?? this.proposer ?? this.anyServer;
  }

  write(server: NodeId): void {
    const { driver } = this;
    const { protocol, slotNext } = driver.scheduler;
    const value = `w${++this.values}`;
    if (protocol.propose === null) return this.operate(server, { type: 'put', key: 'x', value });
    // Usually propose in the next slot. Sometimes use the previous slot, whose value the proposer must adopt, or a
    // later slot, which leaves a gap.
    const near = Math.max(1, slotNext + driver.pick([-1, -1, 0, 0, 0, 0, 2]));
    const slot = near <= SLOTS_MAX ? near : nextInteger(driver.random, 1, SLOTS_MAX);
    if (driver.attempt({ type: 'propose', node: server, slot, value })) this.proposer = server;
  }

  burst(server: NodeId): void {
    for (let left = nextInteger(this.driver.random, 1, 3); left > 0; left--) this.write(server);
  }

  /** Issues a read. Log reads are mostly replaced by quorum reads, which are more likely to expose bugs. */
  read(server: NodeId): void {
    const { reads } = this.driver.scheduler.config as Partial<ClientConfig>;
    this.operate(
      server,
      { type: 'get', key: 'x' },
      reads === 'log' && this.driver.chance(0.7) ? { reads: 'quorum' } : {},
    );
  }

  operate(server: NodeId, operation: Operation, options = {}): void {
    const { driver } = this;
    const { clients } = driver.scheduler.header;
    if (clients > 0) driver.ask(driver.pick(clientsOf(clients)), { type: 'operate', operation, server, ...options });
  }

  /** Completes a write at one server, then reads at another, which must not answer with the older value. */
  *probe(writer: NodeId, reader: NodeId): Task {
    const { driver } = this;
    this.write(writer);
    const isAnswered = (): boolean =>
      driver.recentEvents.some((event) => event.type === 'reply' && isClient(event.node));
    yield* driver.until(isAnswered, 4 * driver.pace.roundTrip);
    this.read(reader);
    yield* driver.sleep(driver.pace.roundTrip / 2);
  }

  /**
   * Alternates writes and local reads on a key private to one client. These are linearizable if the client reads its
   * own writes.
   */
  *readOwnWrites(): Task {
    const { driver } = this;
    const client = driver.pick(clientsOf(driver.scheduler.header.clients));
    const key = 'own';
    for (;;) {
      yield* driver.linger(2 * driver.pace.timeout);
      driver.ask(client, { type: 'operate', operation: { type: 'put', key, value: `w${++this.values}` } });
      yield* driver.until(
        () => driver.recentEvents.some((event) => event.type === 'reply' && event.node === client),
        Infinity,
      );
      driver.ask(client, { type: 'operate', operation: { type: 'get', key }, server: this.anyServer, reads: 'local' });
    }
  }

  /** Makes a server campaign until any server is elected. Returns false on timeout. */
  *elect(candidate: NodeId, { mayHandOver = true } = {}): Task<boolean> {
    const { driver } = this;
    const { timeout, roundTrip } = driver.pace;
    const { protocol, roles } = driver.scheduler;
    if (!protocol.leaders) {
      this.write(candidate);
      yield* driver.sleep(roundTrip * driver.pick([0, 0.5, 1]));
      return true;
    }
    const handover = { type: 'transfer', to: candidate };
    if (mayHandOver && roles.leader !== null && driver.chance(0.5)) driver.ask(roles.leader, handover);
    for (const end = driver.now + 2.5 * timeout; driver.now < end;) {
      driver.ask(candidate, { type: 'campaign' });
      if (yield* driver.until(() => driver.elected.length > 0, driver.pick([3, 8]) * roundTrip)) return true;
    }
    return false;
  }

  /** Cuts directed links between servers, and returns a function that mends them. */
  cut(isCut: (from: NodeId, to: NodeId) => boolean): () => void {
    const { driver } = this;
    const links = directionsWhere(driver.scheduler.servers, isCut);
    const isDone = links.length > 0 && driver.attempt({ type: 'cut', links });
    return () => void (isDone && driver.attempt({ type: 'mend', links }));
  }

  /** Holds matching packets while `isOn`. Returns a growing list of their numbers. */
  holdBack(matches: (sent: SendEvent) => boolean, isOn: () => boolean): number[] {
    const { driver } = this;
    const held: number[] = [];
    const holding = function* (): Task {
      for (; isOn(); yield Infinity) {
        for (const { packet } of driver.sent.filter(matches))
          if (driver.attempt({ type: 'packet', packet, action: 'hold', by: 1_000_000 })) held.push(packet);
      }
    };
    driver.start(holding());
    return held;
  }

  handle(packets: readonly number[], action: 'hold' | 'deliver' | 'drop' | 'duplicate'): void {
    for (const packet of packets) this.driver.attempt({ type: 'packet', packet, action, by: 1_000_000 });
  }

  /** Crashes a server, now or within its next step, and restarts it after at most `most` µs. */
  *bounce(node: NodeId, most: number): Task {
    const { driver, members, anchor } = this;
    const point = driver.pick(['now', 'now', 'after-save', 'after-step'] as const);
    if (!driver.attempt({ type: 'crash', node, point })) return;
    try {
      if (point !== 'now') yield* driver.until(() => !driver.isUp(node), driver.pace.roundTrip);
    } finally {
      driver.attempt({ type: 'crash', node, point: 'now' });
    }
    yield* driver.linger(most);
    const mayErase = members === 'open' || (members === 'erased' && node === anchor);
    driver.attempt({ type: 'restart', node, disk: mayErase && driver.chance(0.4) ? 'erased' : 'kept' });
  }

  /** Asks a server to remove some members, and to take back some that were removed. */
  changeMembers(server: NodeId): void {
    if (this.members !== 'changing' && this.members !== 'open') return;
    const { driver, anchor } = this;
    const { servers, roles } = driver.scheduler;
    const { members } = roles.membership;
    const some = [this.anyServer, ...servers.filter((node) => driver.chance(members.includes(node) ? 0.15 : 0.5))];
    const add = some.filter((node) => !members.includes(node));
    const remove = some.filter((node) => members.includes(node) && node !== anchor);
    driver.ask(server, { type: 'change-members', add, remove });
  }
}
