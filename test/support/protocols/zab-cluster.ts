/**
 * ZAB servers that a test steps by hand, over ordered connections that can break. A violated invariant fails the test.
 */
import { fail } from 'node:assert';
import { ENGINE_VERSION } from '#protocols/kit/engine.ts';
import {
  CLIENT_FIRST,
  isClient,
  type AnyProtocol,
  type Effect,
  type Input,
  type NodeId,
  type Saved,
} from '#protocols/kit/protocol.ts';
import { mutantNamed } from '#protocols/kits.ts';
import { zabConformance } from '#protocols/zab/checks/conformance.ts';
import { zabInvariants } from '#protocols/zab/checks/invariants.ts';
import type { ZabRequest } from '#protocols/zab/machine/config.ts';
import type { ZabMessage } from '#protocols/zab/machine/messages.ts';
import type { ServerState } from '#protocols/zab/machine/state.ts';
import type { ZabReplica, ZabSlot } from '#protocols/zab/machine/view.ts';
import { zab } from '#protocols/zab/machine/zab.ts';
import type { ReadMode } from '#protocols/log-service/operation.ts';

type ZabInput = Input<ZabMessage, ZabRequest>;
type Fact =
  | { readonly node: NodeId; readonly input: ZabInput }
  | { readonly node: NodeId; readonly effect: Effect<ZabMessage> };
type Kind = ZabMessage['type'];

interface Packet {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: ZabMessage;
}

interface Server {
  state: ServerState | null;
  readonly disk: Map<string, Saved>;
  incarnation: number;
}

export class Cluster {
  readonly clientMessages: ZabMessage[] = [];
  readonly sent: Packet[] = [];
  private readonly protocol: AnyProtocol;
  private readonly founders: readonly NodeId[];
  private readonly config: unknown;
  private readonly servers = new Map<NodeId, Server>();
  private readonly checkers;
  private packets: Packet[] = [];
  private seq = 0;
  private requests = 0;

  constructor(count: number, config: object = {}, mutant?: string) {
    this.founders = Array.from({ length: count }, (_, i) => i + 1);
    this.protocol = mutant === undefined ? zab : mutantNamed('zab', mutant).change(zab);
    this.config = zab.config(config, this.founders);
    this.checkers = [zabInvariants, zabConformance].map((checker) => ({
      checker,
      facts: checker.create(this.founders, this.config as never, ENGINE_VERSION) as never,
    }));
    for (const node of this.founders) this.servers.set(node, { state: null, disk: new Map(), incarnation: 0 });
    for (const node of this.founders) this.restarts(node);
  }

  private get nodes(): readonly NodeId[] {
    return [...this.servers.keys()];
  }

  adds(node: NodeId): this {
    this.servers.set(node, { state: null, disk: new Map(), incarnation: 0 });
    return this.restarts(node);
  }

  restartsErased(node: NodeId): this {
    this.crashes(node);
    this.servers.get(node)!.disk.clear();
    return this.restarts(node);
  }

  state(node: NodeId): ServerState {
    return this.servers.get(node)!.state!;
  }

  replica(node: NodeId): ZabReplica {
    return zab.view(this.state(node)).replica as ZabReplica;
  }

  /** A server's history as `(1, 2) x = red`. A leading dot marks undelivered entries. */
  history(node: NodeId): string[] {
    const slots = zab.view(this.state(node)).slots as readonly ZabSlot[];
    return slots.flatMap(({ entry, chosen }) => {
      const { zxid, value } = entry!;
      return [`${chosen === null ? '·' : ''}(${zxid.epoch}, ${zxid.counter}) ${value.replace(/^.*put /, '')}`];
    });
  }

  get leaders(): NodeId[] {
    return this.nodes.filter((node) => this.servers.get(node)!.state !== null && zab.view(this.state(node)).leading);
  }

  /** Delivers packets among these servers (default: all) until elections settle. Other packets stay in flight. */
  settles(...among: readonly NodeId[]): this {
    const those = among.length > 0 ? among : this.nodes;
    let repeated = false;
    for (let round = 0; round < 20; round++) {
      while (this.carries(({ from, to }) => those.includes(from) && those.includes(to)));
      const waiting = those.filter((node) => this.servers.get(node)!.state?.finalizeWait === 'running');
      for (const node of waiting) this.fires(node, 'settle');
      if (waiting.length > 0) continue;
      if (repeated) return this;
      // A server that is still looking may have missed the election's result.
      for (const node of those) if (this.servers.get(node)!.state?.mode === 'looking') this.fires(node, 'vote');
      repeated = true;
    }
    throw new Error('the cluster does not settle');
  }

  /** Delivers the next packet of this kind on a connection, and all earlier ones. */
  delivers(from: NodeId, to: NodeId, kind: Kind): this {
    while (this.packets.some((packet) => packet.from === from && packet.to === to)) {
      const { message } = this.packets.find((packet) => packet.from === from && packet.to === to)!;
      this.carries((packet) => packet.from === from && packet.to === to);
      if (message.type === kind) return this;
    }
    throw new Error(`no ${kind} is in flight from n${from} to n${to}`);
  }

  breaks(a: NodeId, b: NodeId): this {
    this.packets = this.packets.filter(({ from, to }) => !((from === a && to === b) || (from === b && to === a)));
    for (const [node, peer] of [
      [a, b],
      [b, a],
    ] as const)
      if (this.servers.get(node)!.state !== null) this.steps(node, { type: 'broken', peer });
    return this;
  }

  isolates(node: NodeId): this {
    for (const other of this.nodes) if (other !== node) this.breaks(node, other);
    return this;
  }

  crashes(node: NodeId): this {
    this.servers.get(node)!.state = null;
    return this.isolates(node);
  }

  restarts(node: NodeId): this {
    const server = this.servers.get(node)!;
    const incarnation = ++server.incarnation;
    const { nodes: peers, founders: nodes, config } = this;
    server.state = zab.init({
      engine: ENGINE_VERSION,
      node,
      nodes,
      peers,
      clients: [],
      incarnation,
      config: config as never,
      seed: 10 * node + incarnation,
    }) as ServerState;
    this.steps(node, { type: 'start', stored: [...server.disk.values()] });
    return this;
  }

  fires(node: NodeId, timer: string): this {
    this.steps(node, { type: 'timer', name: timer });
    return this;
  }

  asks(node: NodeId, request: object): this {
    this.steps(node, { type: 'request', id: ++this.requests, request: zab.request(request) });
    return this;
  }

  /** Client c1 puts `x` in a new session, or gets it if `value` is null. */
  puts(node: NodeId, value: string | null, reads: ReadMode | null = null): this {
    const operation =
      value === null ? ({ type: 'get', key: 'x' } as const) : ({ type: 'put', key: 'x', value } as const);
    const session = 1000 + ++this.requests;
    this.observe({
      node: CLIENT_FIRST,
      effect: { type: 'invoke', session, sequence: 1, operation: JSON.stringify(operation) },
    });
    this.steps(node, {
      type: 'message',
      from: CLIENT_FIRST,
      message: { type: 'request', client: CLIENT_FIRST, session, sequence: 1, operation, reads, hops: 0 },
    });
    return this;
  }

  private carries(isCarried: (packet: Packet) => boolean): boolean {
    const at = this.packets.findIndex(isCarried);
    if (at < 0) return false;
    const [{ from, to, message }] = this.packets.splice(at, 1) as [Packet];
    if (this.servers.get(to)!.state !== null) this.steps(to, { type: 'message', from, message });
    return true;
  }

  private steps(node: NodeId, input: ZabInput): void {
    const { state, disk } = this.servers.get(node)!;
    const effects = this.protocol.step(state, input) as Effect<ZabMessage>[];
    this.observe({ node, input });
    for (const effect of effects) {
      for (const record of effect.type === 'save' ? effect.records : []) {
        if (record.value === null) disk.delete(record.key);
        else disk.set(record.key, record);
      }
      this.observe({ node, effect });
      if (effect.type !== 'send') continue;
      const packet = { from: node, to: effect.to, message: effect.message };
      if (isClient(effect.to)) this.clientMessages.push(effect.message);
      else {
        this.sent.push(packet);
        this.packets.push(packet);
      }
    }
  }

  private observe(fact: Fact): void {
    this.seq++;
    for (const { checker, facts } of this.checkers) {
      const violation = checker.observe(facts, { seq: this.seq, ...fact });
      if (violation !== null) fail(`${violation.check}: ${violation.text}`);
    }
  }
}
