/** Raft servers that a test steps by hand: a single server, or a cluster that checks every invariant. */
import { fail } from 'node:assert';
import { ENGINE_VERSION } from '#protocols/kit/engine.ts';
import { CLIENT_FIRST, isClient, type Effect, type Input, type NodeId, type Saved } from '#protocols/kit/protocol.ts';
import { raftInvariants } from '#protocols/raft/checks/invariants.ts';
import type { RaftConfig, RaftRequest } from '#protocols/raft/machine/config.ts';
import { termAt } from '#protocols/raft/machine/log.ts';
import type { Entry, RaftMessage } from '#protocols/raft/machine/messages.ts';
import { raft } from '#protocols/raft/machine/raft.ts';
import type { ServerState } from '#protocols/raft/machine/state.ts';
import type { RaftReplica } from '#protocols/raft/machine/view.ts';
import { NO_OP, type LogCommand } from '#protocols/log-service/command.ts';
import type { Operation, ReadMode } from '#protocols/log-service/operation.ts';

export type Effects = Effect<RaftMessage>[];
type RaftInput = Input<RaftMessage, RaftRequest>;
type Watcher = (node: NodeId, input: RaftInput, effects: Effects) => void;

export const BASIC = { preVote: false, checkQuorum: false };

export class Server {
  state: ServerState;
  readonly id: NodeId;
  readonly disk = new Map<string, Saved>();
  private readonly founders: readonly NodeId[];
  private readonly config: RaftConfig;
  private readonly watch: Watcher | undefined;
  private incarnation = 0;
  private requests = 0;

  constructor(id: NodeId, count: number, config: object = {}, watch?: Watcher) {
    this.id = id;
    this.founders = Array.from({ length: count }, (_, i) => i + 1);
    this.config = raft.config(config, this.founders);
    this.watch = watch;
    this.state = this.fresh();
    this.step({ type: 'start', stored: [] });
  }

  receives(from: NodeId, message: RaftMessage): Effects {
    return this.step({ type: 'message', from, message });
  }

  fires(name: string): Effects {
    return this.step({ type: 'timer', name });
  }

  asked(request: object): Effects {
    return this.step({ type: 'request', id: ++this.requests, request: raft.request(request) });
  }

  clientAsks(operation: Operation, sequence = 1, reads: ReadMode | null = null): Effects {
    return this.receives(CLIENT_FIRST, {
      type: 'request',
      client: CLIENT_FIRST,
      session: 1,
      sequence,
      operation,
      reads,
      hops: 0,
    });
  }

  /** Crashes and restarts from the disk, or with `erased` from an empty one. */
  restarts(erased = false): Effects {
    if (erased) this.disk.clear();
    this.state = this.fresh();
    return this.step({ type: 'start', stored: [...this.disk.values()] });
  }

  /** Appends one entry for each of these terms, all sent by `from`. */
  takes(from: NodeId, ...terms: readonly number[]): this {
    terms.forEach((term, i) => this.receives(from, append(term, i, terms[i - 1] ?? 0, [entry(term)])));
    return this;
  }

  leads(...voters: readonly NodeId[]): Effects {
    const [question] = sent(this.fires('election'), 'pre-vote');
    if (question !== undefined) {
      const { term } = question.message;
      for (const voter of voters)
        this.receives(voter, { type: 'pre-voted', term, diskId: 1, granted: true, own: term - 1 });
    }
    const { term } = this.state;
    return voters.flatMap((voter) => this.receives(voter, vote(term)));
  }

  get terms(): number[] {
    const { compacted, last } = this.state;
    return Array.from({ length: last - compacted }, (_, i) => termAt(this.state, compacted + 1 + i)!);
  }

  get replica(): RaftReplica {
    return raft.view(this.state).replica as RaftReplica;
  }

  private fresh(): ServerState {
    const { id: node, founders: nodes, config } = this;
    const incarnation = ++this.incarnation;
    const peers = [...new Set([...nodes, node])];
    return raft.init({
      engine: ENGINE_VERSION,
      node,
      nodes,
      peers,
      clients: [],
      incarnation,
      config,
      seed: 10 * node + incarnation,
    }) as ServerState;
  }

  private step(input: RaftInput): Effects {
    const effects = raft.step(this.state, input);
    for (const effect of effects) {
      if (effect.type !== 'save') continue;
      for (const record of effect.records) {
        if (record.value === null) this.disk.delete(record.key);
        else this.disk.set(record.key, record);
      }
    }
    this.watch?.(this.id, input, effects);
    return effects;
  }
}

interface Packet {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: RaftMessage;
}

const ELECTION: readonly RaftMessage['type'][] = ['pre-vote', 'pre-voted', 'request-vote', 'vote', 'refuse'];

/** Servers and the packets between them. A violated invariant fails the test. */
export class Cluster {
  readonly clientMessages: RaftMessage[] = [];
  private readonly servers = new Map<NodeId, Server>();
  private readonly count: number;
  private readonly config: object;
  private readonly facts;
  private packets: Packet[] = [];
  private seq = 0;

  constructor(count: number, config: object = {}) {
    this.count = count;
    this.config = config;
    const nodes = Array.from({ length: count }, (_, i) => i + 1);
    this.facts = raftInvariants.create(nodes, raft.config(config, nodes), ENGINE_VERSION);
    for (const node of nodes) this.adds(node);
  }

  n(node: NodeId): Server {
    return this.servers.get(node)!;
  }

  adds(node: NodeId): Server {
    const server = new Server(node, this.count, this.config, (id, input, effects) => this.witness(id, input, effects));
    this.servers.set(node, server);
    return server;
  }

  /** Runs an election that only `voters` see. The new leader's messages stay in flight. */
  elects(node: NodeId, ...voters: readonly NodeId[]): this {
    this.n(node).fires('election');
    return this.carry([node, ...voters], ELECTION);
  }

  /** Delivers the packets in flight from one server to another, but not the responses. */
  delivers(from: NodeId, to: NodeId): this {
    const arriving = this.packets.filter((packet) => packet.from === from && packet.to === to);
    this.packets = this.packets.filter((packet) => !arriving.includes(packet));
    for (const { message } of arriving) this.n(to).receives(from, message);
    return this;
  }

  /** Delivers packets between these servers until none is left, and drops all others. */
  connects(...nodes: readonly NodeId[]): this {
    this.carry(nodes.length > 0 ? nodes : [...this.servers.keys()], null);
    this.packets = [];
    return this;
  }

  get inFlight(): readonly Packet[] {
    return this.packets;
  }

  get leaders(): NodeId[] {
    return [...this.servers.values()].filter(({ state }) => state.mode === 'leader').map(({ id }) => id);
  }

  private carry(among: readonly NodeId[], types: readonly RaftMessage['type'][] | null): this {
    const isCarried = ({ from, to, message }: Packet): boolean =>
      among.includes(from) && among.includes(to) && (types?.includes(message.type) ?? true);
    for (let at = this.packets.findIndex(isCarried); at >= 0; at = this.packets.findIndex(isCarried)) {
      const [{ from, to, message }] = this.packets.splice(at, 1) as [Packet];
      this.n(to).receives(from, message);
    }
    return this;
  }

  private witness(node: NodeId, input: RaftInput, effects: Effects): void {
    if (input.type === 'message' && input.message.type === 'request' && isClient(input.from)) {
      const { session, sequence, operation } = input.message;
      this.observe({
        node: input.from,
        effect: { type: 'invoke', session, sequence, operation: JSON.stringify(operation) },
      });
    }
    this.observe({ node, input });
    for (const effect of effects) {
      this.observe({ node, effect });
      if (effect.type !== 'send') continue;
      if (isClient(effect.to)) this.clientMessages.push(effect.message);
      else this.packets.push({ from: node, to: effect.to, message: effect.message });
    }
  }

  private observe(
    fact:
      | { readonly node: NodeId; readonly input: RaftInput }
      | { readonly node: NodeId; readonly effect: Effects[number] },
  ): void {
    const violation = raftInvariants.observe(this.facts, { seq: ++this.seq, ...fact });
    if (violation !== null) fail(`${violation.check}: ${violation.text}`);
  }
}

export function put(key: string, value: string): Operation {
  return { type: 'put', key, value };
}

export function entry(term: number, command: LogCommand = NO_OP): Entry {
  return { term, leader: 1, command };
}

export function members(...nodes: readonly NodeId[]): LogCommand {
  return { type: 'members', members: nodes.map((node) => ({ node, diskId: 1 })) };
}

export function append(term: number, prevIndex: number, prevTerm: number, entries: readonly Entry[], commit = 0) {
  return { type: 'append-entries', term, prevIndex, prevTerm, entries, commit } as const;
}

export function appended(term: number, upTo: number, diskId = 1) {
  return { type: 'appended', term, diskId, upTo } as const;
}

export function heartbeat(term: number, round = 1, commit = 0, lease = 0) {
  return { type: 'heartbeat', term, commit, round, lease } as const;
}

export function alive(term: number, round: number, diskId = 1) {
  return { type: 'alive', term, diskId, round } as const;
}

export function requestVote(term: number, lastIndex = 0, lastTerm = 0, transfer = false) {
  return { type: 'request-vote', term, diskId: 1, lastIndex, lastTerm, transfer } as const;
}

export function vote(term: number, diskId = 1) {
  return { type: 'vote', term, diskId } as const;
}

export function sent<T extends RaftMessage['type']>(effects: Effects, type: T) {
  return effects.flatMap((effect) => {
    if (effect.type !== 'send' || effect.message.type !== type) return [];
    return [{ to: effect.to, message: effect.message as Extract<RaftMessage, { type: T }> }];
  });
}

/** The committed entries, as `index value`. */
export function committed(effects: Effects): string[] {
  return effects.flatMap((effect) => (effect.type === 'chosen' ? [`${effect.slot} ${effect.value}`] : []));
}

export function savedBefore(effects: Effects, type: RaftMessage['type']): boolean {
  const save = effects.findIndex((effect) => effect.type === 'save');
  const first = effects.findIndex((effect) => effect.type === 'send' && effect.message.type === type);
  return save >= 0 && first > save;
}
