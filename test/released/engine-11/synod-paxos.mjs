// Runs a single-decree Paxos in Synod. Extend Paxos, and pass your class to run().
// Each instance of Paxos gets an object of your class, with its own messages, timers and records.
// This helper labels the messages, so that Synod can draw and check the ballots.
import { Node, run as runNode } from './synod.mjs';

const FIELDS = {
  prepare: ['ballot'],
  promise: ['ballot', 'vote'],
  accept: ['ballot', 'value'],
  accepted: ['ballot'],
  nack: ['ballot'],
};

/** Compares two ballots [round, node number]: negative if `a` is lower, 0 if they are equal, and else positive. */
export const compare = (a, b) => a[0] - b[0] || a[1] - b[1];

/**
 * A request goes to `propose(value)`, a `prepare` to `on_prepare(body, sender)`, the timer `retry` to `timer_retry()`.
 * Take time from `this.now` and randomness from `this.random()`.
 */
export class Paxos {
  /** With 1, Synod asks for one decision only. */
  static instances;
  /** A ballot that needs no phase 1, because none is lower. Only one node may use it. */
  static lowestBallot;
  #server;
  #instance;
  #requests = [];
  #answer = null;

  constructor(server, instance) {
    this.#server = server;
    this.#instance = instance;
    this.id = server.id;
    this.nodes = server.nodes;
    this.majority = server.majority;
    this.number = server.nodes.indexOf(server.id) + 1;
    this.random = () => server.random();
    this.sleep = (after) => server.sleep(after);
  }

  /** Milliseconds on this node's clock. */
  get now() {
    return this.#server.now;
  }

  /** Called first, and again after a crash, with the records that were saved. */
  start(_stored) {}

  /** If your quorums are not majorities, return how many promises and votes you need, as a list. Called before start. */
  quorumSizes() {}

  /** For messages of your own design: return the message of FIELDS that this one stands for, or nothing. */
  meaning(body) {
    return FIELDS[body.type] && body;
  }

  send(dest, body) {
    const meant = this.meaning(body);
    this.#server.send(dest, { ...body, instance: this.#instance }, meant ? [this.#labelFor(meant)] : undefined);
  }

  /** States a promise or vote that this node gives itself without a message. Pass the message that it would be. */
  label(body) {
    this.#server.label(this.#labelFor(this.meaning(body) ?? body));
  }

  #labelFor(body) {
    const missing = FIELDS[body.type]?.find((field) => !(field in body));
    if (missing) throw new Error(`a message of type "${body.type}" needs the field "${missing}": ${JSON.stringify(body)}`);
    const lowest_ballot = this.lowestBallot ?? this.constructor.lowestBallot;
    return { ...body, instance: this.#instance, is: body.type, ...(body.type === 'accept' && { lowest_ballot }) };
  }

  /** Sends to every node, this one included. */
  broadcast(body) {
    for (const node of this.nodes) this.send(node, body);
  }

  /** The records are on disk before any later message leaves. */
  save(records) {
    const entries = Object.entries(records).map(([key, value]) => [`${this.#instance}/${key}`, value]);
    this.#server.save(Object.fromEntries(entries));
  }

  /** Fires once, after so many milliseconds. Replaces a timer of the same name. */
  setTimer(name, after) {
    this.#server.setTimer(`${name} ${this.#instance}`, after);
  }

  cancelTimer(name) {
    this.#server.cancelTimer(`${name} ${this.#instance}`);
  }

  /** Says that the value is chosen. This answers the requests to propose, also later ones. */
  learn(value = null) {
    this.#server.report({ learned: { instance: this.#instance, value } });
    this.#answer = { type: 'propose_ok', value };
    for (const [client, request] of this.#requests.splice(0)) this.#server.reply(client, request, this.#answer);
  }

  static ask(paxos, request, client) {
    if (paxos.#answer) return paxos.#server.reply(client, request, paxos.#answer);
    paxos.#requests.push([client, request]);
    return paxos.propose(request.value);
  }
}

export function run(PaxosClass) {
  class Server extends Node {
    workload = 'propose';
    instances = PaxosClass.instances;
    objects = new Map();

    quorumSizes() {
      return new PaxosClass(this, 1).quorumSizes();
    }

    start(stored) {
      const records = {};
      for (const [path, value] of Object.entries(stored)) {
        const [instance, key] = path.split(/\/(.*)/s);
        (records[instance] ??= {})[key] = value;
      }
      for (const [instance, own] of Object.entries(records)) this.objectFor(Number(instance), own);
    }

    objectFor(instance, stored = {}) {
      if (!this.objects.has(instance)) {
        this.objects.set(instance, new PaxosClass(this, instance));
        this.objects.get(instance).start(stored);
      }
      return this.objects.get(instance);
    }

    on_propose(request, client) {
      return Paxos.ask(this.objectFor(request.instance), request, client);
    }

    callHandler(handler, body, sender) {
      if (sender !== 'synod' && !this.nodes.includes(sender)) return super.callHandler(handler, body, sender);
      const [name, instance] = sender === 'synod' ? handler.split(/ (?=\d+$)/) : [handler, body.instance];
      return super.callHandler.call(this.objectFor(Number(instance)), name, body, sender);
    }
  }
  runNode(Server);
}
