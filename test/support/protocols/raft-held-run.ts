/**
 * A fully checked Raft run in which the test delivers each packet between servers and fires each timer. Client packets
 * arrive at once.
 */
import { checkHistory, LINEARIZABILITY } from '#cluster/checks/linearizability/check.ts';
import { historyOf } from '#cluster/checks/linearizability/history.ts';
import type { Command } from '#cluster/commands/commands.ts';
import type { CrashPoint } from '#cluster/events/events.ts';
import { createHeader } from '#cluster/setup/run.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import type { Mutant } from '#protocols/kit/mutants/mutant.ts';
import { CLIENT_FIRST, isClient, type NodeId } from '#protocols/kit/protocol.ts';
import type { RaftMessage } from '#protocols/raft/machine/messages.ts';
import { raft } from '#protocols/raft/machine/raft.ts';
import type { ReadMode } from '#protocols/log-service/operation.ts';
import { eventsOf } from '../events.ts';

type MessageType = RaftMessage['type'];

interface Packet {
  readonly packet: number;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly type: MessageType;
}

/** A timer duration longer than any test, so that the timer never fires by itself. */
const NEVER = 1_000_000_000;
/** The time between two actions, µs. */
const TICK = 1_000;

const CONFIG = {
  ...{ heartbeat: NEVER, retryAfter: NEVER, clientTimeout: NEVER, electionMin: NEVER, electionMax: 3 * NEVER },
  ...{ preVote: false, checkQuorum: false, snapshotEvery: 0, snapshotKeep: 0, load: { sessions: 0 } },
};

export class HeldRun {
  private readonly cluster: InlineCluster;
  private packets: Packet[] = [];
  private mark;

  constructor(nodes: number, mutant: Mutant | null, config: object = {}) {
    const header = createHeader(raft, { nodes, clients: 1, seed: 1, config: { ...CONFIG, ...config } });
    this.cluster = new InlineCluster(header, { protocol: mutant?.change(raft) ?? raft });
    this.mark = this.cluster.scheduler.log.mark();
    this.does({ type: 'hold', on: true });
  }

  does(command: Command): this {
    this.cluster.command(command);
    this.advance();
    return this.deliverMatching(({ from, to }) => isClient(from) || isClient(to));
  }

  fires(node: NodeId, timer: string): this {
    return this.does({ type: 'fire', node, timer });
  }

  /** Fires the election timer. Without PreVote, the server requests votes for the next term. */
  campaigns(node: NodeId): this {
    return this.fires(node, 'election');
  }

  /** Makes `node` campaign and receive the votes of `voters`. The first entry of its term stays in flight. */
  elects(node: NodeId, ...voters: readonly NodeId[]): this {
    this.campaigns(node);
    for (const voter of voters) this.arrives(node, voter, 'request-vote').arrives(voter, node, 'vote');
    return this;
  }

  /** Delivers the latest message of this type, if any. */
  arrives(from: NodeId, to: NodeId, type: MessageType): this {
    this.delays(from, to, type)();
    return this;
  }

  /** Like `arrives`, but delivers when the returned function is called. */
  delays(from: NodeId, to: NodeId, type: MessageType): () => void {
    const at = this.packets.findLastIndex((one) => one.from === from && one.to === to && one.type === type);
    const [packet] = at < 0 ? [] : this.packets.splice(at, 1);
    return () => {
      if (packet !== undefined) this.deliver(packet);
    };
  }

  connects(...nodes: readonly NodeId[]): this {
    return this.deliverMatching(({ from, to }) => nodes.includes(from) && nodes.includes(to));
  }

  /** Makes the leader resend unacknowledged entries, which takes two retry timeouts. */
  resends(node: NodeId): this {
    return this.fires(node, 'retry').fires(node, 'retry');
  }

  puts(server: NodeId, value: string): this {
    return this.does({
      type: 'request',
      node: CLIENT_FIRST,
      request: { type: 'operate', operation: { type: 'put', key: 'x', value }, server },
    });
  }

  gets(server: NodeId, reads: ReadMode): this {
    return this.does({
      type: 'request',
      node: CLIENT_FIRST,
      request: { type: 'operate', operation: { type: 'get', key: 'x' }, server, reads },
    });
  }

  crashes(node: NodeId, point: CrashPoint = 'now'): this {
    return this.does({ type: 'crash', node, point });
  }

  restarts(node: NodeId, disk: 'kept' | 'erased' = 'kept'): this {
    return this.does({ type: 'restart', node, disk });
  }

  get failed(): string[] {
    const events = eventsOf(this.cluster.scheduler.log);
    const checks = events.flatMap((event) => (event.type === 'violation' ? [event.check] : []));
    const { type } = checkHistory(historyOf(events));
    return [...new Set([...checks, ...(type === 'violation' ? [LINEARIZABILITY] : [])])];
  }

  get leaders(): string[] {
    return eventsOf(this.cluster.scheduler.log).flatMap((event) =>
      event.type === 'lead' && event.on ? [`n${event.node} ${event.rank.round}`] : [],
    );
  }

  private deliverMatching(which: (packet: Packet) => boolean): this {
    for (let at = this.packets.findIndex(which); at >= 0; at = this.packets.findIndex(which))
      this.deliver(this.packets.splice(at, 1)[0]!);
    return this;
  }

  private deliver({ packet }: Packet): void {
    this.does({ type: 'packet', packet, action: 'deliver', by: 1 });
  }

  private advance(): void {
    const { log } = this.cluster.scheduler;
    this.cluster.runUntil(this.cluster.now + TICK);
    for (const event of eventsOf(log, this.mark)) {
      if (event.type !== 'send') continue;
      const { packet, node: from, to, kind } = event;
      this.packets.push({ packet, from, to, type: raft.messages[kind]!.name as MessageType });
    }
    this.mark = log.mark();
  }
}
