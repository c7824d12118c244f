/** The nemesis for a user's program, which takes only lin-kv requests and cannot be told to campaign. */
import { clientsOf } from '#cluster/setup/run.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import type { KvOperation } from '#protocols/program/lin-kv.ts';
import type { ObservedResult, Operation } from '#protocols/log-service/operation.ts';
import { nextInteger, shuffled } from '#util/random.ts';
import type { SendEvent, Task } from '../../deep/driver.ts';
import { Nemesis } from '../../deep/nemesis.ts';
import { Cuts } from './cuts.ts';
import type { ProgramDriver } from './driver.ts';

/** Above the values of the clients' own load, so that a read tells which write it saw. */
const VALUE_FIRST = 1001;
/** Keys for writes that only lengthen the log. They are never read, so they cost the history check little. */
const FILLER = { first: 10, count: 20 };
/** How many timeouts an election may take, split votes included. */
export const ELECTION_TIMEOUTS = 5;

export class ProgramNemesis extends Nemesis {
  declare readonly driver: ProgramDriver;
  /** The last confirmed value of each key. The key that was written last comes last. */
  private readonly confirmed = new Map<string, string>();
  /** The number of each client's latest request. */
  private readonly requests = new Map<NodeId, number>();
  private readonly cuts: Cuts;
  private readonly keys: number;
  private nextValue = VALUE_FIRST;

  constructor(driver: ProgramDriver, keys: number) {
    super(driver, 'fixed');
    this.cuts = new Cuts(driver);
    this.keys = keys;
    driver.start(this.watchClients());
  }

  override get leader(): NodeId {
    return this.driver.leader ?? this.anyServer;
  }

  /** The other servers, in random order. */
  others(...nodes: NodeId[]): NodeId[] {
    const { random, scheduler } = this.driver;
    return shuffled(random, scheduler.header.nodes).filter((node) => !nodes.includes(node));
  }

  override write(server: NodeId): void {
    const key = String(nextInteger(this.driver.random, 1, this.keys));
    const [value, expected] = [String(this.nextValue++), this.confirmed.get(key)];
    const swaps = expected !== undefined && this.driver.chance(0.3);
    this.operate(server, swaps ? { type: 'cas', key, expected, value } : { type: 'put', key, value });
  }

  put(server: NodeId, key: string): void {
    this.operate(server, { type: 'put', key, value: String(this.nextValue++) });
  }

  /** Lengthens a server's log. @returns false if a reply was awaited in vain */
  *fill(server: NodeId, entries: number, awaitsReply = true): Task<boolean> {
    const { driver } = this;
    for (let left = entries; left > 0; left--) this.put(server, String(FILLER.first + (this.nextValue % FILLER.count)));
    if (awaitsReply) return yield* this.reply(server, 2 * driver.pace.timeout);
    yield* driver.sleep(5 * driver.scheduler.router.latencyMin);
    return true;
  }

  /** Holds the matching packets of the next `time` µs. Returns a growing list of their numbers. */
  holdFor(time: number, matches: (sent: SendEvent) => boolean): number[] {
    const end = this.driver.now + time;
    return this.holdBack(matches, () => this.driver.now <= end);
  }

  /** Delivers held packets one by one: as they were sent, or in another order. */
  *release(packets: readonly number[]): Task {
    const { driver } = this;
    for (const packet of driver.chance(0.6) ? packets : shuffled(driver.random, packets)) {
      this.handle([packet], 'deliver');
      yield* driver.sleep(1);
    }
  }

  override read(server: NodeId): void {
    this.operate(server, { type: 'get', key: [...this.confirmed.keys()].at(-1) ?? '1' });
  }

  override operate(server: NodeId, operation: Operation): void {
    this.driver.ask(this.clientOf(server), { type: 'operate', operation, server });
  }

  /** Waits for the reply to the latest request to this server, for a few round trips and `longer` µs. */
  *reply(server: NodeId, longer = 0): Task<boolean> {
    const { driver } = this;
    const client = this.clientOf(server);
    const { roundTrip, timeout } = driver.pace;
    const hasReply = (): boolean =>
      driver.recentEvents.some((one) => one.type === 'reply' && one.request === this.requests.get(client));
    // A proposer may be refused once, and back off.
    return yield* driver.until(hasReply, 6 * roundTrip + longer + (driver.hasLeaders ? 0 : timeout));
  }

  *commit(server: NodeId): Task {
    this.write(server);
    yield* this.reply(server);
  }

  /** Reads every written key, before later writes hide a lost one. */
  *audit(server: NodeId): Task {
    for (const key of this.confirmed.size > 0 ? this.confirmed.keys() : ['1'])
      this.operate(server, { type: 'get', key });
    yield* this.reply(server);
  }

  override cut(isCut: (from: NodeId, to: NodeId) => boolean): () => void {
    return this.cuts.close(isCut);
  }

  isolate(side: readonly NodeId[]): () => void {
    return this.cut((from, to) => side.includes(from) !== side.includes(to));
  }

  /** Restarts a server at once. The messages that it has sent stay in flight. */
  reboot(node: NodeId): void {
    const { driver } = this;
    if (driver.attempt({ type: 'crash', node, point: 'now' })) driver.attempt({ type: 'restart', node, disk: 'kept' });
  }

  /** Restarts a server between its next early message and the save that follows it. A slow disk opens that gap. */
  *crashInSave(node: NodeId): Task {
    const { driver } = this;
    if (!driver.allows('crash')) return;
    const slowDisk = (sync: number): boolean =>
      driver.force({ type: 'fault', node, fault: 'slow-disk', settings: { sync } });
    const isSaving = (): boolean => driver.steps.some((step) => step.node === node && step.savesLate);
    slowDisk(2 * driver.scheduler.router.latencyMin);
    const isCaught = yield* driver.until(isSaving, 3 * driver.pace.roundTrip);
    slowDisk(0);
    if (isCaught) this.reboot(node);
  }

  /** Makes a server start a round early, if anything can: a request without leaders, or else its timer. */
  hurry(node: NodeId): void {
    const { driver } = this;
    const timer = driver.timers.get(node);
    if (!driver.hasLeaders) return driver.chance(0.6) ? this.write(node) : this.read(node);
    if (timer !== undefined && driver.chance(0.5)) driver.attempt({ type: 'fire', node, timer });
  }

  /** Waits until one of these servers is elected. Returns it before its first messages arrive, or null on timeout. */
  *election(among: readonly NodeId[]): Task<NodeId | null> {
    const { driver } = this;
    const winner = (): NodeId | null => driver.elected.find((node) => among.includes(node)) ?? null;
    if (among.length > 0) this.hurry(among[0]!);
    yield* driver.until(() => winner() !== null, ELECTION_TIMEOUTS * driver.pace.timeout);
    return winner();
  }

  /** Silences the leader until a timer runs out, and keeps the replies from every candidate but this one. */
  override *elect(candidate: NodeId): Task<boolean> {
    const { driver, leader } = this;
    if (!driver.hasLeaders) return (yield* this.election([candidate])) !== null;
    if (leader === candidate) return false;
    const mend = this.cut((from) => from === leader);
    this.hurry(candidate);
    const isOver = (): boolean => {
      for (const { node } of driver.campaigns) if (node !== candidate) driver.start(this.deafenBriefly(node));
      return driver.elected.length > 0;
    };
    yield* driver.until(() => isOver() || driver.sends(candidate, 'phase1'), ELECTION_TIMEOUTS * driver.pace.timeout);
    mend();
    return driver.elected.length > 0 || (yield* driver.until(isOver, 3 * driver.pace.timeout));
  }

  private *deafenBriefly(node: NodeId): Task {
    const mend = this.cut((_, to) => to === node);
    yield* this.driver.sleep(this.driver.pace.roundTrip);
    mend();
  }

  /** The client that stays on the server's side of a partition. */
  private clientOf(server: NodeId): NodeId {
    const { clients } = this.driver.scheduler.header;
    return clientsOf(clients)[(server - 1) % clients]!;
  }

  private *watchClients(): Task {
    const asked = new Map<string, string>();
    for (; ; yield Infinity) {
      for (const event of this.driver.recentEvents) {
        if (event.type === 'request') this.requests.set(event.node, event.request);
        if (event.type === 'invoke') asked.set(`${event.node} ${event.session}`, event.operation);
        if (event.type !== 'return') continue;
        const operation = JSON.parse(asked.get(`${event.node} ${event.session}`)!) as KvOperation;
        const { type } = JSON.parse(event.result) as ObservedResult;
        if (operation.type === 'get' || (type !== 'done' && type !== 'swapped')) continue;
        if (Number(operation.key) >= FILLER.first) continue;
        this.confirmed.delete(operation.key);
        this.confirmed.set(operation.key, operation.value);
      }
    }
  }
}
