/**
 * A cluster driven by text commands, which logs everything that happens. The golden files use these commands and those
 * of the protocol's dialect.
 */
import { ENGINE_VERSION } from '#protocols/kit/engine.ts';
import { formatBallot, type Ballot } from '#protocols/paxos-family/ballot.ts';
import type { AnyChecker } from '#protocols/kit/proofs/checker.ts';
import { CLIENT_FIRST, ProtocolError, actorNamed, isClient, nameOf } from '#protocols/kit/protocol.ts';
import type { AnyProtocol, Effect, Input, NodeId, ReplicaView, Saved } from '#protocols/kit/protocol.ts';
import type { PaxosSlot } from '#protocols/paxos-family/view.ts';

/** The protocol-specific commands and parsers of a golden-file test. */
export interface Dialect {
  readonly protocol: AnyProtocol;
  commands(conversation: Conversation): Record<string, ConversationCommand>;
  /** Parses `key=value` words into a configuration that overrides `base`. */
  config(words: readonly string[], base: object, nodes: readonly NodeId[]): object;
  /** Parses words into a message to inject. */
  forge(words: readonly string[]): ConversationMessage;
  /** Formats a chosen value for the log. */
  quote(value: string): string;
  readonly checker: AnyChecker;
}

export type ConversationCommand = (words: string[]) => void;

interface ConversationMessage {
  readonly type: string;
  readonly slot?: number;
}

type ObservedFact =
  | { readonly node: NodeId; readonly input: Input<ConversationMessage, unknown> }
  | { readonly node: NodeId; readonly effect: Effect<ConversationMessage> };

interface ConversationActor {
  state: unknown;
  readonly disk: Map<string, Saved>;
  /** Deadline of each timer in µs, by timer name. */
  readonly timers: Map<string, number>;
  /** How many times the node has started. */
  incarnation: number;
}

interface PendingPacket {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: ConversationMessage;
  /** Arrival time in µs; used only by `run`. */
  due: number;
}

export class Conversation {
  private readonly nodes = new Map<NodeId, ConversationActor>();
  private packets: PendingPacket[] = [];
  private founders: NodeId[] = [];
  private clients: NodeId[] = [];
  private config: object = {};
  private facts: unknown = null;
  private factCount = 0;
  private lines: string[] = [];
  private now = 0;
  private requests = 0;
  /** Set by `run` and `quietly`: logs only key effects, such as notes, replies and chosen values. */
  private quiet = false;
  private readonly dialect: Dialect;
  private readonly protocol: AnyProtocol;
  private readonly commands: Record<string, ConversationCommand>;

  constructor(dialect: Dialect) {
    this.dialect = dialect;
    this.protocol = dialect.protocol;
    this.commands = { ...this.builtInCommands(), ...dialect.commands(this) };
  }

  execute(command: string): string {
    this.lines = [];
    this.perform(command.trim().split(/\s+/));
    return this.lines.length > 0 ? this.lines.join('\n') : 'ok';
  }

  ask(node: NodeId, request: unknown): void {
    const input = { type: 'request', id: ++this.requests, request } as const;
    this.step(node, input, `${nameOf(node)} request: ${this.protocol.describeRequest(request)}`);
  }

  private perform([name = '', ...words]: string[]): void {
    const action = this.commands[name];
    if (!action) throw new Error(`no such command: ${name}`);
    action(words);
  }

  private builtInCommands(): Record<string, ConversationCommand> {
    return {
      /** `cluster 3 clients=1 quorum=2/2`: starts the actors and drops the packets they send on startup. */
      cluster: (words) => this.startCluster(words),
      /** `configure n1 backoff=off`: reconfigures a running node. */
      configure: ([node, ...words]) => {
        this.ask(id(node!), this.protocol.configure(this.dialect.config(words, this.config, this.founders)));
      },
      /** `check {"backoff": 3}` or `check request {…}`: logs why the configuration or request is invalid. */
      check: (words) => this.logValidationError(words),
      /** `quietly settle`: runs a command and logs only key effects. */
      quietly: (words) => {
        this.quiet = true;
        this.perform(words);
        this.quiet = false;
      },
      /** `forge n1 n2 prepare …`: injects a message from n1 to n2. */
      forge: ([from, to, ...words]) => this.receive(id(from!), id(to!), this.dialect.forge(words)),
      /** `deliver n1->n2 prepare #4`: delivers matching packets (`#4` is slot 4). Omitted words match everything. */
      deliver: (words) => this.take(words, (packet) => this.receive(packet.from, packet.to, packet.message)),
      /** `drop n1->n2`: drops matching packets. */
      drop: (words) => this.take(words, (packet) => this.line(`lost: ${this.packetText(packet)}`)),
      duplicate: (words) => this.matching(words).forEach(({ from, to, message }) => this.receive(from, to, message)),
      /** `settle`: delivers packets until none is in flight. */
      settle: () => {
        for (let packet = this.packets.shift(); packet; packet = this.packets.shift())
          this.receive(packet.from, packet.to, packet.message);
      },
      fire: ([node, ...name]) => this.fire(id(node!), name.join(' ')),
      /** `crash n1`: the node loses everything but its disk. */
      crash: ([node]) => {
        this.node(id(node!)).state = null;
        this.node(id(node!)).timers.clear();
      },
      /** `add n4`: starts a server that is not a founding member. */
      add: ([node]) => {
        this.nodes.set(id(node!), newActor());
        this.start(id(node!), false);
      },
      restart: ([node, erased]) => this.start(id(node!), erased === 'erased'),
      show: ([node]) => this.show(id(node!)),
      /** `disk n1`: logs the node's saved records. */
      disk: ([node]) =>
        [...this.node(id(node!)).disk.values()].forEach((record) => this.line(this.protocol.describeSaved(record))),
      network: () => this.packets.forEach((packet) => this.line(this.packetText(packet))),
      /** `run 20s 100ms`: advances virtual time with this latency on every link; logs only key effects. */
      run: ([span, latency]) => this.run(microseconds(span!), microseconds(latency!)),
    };
  }

  private startCluster(words: string[]): void {
    const isOurs = (word: string): boolean => word.startsWith('clients=');
    const clients = Number(words.find(isOurs)?.slice('clients='.length) ?? 0);
    this.founders = Array.from({ length: Number(words[0]) }, (_, i) => i + 1);
    this.clients = Array.from({ length: clients }, (_, i) => CLIENT_FIRST + i);
    this.config = this.dialect.config(
      words.slice(1).filter((word) => !isOurs(word)),
      {},
      this.founders,
    );
    this.facts = this.dialect.checker.create(this.founders, this.config, ENGINE_VERSION);
    this.now = 0;
    this.nodes.clear();
    for (const node of [...this.founders, ...this.clients]) this.nodes.set(node, newActor());
    for (const node of this.nodes.keys()) this.start(node, false);
    this.packets = [];
    this.lines = [];
  }

  private logValidationError(words: string[]): void {
    const isRequest = words[0] === 'request';
    const given: unknown = JSON.parse(words.slice(isRequest ? 1 : 0).join(' '));
    try {
      if (isRequest) this.protocol.request(given);
      else this.protocol.config(given, [1, 2, 3]);
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
      this.line(`refused: ${error.message}`);
    }
  }

  private node(node: NodeId): ConversationActor {
    const found = this.nodes.get(node);
    if (!found) throw new Error(`there is no ${nameOf(node)}`);
    return found;
  }

  private receive(from: NodeId, to: NodeId, message: ConversationMessage): void {
    const what = this.packetText({ from, to, message });
    if (this.node(to).state === null) this.line(`lost at ${nameOf(to)}, which is down: ${what}`);
    else this.step(to, { type: 'message', from, message }, what);
  }

  /** Drops the packets from `peer` to `node` and notifies `node` of the broken connection. */
  disconnect(node: NodeId, peer: NodeId): void {
    this.packets = this.packets.filter(({ from, to }) => from !== peer || to !== node);
    if (this.node(node).state !== null)
      this.step(node, { type: 'broken', peer }, `${nameOf(node)} loses its connection to ${nameOf(peer)}`);
  }

  private fire(node: NodeId, name: string): void {
    if (!this.node(node).timers.delete(name)) throw new Error(`${nameOf(node)} has not set ${name}`);
    this.step(node, { type: 'timer', name }, `${nameOf(node)} timer: ${this.protocol.describeTimer(name)}`);
  }

  private start(id: NodeId, erased: boolean): void {
    const actor = this.node(id);
    if (erased) actor.disk.clear();
    const seed = 1000 * id + actor.incarnation++;
    const { founders: nodes, clients, config } = this;
    const { incarnation } = actor;
    const peers = [...this.nodes.keys()].filter((other) => !isClient(other)).sort((a, b) => a - b);
    actor.state = this.protocol.init({
      engine: ENGINE_VERSION,
      node: id,
      nodes,
      peers,
      clients,
      incarnation,
      config,
      seed,
    });
    const what = actor.disk.size > 0 ? 'with its disk' : 'with an empty disk';
    this.step(id, { type: 'start', stored: [...actor.disk.values()] }, `${nameOf(id)} starts ${what}`);
  }

  private step(id: NodeId, input: Input<ConversationMessage, unknown>, what: string): void {
    const actor = this.node(id);
    if (!this.quiet) this.line(what);
    this.checkFact({ node: id, input });
    const effects = this.protocol.step(actor.state, input);
    const toItself: ConversationMessage[] = [];
    for (const [i, effect] of effects.entries()) {
      this.report(id, effect, effects, i);
      this.checkFact({ node: id, effect });
      if (effect.type === 'save') for (const record of effect.records) write(actor.disk, record);
      else if (effect.type === 'setTimer') actor.timers.set(effect.name, this.now + effect.after);
      else if (effect.type === 'cancelTimer') actor.timers.delete(effect.name);
      else if (effect.type === 'send') {
        if (effect.to === id) toItself.push(effect.message);
        else this.packets.push({ from: id, to: effect.to, message: effect.message, due: Infinity });
      }
    }
    // A message to self takes no time and cannot be lost.
    for (const message of toItself) this.receive(id, id, message);
  }

  private checkFact(fact: ObservedFact): void {
    const violation = this.dialect.checker.observe(this.facts, { seq: this.factCount++, ...fact });
    if (violation) this.line(`VIOLATION of ${violation.check}: ${violation.text}`);
  }

  private reportKeyEffect(id: NodeId, effect: Effect<ConversationMessage>): boolean {
    const lead = this.quiet ? `${(this.now / 1e6).toFixed(2)} s ${nameOf(id)}` : ' ';
    switch (effect.type) {
      case 'note':
        this.line(`${lead} ${effect.text}`);
        return true;
      case 'reply':
        this.line(`${lead} replies ${effect.reply.ok ? 'yes' : 'no'}: ${effect.reply.text}`);
        return true;
      case 'chosen': {
        const by = effect.quorum.length > 0 ? `by ${names(effect.quorum)}` : 'as it was told';
        const where = `${this.slot(effect.slot)} at ${formatBallot(effect.rank)}`;
        this.line(`${lead} learns that ${this.dialect.quote(effect.value)} is chosen in ${where}, ${by}`);
        return true;
      }
      case 'lead':
        this.line(`${lead} ${effect.on ? 'takes office' : 'leaves office'} with ${formatBallot(effect.rank)}`);
        return true;
      case 'members':
        this.line(`${lead} learns that from ${this.slot(effect.slot)} on the members are ${names(effect.members)}`);
        return true;
      case 'return':
        this.line(`${lead} has the answer to ${effect.session}#${effect.sequence}: ${effect.result}`);
        return true;
      default:
        return false;
    }
  }

  private report(
    id: NodeId,
    effect: Effect<ConversationMessage>,
    effects: readonly Effect<ConversationMessage>[],
    i: number,
  ): void {
    if (this.reportKeyEffect(id, effect) || this.quiet) return;
    if (effect.type === 'save') effect.records.forEach((r) => this.line(`  saves: ${this.protocol.describeSaved(r)}`));
    else if (effect.type === 'setTimer') this.line(`  sets timer: ${this.protocol.describeTimer(effect.name)}`);
    else if (effect.type === 'cancelTimer') this.line(`  cancels timer: ${this.protocol.describeTimer(effect.name)}`);
    else if (effect.type === 'invoke')
      this.line(`  asks, as ${effect.session}#${effect.sequence}: ${effect.operation}`);
    else if (effect.type === 'apply') {
      const to = effect.from === effect.to ? '' : ` to ${effect.to}`;
      this.line(`  takes in ${this.slot(effect.from)}${to}${effect.by === 'snapshot' ? ', by a snapshot' : ''}`);
    } else if (effect.type === 'send') {
      const before = effects[i - 1];
      if (before?.type === 'send' && same(before.message, effect.message)) return;
      const to: NodeId[] = [];
      for (const later of effects.slice(i)) {
        if (later.type !== 'send' || !same(later.message, effect.message)) break;
        to.push(later.to);
      }
      this.line(`  sends ${effect.message.type} to ${names(to)}: ${this.protocol.describe(effect.message)}`);
    }
  }

  private show(id: NodeId): void {
    const { state } = this.node(id);
    if (state === null) {
      this.line(`${nameOf(id)} is down`);
      return;
    }
    const seen = this.protocol.view(state);
    this.line(`${nameOf(id)}${seen.roles.map((role) => ` ${role}`).join(',')}: ${seen.status}`);
    if (seen.replica) this.line(`  ${describeReplica(seen.replica)}`);
    for (const { slot, promised, accepted, chosen } of seen.slots as readonly PaxosSlot[]) {
      const vote = accepted ? `${formatBallot(accepted.ballot)} = ${this.dialect.quote(accepted.value)}` : 'nothing';
      this.line(
        `  ${this.slot(slot)}: promised ${formatBallot(promised)}, accepted ${vote}, ${chosen ? `chosen ${this.dialect.quote(chosen.value)}` : 'not known chosen'}`,
      );
    }
  }

  private matching(words: string[]): PendingPacket[] {
    const [from, to] = words[0]?.includes('->') ? words[0].split('->').map((w) => (w === '*' ? 0 : id(w))) : [0, 0];
    const kinds = words.filter((word) => !word.includes('->') && !word.startsWith('#'));
    const slot = words.find((word) => word.startsWith('#'))?.slice(1);
    return this.packets.filter(({ from: by, to: whom, message }) => {
      const isThere = (!from || by === from) && (!to || whom === to) && (!kinds.length || kinds.includes(message.type));
      return isThere && (slot === undefined || message.slot === Number(slot));
    });
  }

  private take(words: string[], action: (packet: PendingPacket) => void): void {
    const taken = this.matching(words);
    if (taken.length === 0) throw new Error(`nothing under way matches ${words.join(' ')}`);
    this.packets = this.packets.filter((packet) => !taken.includes(packet));
    taken.forEach(action);
  }

  private packetText({ from, to, message }: Omit<PendingPacket, 'due'>): string {
    return `${nameOf(from)} → ${nameOf(to)} ${message.type}: ${this.protocol.describe(message)}`;
  }

  /** Delivers packets and fires timers in time order. On a tie, packets go first, in the order sent. */
  private run(span: number, latency: number): void {
    const end = this.now + span;
    this.quiet = true;
    for (;;) {
      for (const packet of this.packets) if (packet.due === Infinity) packet.due = this.now + latency;
      let next = Infinity;
      let action = (): void => {};
      for (const packet of this.packets) {
        if (packet.due >= next) continue;
        next = packet.due;
        action = () => {
          this.packets.splice(this.packets.indexOf(packet), 1);
          this.receive(packet.from, packet.to, packet.message);
        };
      }
      for (const [node, { timers }] of this.nodes) {
        for (const [name, due] of timers) {
          if (due >= next) continue;
          next = due;
          action = () => this.fire(node, name);
        }
      }
      if (next > end) break;
      this.now = next;
      action();
    }
    this.now = end;
    this.quiet = false;
  }

  private slot(slot: number): string {
    return `${this.protocol.slotName} ${slot}`;
  }

  private line(text: string): void {
    this.lines.push(text);
  }
}

const newActor = (): ConversationActor => ({ state: null, disk: new Map(), timers: new Map(), incarnation: 0 });

function write(disk: Map<string, Saved>, record: Saved): void {
  if (record.value === null) disk.delete(record.key);
  else disk.set(record.key, record);
}

function describeReplica({ memberStatus, leader, members, snapshot, applied, highest }: ReplicaView): string {
  const edge = snapshot > 0 ? `, the log gone up to ${snapshot}` : '';
  const whom = leader === null ? 'no leader' : `leader ${nameOf(leader)}`;
  return `${memberStatus}, ${whom}, members ${names(members)}; applied ${applied} of ${highest}${edge}`;
}

const same = (a: ConversationMessage, b: ConversationMessage): boolean => JSON.stringify(a) === JSON.stringify(b);

function names(nodes: readonly NodeId[]): string {
  return nodes.map(nameOf).join(', ');
}

export function id(word: string): NodeId {
  const node = actorNamed(word);
  if (node === null) throw new Error(`nobody is called ${word}`);
  return node;
}

function microseconds(word: string): number {
  return Number.parseFloat(word) * (word.endsWith('ms') ? 1e3 : 1e6);
}

export function ballot(word: string): Ballot {
  const [round, node] = word.split('.').map(Number);
  return { round: round!, node: node! };
}
