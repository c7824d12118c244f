/**
 * A Multi-Paxos cluster driven by a schedule: each number picks a delivery, loss, duplicate, timer or crash. Any list
 * is valid, so fast-check can shrink it. The checkers see every fact.
 */
import type { Call } from '#cluster/checks/linearizability/history.ts';
import { ENGINE_VERSION } from '#protocols/kit/engine.ts';
import { Reader, Writer } from '#util/codec.ts';
import type { Operation, OperationResult } from '#protocols/log-service/operation.ts';
import type { MultiPaxosConfig, MultiPaxosRequest } from '#protocols/multipaxos/machine/config.ts';
import type { MultiPaxosMessage } from '#protocols/multipaxos/machine/messages.ts';
import { multipaxos } from '#protocols/multipaxos/machine/multipaxos.ts';
import type { MultiPaxosState } from '#protocols/multipaxos/machine/multipaxos.ts';
import { checkersOf } from '#protocols/proofs.ts';
import type { Violation } from '#protocols/kit/proofs/checker.ts';
import { CLIENT_FIRST, isClient, nameOf } from '#protocols/kit/protocol.ts';
import type { Effect, Input, NodeId, ReplicaView, Saved, NodeView } from '#protocols/kit/protocol.ts';

export interface ScheduledClusterSetup {
  readonly servers: number;
  readonly clients: number;
  readonly config: object;
  readonly lostDisks?: boolean;
  readonly changes?: boolean;
}

export type WorldProtocol = typeof multipaxos;

interface Actor {
  readonly id: NodeId;
  state: MultiPaxosState | null;
  disk: Map<string, Saved>;
  readonly timers: Map<string, number>;
  starts: number;
  gone: boolean;
}

type ObservedFact =
  | { readonly node: NodeId; readonly input: Input<MultiPaxosMessage, MultiPaxosRequest> }
  | { readonly node: NodeId; readonly effect: Effect<MultiPaxosMessage> };

interface ScheduledPacket {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: MultiPaxosMessage;
}

const checkers = checkersOf('multipaxos');
/** Beyond this many in flight, the oldest packets are lost. */
const PACKETS_MAX = 60;
const SERVERS_MAX = 7;
const KEYS = ['x', 'y'];
const HOP = 20_000;

export class ScheduledMultiPaxos {
  readonly violations: Violation[] = [];
  readonly calls: Call[] = [];
  readonly effects = new Map<string, number>();
  snapshots = 0;
  noOps = 0;
  votersChanged = 0;
  readonly config: MultiPaxosConfig;
  now = 0;
  private readonly setting: ScheduledClusterSetup;
  private readonly protocol: WorldProtocol;
  private readonly facts: readonly unknown[];
  private readonly founders: NodeId[];
  private readonly actors: Actor[] = [];
  private readonly open = new Map<string, Call>();
  private packets: ScheduledPacket[] = [];
  private requests = 0;
  private factCount = 0;
  private readonly shown = new Map<number, { readonly node: NodeId; readonly json: string }>();
  private places = 0;

  constructor(setting: ScheduledClusterSetup, protocol: WorldProtocol = multipaxos) {
    this.setting = setting;
    this.protocol = protocol;
    this.founders = Array.from({ length: setting.servers }, (_, i) => i + 1);
    this.config = protocol.config(setting.config, this.founders);
    this.facts = checkers.map((checker): unknown => checker.create(this.founders, this.config, ENGINE_VERSION));
    const clients = Array.from({ length: setting.clients }, (_, i) => CLIENT_FIRST + i);
    for (const id of [...this.founders, ...clients]) this.add(id);
    for (const actor of this.actors) this.start(actor);
  }

  get servers(): Actor[] {
    return this.actors.filter(({ id, gone }) => !isClient(id) && !gone);
  }

  get clients(): Actor[] {
    return this.actors.filter(({ id }) => isClient(id));
  }

  play(schedule: readonly number[]): this {
    for (const choice of schedule) this.act(choice % 100, Math.floor(choice / 100));
    return this;
  }

  private act(kind: number, which: number): void {
    this.now += 1_000;
    const server = pick(this.servers, which)!;
    const packet = pick(this.packets, which);
    if (kind < 44) this.deliver(packet, null);
    else if (kind < 66) this.hop();
    else if (kind < 69) this.forget(packet);
    else if (kind < 73) this.receive(packet, null);
    else if (kind < 80) this.fireAny(server, which);
    else if (kind < 83) this.fireAny(pick(this.clients, which)!, which);
    else if (kind < 85) this.operate(which);
    else if (kind < 89) this.deliver(packet, which % 5);
    else if (kind < 91) this.crash(server);
    else if (kind < 95) this.restart(which);
    else if (kind < 96) {
      if (this.setting.lostDisks) this.loseDisk(server);
    } else if (kind < 97) this.changeMembers(which);
    else if (kind < 98) this.ask(server.id, { type: 'campaign' });
    else if (kind < 99) this.restartClient(which);
    else this.ask(server.id, { type: 'configure', config: this.config });
  }

  private hop(): void {
    const arriving = this.packets;
    this.packets = [];
    for (const packet of arriving) this.receive(packet, null);
  }

  private operate(which: number): void {
    const key = pick(KEYS, which)!;
    const value = `p${++this.requests}`;
    const transaction = 1 + (which % 7);
    const operations: Operation[] = [
      { type: 'begin' },
      { type: 'get', key },
      { type: 'put', key, value },
      { type: 'cas', key, expected: pick([null, 'p1', 'p2', 'p3'], which >> 3)!, value },
      { type: 'write', transaction, key, value },
      { type: 'commit', transaction },
    ];
    this.ask(pick(this.clients, which)!.id, { type: 'operate', operation: pick(operations, which >> 2)! });
  }

  ask(node: NodeId, request: MultiPaxosRequest): void {
    const actor = this.actors.find(({ id }) => id === node)!;
    if (actor.state) this.step(actor, { type: 'request', id: ++this.requests, request }, null);
  }

  crash(actor: Actor): void {
    actor.state = null;
    actor.timers.clear();
    for (const [name, call] of this.open) {
      if (call.client !== nameOf(actor.id)) continue;
      this.open.delete(name);
      this.calls.push(call);
    }
  }

  private restart(which: number): void {
    const down = this.actors.filter(({ state, gone }) => !state && !gone);
    const actor = pick(down, which);
    if (actor) this.start(actor);
  }

  loseDisk(actor: Actor): void {
    this.crash(actor);
    actor.disk = new Map();
    this.start(actor);
  }

  private restartClient(which: number): void {
    const client = pick(this.clients, which)!;
    this.crash(client);
    this.start(client);
  }

  private changeMembers(which: number): void {
    if (!this.setting.changes) return;
    const next = Math.max(...this.actors.filter(({ id }) => !isClient(id)).map(({ id }) => id)) + 1;
    const server = pick(this.servers, which)!;
    const other = pick(this.servers, which >> 4)!;
    if (which % 3 !== 0 && next <= SERVERS_MAX) this.addServer(next);
    if (which % 3 !== 1 && this.servers.length > 1) {
      this.ask(server.id, { type: 'change-members', add: [], remove: [other.id] });
      if (which % 7 === 0) {
        other.gone = true;
        this.crash(other);
      }
    }
  }

  addServer(id: NodeId): void {
    this.start(this.add(id));
  }

  private add(id: NodeId): Actor {
    const actor = { id, state: null, disk: new Map(), timers: new Map(), starts: 0, gone: false };
    this.actors.push(actor);
    return actor;
  }

  start(actor: Actor): void {
    const stored = [...actor.disk.values()];
    const incarnation = ++actor.starts;
    const peers = this.servers.map(({ id }) => id).sort((a, b) => a - b);
    const clients = this.clients.map(({ id }) => id);
    const setup = {
      engine: ENGINE_VERSION,
      node: actor.id,
      nodes: this.founders,
      peers,
      clients,
      incarnation,
      config: this.config,
    };
    actor.state = this.protocol.init({ ...setup, seed: 100 * actor.id + incarnation });
    this.step(actor, { type: 'start', stored }, null);
  }

  /** Starts the nodes in `up` and runs without faults for `span` µs. Other crashed nodes stay down. */
  heal(span: number, up: readonly NodeId[]): void {
    for (const actor of this.actors) if (!actor.state && up.includes(actor.id)) this.start(actor);
    for (const end = this.now + span; this.now < end;) {
      const due = Math.min(...this.actors.flatMap(({ timers }) => [...timers.values()]));
      this.now = this.packets.length > 0 ? this.now + HOP : Math.max(this.now + 1, Math.min(due, end));
      this.hop();
      for (const actor of this.actors) {
        for (const [name, at] of [...actor.timers])
          if (at <= this.now && actor.timers.has(name)) this.fire(actor, name);
      }
    }
  }

  view(node: NodeId): NodeView {
    return multipaxos.view(this.actors.find(({ id }) => id === node)!.state!);
  }

  /** Returns the client history, including unanswered calls. */
  history(): Call[] {
    return [...this.calls, ...this.open.values()];
  }

  get waiting(): number {
    return this.open.size;
  }

  private deliver(packet: ScheduledPacket | undefined, crashAfter: number | null): void {
    this.forget(packet);
    this.receive(packet, crashAfter);
  }

  private forget(packet: ScheduledPacket | undefined): void {
    if (packet) this.packets.splice(this.packets.indexOf(packet), 1);
  }

  private receive(packet: ScheduledPacket | undefined, crashAfter: number | null): void {
    const actor = this.actors.find(({ id }) => id === packet?.to);
    if (!packet || !actor?.state) return;
    this.step(actor, { type: 'message', from: packet.from, message: throughCodec(packet.message) }, crashAfter);
  }

  private fireAny(actor: Actor, which: number): void {
    const name = pick([...actor.timers.keys()], which >> 3);
    if (name !== undefined) this.fire(actor, name);
  }

  private fire(actor: Actor, name: string): void {
    actor.timers.delete(name);
    if (actor.state) this.step(actor, { type: 'timer', name }, null);
  }

  /** @param crashAfter the number of effects executed before the actor crashes */
  private step(actor: Actor, input: Input<MultiPaxosMessage, MultiPaxosRequest>, crashAfter: number | null): void {
    this.runCheckers({ node: actor.id, input });
    const { state } = actor;
    const effects = this.protocol.step(state!, input);
    const toItself: MultiPaxosMessage[] = [];
    for (const [i, effect] of effects.entries()) {
      if (i === crashAfter) {
        this.crash(actor);
        return;
      }
      this.count(effect);
      this.runCheckers({ node: actor.id, effect });
      this.executeCommand(actor, effect, toItself);
    }
    const { replica } = isClient(actor.id) ? {} : multipaxos.view(state!);
    if (replica) this.compare(actor.id, replica);
    for (const message of toItself) this.receive({ from: actor.id, to: actor.id, message }, null);
  }

  private count(effect: Effect<MultiPaxosMessage>): void {
    this.effects.set(effect.type, (this.effects.get(effect.type) ?? 0) + 1);
    if (effect.type === 'apply' && effect.by === 'snapshot' && effect.from > 1) this.snapshots++;
    if (effect.type === 'chosen' && effect.value === 'no-op') this.noOps++;
    if (effect.type === 'chosen' && effect.value.startsWith('members')) this.votersChanged++;
  }

  private executeCommand(actor: Actor, effect: Effect<MultiPaxosMessage>, toItself: MultiPaxosMessage[]): void {
    switch (effect.type) {
      case 'save':
        for (const record of effect.records) {
          if (record.value === null) actor.disk.delete(record.key);
          else actor.disk.set(record.key, structuredClone(record));
        }
        return;
      case 'setTimer':
        actor.timers.delete(effect.name);
        actor.timers.set(effect.name, this.now + effect.after);
        return;
      case 'cancelTimer':
        actor.timers.delete(effect.name);
        return;
      case 'send':
        if (effect.to === actor.id) toItself.push(effect.message);
        else this.packets.push({ from: actor.id, to: effect.to, message: effect.message });
        if (this.packets.length > PACKETS_MAX) this.packets.shift();
        return;
      case 'invoke': {
        const operation = JSON.parse(effect.operation) as Operation;
        const { session } = effect;
        this.open.set(`${actor.id} ${session}`, {
          ...{ client: nameOf(actor.id), session, operation, result: null },
          ...{ invoked: ++this.places, returned: Infinity, at: null },
        });
        return;
      }
      case 'return': {
        const name = `${actor.id} ${effect.session}`;
        const call = this.open.get(name);
        this.open.delete(name);
        if (call)
          this.calls.push({ ...call, returned: ++this.places, result: JSON.parse(effect.result) as OperationResult });
      }
    }
  }

  private runCheckers(fact: ObservedFact): void {
    const seq = this.factCount++;
    checkers.forEach((checker, i) => {
      const violation = checker.observe(this.facts[i], { seq, ...fact });
      if (violation) this.violations.push(violation);
    });
  }

  /**
   * Checks the SameState invariant on the views: servers that have applied the same slots must show the same database.
   */
  private compare(node: NodeId, { applied, database }: ReplicaView): void {
    const json = JSON.stringify(database);
    const first = this.shown.get(applied);
    if (!first) this.shown.set(applied, { node, json });
    if (!first || first.json === json) return;
    const text = `${nameOf(node)} has applied the slots up to ${applied} and shows ${json}, but ${nameOf(first.node)} showed ${first.json}`;
    this.violations.push({ check: 'SameState', slot: applied, text, events: [this.factCount] });
  }
}

function pick<T>(items: readonly T[], which: number): T | undefined {
  return items[which % Math.max(1, items.length)];
}

function throughCodec(message: MultiPaxosMessage): MultiPaxosMessage {
  const writer = new Writer();
  multipaxos.encode(message, writer);
  return multipaxos.decode(multipaxos.kindOf(message), new Reader(writer.view().slice()));
}
