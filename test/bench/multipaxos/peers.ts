/**
 * Drives other JavaScript consensus libraries in one process at full speed, without sockets, disks, timers or
 * serialisation.
 */
import Raft from '@markwylde/liferaft';
import PackagedLog from '@markwylde/liferaft/log.js';
import memdown from 'memdown';
import Paxos from 'paxos';
import type { LiferaftEntry, LiferaftLog, LiferaftNode, LiferaftPacket, PaxosNode } from './modules.ts';

interface Put {
  readonly client: number;
  readonly session: number;
  readonly sequence: number;
  readonly operation: { readonly type: 'put'; readonly key: string; readonly value: string };
}

function put(sequence: number): Put {
  return { client: 16, session: 1001, sequence, operation: { type: 'put', key: 'x1', value: `c1-${sequence}` } };
}

/** A liferaft log without a database, to measure the library alone. */
class ArrayLog implements LiferaftLog {
  committedIndex = 0;
  private readonly node: LiferaftNode;
  private readonly entries: LiferaftEntry[] = [];

  constructor(node: LiferaftNode) {
    this.node = node;
  }

  saveCommand(command: unknown, term: number, index = this.entries.length + 1): Promise<LiferaftEntry> {
    const entry = { term, index, committed: false, responses: [{ address: this.node.address, ack: true }], command };
    this.entries[index - 1] = entry;
    return Promise.resolve(entry);
  }

  has(index: number): Promise<boolean> {
    return Promise.resolve(this.entries[index - 1] !== undefined);
  }

  get(index: number): Promise<LiferaftEntry> {
    return Promise.resolve(this.entries[index - 1]!);
  }

  removeEntriesAfter(index: number): Promise<void> {
    this.entries.length = index;
    return Promise.resolve();
  }

  getLastInfo(): ReturnType<LiferaftLog['getLastInfo']> {
    return this.infoOf(this.entries.length);
  }

  getEntryInfoBefore(entry: LiferaftEntry): ReturnType<LiferaftLog['getLastInfo']> {
    return this.infoOf(entry.index - 1);
  }

  commandAck(index: number, address: string): Promise<LiferaftEntry> {
    const entry = this.entries[index - 1]!;
    if (!entry.responses.some((response) => response.address === address)) entry.responses.push({ address, ack: true });
    return Promise.resolve(entry);
  }

  commit(index: number): Promise<LiferaftEntry> {
    const entry = this.entries[index - 1]!;
    entry.committed = true;
    this.committedIndex = index;
    return Promise.resolve(entry);
  }

  getUncommittedEntriesUpToIndex(index: number): Promise<LiferaftEntry[]> {
    return Promise.resolve(this.entries.slice(this.committedIndex, index).filter(({ committed }) => !committed));
  }

  end(): void {}

  private infoOf(index: number): ReturnType<LiferaftLog['getLastInfo']> {
    const { term } = this.entries[index - 1] ?? this.node;
    return Promise.resolve({ index, term, committedIndex: this.committedIndex });
  }
}

/**
 * Returns commands committed per second, over about `ms` of wall time.
 * @param packaged use liferaft's own log on an in-memory database instead of arrays
 */
export async function liferaft(servers: number, inFlight: number, ms: number, packaged: boolean): Promise<number> {
  // Nothing fails, so no heartbeats or elections are needed.
  const timers = { 'election min': '1 day', 'election max': '2 days', heartbeat: '1 day' };
  const log = packaged ? { Log: PackagedLog, adapter: memdown, path: '' } : { Log: ArrayLog };
  const rafts = Array.from({ length: servers }, (_, i) => new Raft({ address: `n${i + 1}`, ...timers, ...log }));
  for (const raft of rafts) wire(raft, rafts);
  const [leader] = rafts as [LiferaftNode];
  await leader.promote();
  while (leader.state !== Raft.LEADER) await new Promise((resume) => setImmediate(resume));
  let asked = 0;
  const committed = new Set<number>();
  // liferaft takes one command at a time, but does not wait for its commit.
  let asking = Promise.resolve();
  const ask = (): void => {
    const command = put(++asked);
    asking = asking.then(() => leader.command(command));
  };
  const begun = performance.now();
  await new Promise<void>((finish) => {
    leader.on('commit', ({ sequence }) => {
      // liferaft can announce a commit once per acknowledgement, which would multiply the commands in flight.
      if (committed.has(sequence)) return;
      committed.add(sequence);
      if (performance.now() - begun < ms) ask();
      else if (committed.size === asked) finish();
    });
    for (let i = 0; i < inFlight; i++) ask();
  });
  const rate = committed.size / ((performance.now() - begun) / 1000);
  await asking;
  for (const raft of rafts) raft.end();
  return rate;
}

type TakePacket = (packet: LiferaftPacket, reply: (packet?: LiferaftPacket) => void) => Promise<void>;

const inboxes = new WeakMap<LiferaftNode, Promise<void>>();

/** Connects a node to the others. Delivery is serialised, because liferaft's log is not safe for concurrent packets. */
function wire(raft: LiferaftNode, rafts: readonly LiferaftNode[]): void {
  for (const other of rafts) {
    if (other === raft) continue;
    raft.join(other.address, (packet, done) => {
      const before = inboxes.get(other);
      const [take] = other.listeners('data') as [TakePacket];
      const takeInTurn = async (): Promise<void> => {
        await before;
        await take(packet, (reply) => done(undefined, reply));
      };
      inboxes.set(other, takeInTurn());
    });
  }
}

/** Clock ticks for the `paxos` package to settle after a membership change. */
const SETTLE_TICKS = 10;

/** Returns commands committed per second, over about `ms` of wall time. The package runs one proposal at a time. */
export function paxosPackage(servers: number, inFlight: number, ms: number): number {
  const island = new PaxosPackageCluster(servers);
  const { leader } = island;
  let [asked, committed] = [0, 0];
  const entries = leader.log.shifter();
  const begun = performance.now();
  while (performance.now() - begun < ms) {
    for (; asked - committed < inFlight; asked++) leader.enqueue(island.now, 1, put(asked + 1));
    island.pass();
    for (let entry = entries.shift(); entry !== null; entry = entries.shift())
      if (entry.method === 'entry') committed++;
  }
  return committed / ((performance.now() - begun) / 1000);
}

/** A cluster of the `paxos` package. Its clock advances only when all nodes are idle. */
class PaxosPackageCluster {
  now = 0;
  readonly leader: PaxosNode;
  private readonly nodes = new Map<string, { readonly node: PaxosNode; readonly pass: () => boolean }>();

  constructor(servers: number) {
    for (let i = 1; i <= servers; i++) this.add(String(i), servers);
    this.leader = this.nodes.get('1')!.node;
    this.leader.bootstrap(1, this.now, {});
    for (const [id, { node }] of this.nodes) {
      if (node === this.leader) continue;
      node.join(1, Number(id));
      while (!this.leader.embark(this.now, 1, id, Number(id), {}, false).enqueued) this.settle();
      this.settle();
      node.acclimate();
      this.settle();
    }
    this.settle();
    const { majority, minority } = this.leader.government;
    if (majority.length + minority.length !== servers)
      throw new Error('the package paxos has not formed its government');
  }

  pass(): boolean {
    let any = false;
    for (const { pass } of this.nodes.values()) any = pass() || any;
    return any;
  }

  private add(id: string, servers: number): void {
    const node = new Paxos(this.now, id, { parliamentSize: servers, ping: 1, timeout: 3 });
    const outbox = node.outbox.shifter();
    const timers = node.scheduler.events.shifter();
    const pass = (): boolean => {
      node.scheduler.check(this.now);
      for (let timer = timers.shift(); timer !== null; timer = timers.shift()) node.event(timer);
      let any = false;
      for (let sent = outbox.shift(); sent !== null; sent = outbox.shift()) {
        any = true;
        const responses: Record<string, object> = {};
        for (const { to, request } of sent.envelopes)
          responses[to] = copyMutableParts(this.nodes.get(to)!.node.request(this.now, copyMutableParts(request)));
        node.response(this.now, sent.cookie, responses);
      }
      return any;
    };
    this.nodes.set(id, { node, pass });
  }

  private settle(): void {
    for (let tick = 0; tick < SETTLE_TICKS; tick++, this.now++) while (this.pass());
  }
}

/** Copies the parts of a message that the sender mutates later. */
function copyMutableParts<T extends object>(message: T): T {
  const parts = message as { readonly [part: string]: unknown };
  const copied = ['government', 'minimum', 'unreachable', 'acclimating'].filter(
    (part) => typeof parts[part] === 'object',
  );
  const sync = parts['sync'] as { readonly minimum?: object } | undefined;
  return {
    ...message,
    ...Object.fromEntries(copied.map((part) => [part, structuredClone(parts[part])])),
    ...(sync !== undefined && { sync: { ...sync, ...(sync.minimum && { minimum: { ...sync.minimum } }) } }),
  };
}
