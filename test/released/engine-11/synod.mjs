// Connects a node to Synod (lock-step, version 1) or to Maelstrom. Extend Node, and pass your class to run().
// For runs that replay exactly, keep all state in the instance, and use only this.now and this.random().
import { createInterface } from 'node:readline';

const print = (json) => process.stdout.write(`${JSON.stringify(json)}\n`);

/** In lock-step, the messages of the current step; null between steps. */
let outbox = null;
/** The promises of the async handlers that have not finished. */
const unfinished = new Set();

/**
 * Messages of type `read` go to `on_read(body, sender)`, and the timer `retry` goes to `timer_retry()`.
 * A handler may await `sleep`, or a promise that another handler resolves, but no real timer or I/O.
 */
export class Node {
  #lockstep;
  #seed;
  #timers = new Map();
  #sleepers = new Map();
  #sleeps = 0;

  constructor({ node_id, node_ids, lockstep }) {
    this.#lockstep = lockstep?.version === 1;
    this.#seed = lockstep?.seed ?? Math.random() * 2 ** 32;
    this.id = node_id;
    this.nodes = node_ids;
    this.peers = node_ids.filter((id) => id !== node_id);
    this.majority = Math.floor(node_ids.length / 2) + 1;
    /** Milliseconds on this node's clock. */
    this.now = 0;
  }

  /** Called at every start, with the records that were saved before it. */
  start(_stored) {}

  /** For a Paxos whose quorums are not majorities: return how many promises and how many votes it needs, as a list. */
  quorumSizes() {}

  /** `paxos` is a list of labels, which say what the message means in Paxos. */
  send(dest, body, paxos) {
    const message = { src: this.id, dest, body };
    if (this.#lockstep && outbox === null) refuse(`sent ${body.type} between two inputs, after a real timer or I/O`);
    if (this.#lockstep) outbox.push(JSON.stringify({ ...message, paxos }));
    else if (dest !== 'synod') print(message);
  }

  /** Labels what this node does as its own acceptor, without a message. */
  label(...labels) {
    this.send('synod', { type: 'label' }, labels);
  }

  reply(dest, request, body) {
    this.send(dest, { ...body, in_reply_to: request.msg_id });
  }

  /** The records are on disk before any later message leaves; null deletes one. Maelstrom stores nothing. */
  save(records) {
    this.send('synod', { type: 'save', records });
  }

  /** Tells Synod any of: protocol, role, term, commit, and log with the index that it starts `from`. */
  report(fields) {
    this.send('synod', { type: 'report', ...fields });
  }

  /** Fires once, after so many milliseconds. Replaces a timer of the same name. */
  setTimer(name, after) {
    if (this.#lockstep) return this.send('synod', { type: 'set_timer', name, after });
    this.cancelTimer(name);
    const fire = () => this.receive({ src: 'synod', body: { type: 'timer', name } });
    this.#timers.set(name, setTimeout(fire, after).unref());
  }

  cancelTimer(name) {
    clearTimeout(this.#timers.get(name));
    this.send('synod', { type: 'cancel_timer', name });
  }

  /** Returns a promise that resolves after so many milliseconds. Other handlers run meanwhile. */
  sleep(after) {
    const name = `sleep ${++this.#sleeps}`;
    this.setTimer(name, after);
    return new Promise((resolve) => this.#sleepers.set(name, resolve));
  }

  /** A number from 0 up to 1, drawn from the run's seed (a counter through MurmurHash3's finalizer). */
  random() {
    let bits = (this.#seed = (this.#seed + 0x9e3779b9) | 0);
    bits = Math.imul(bits ^ (bits >>> 16), 0x85ebca6b);
    bits = Math.imul(bits ^ (bits >>> 13), 0xc2b2ae35);
    return ((bits ^ (bits >>> 16)) >>> 0) / 2 ** 32;
  }

  receive({ src, body, now }) {
    this.now = now ?? body.lockstep?.now ?? performance.now();
    const isTimer = src === 'synod' && body.type === 'timer';
    if (isTimer) {
      const wake = this.#sleepers.get(body.name);
      this.#timers.delete(body.name);
      if (this.#sleepers.delete(body.name)) return wake();
    }
    const handler = isTimer ? `timer_${body.name}` : `on_${body.type}`;
    const result = this.callHandler(handler, body, src);
    if (!(result instanceof Promise)) return;
    unfinished.add(result);
    // A rejection stays unhandled, so it ends the process as an exception does.
    result.finally(() => unfinished.delete(result));
  }

  callHandler(handler, body, sender) {
    if (!this[handler]) throw new Error(`${this.constructor.name} has no method ${handler}`);
    return this[handler](body, sender);
  }

  on_init(body, sender) {
    // A Paxos may have these fields: 'propose' if it decides values, 1 if only one, true if it is a register.
    const { workload, instances, register } = this;
    const traits = { ...(workload && { workload, instances }), ...(register === true && { register }) };
    const sizes = this.quorumSizes();
    if (sizes) traits.quorum_sizes = { phase1: sizes[0], phase2: sizes[1] };
    // Every init makes a new instance, so Synod may reset this process instead of starting another.
    this.reply(sender, body, this.#lockstep ? { type: 'init_ok', reset: true, ...traits } : { type: 'init_ok' });
    return this.start(body.lockstep?.stored ?? {});
  }
}

function refuse(what) {
  console.error(`The program ${what}. Synod's virtual time cannot wait for that.`);
  console.error('Use this.sleep(ms) or this.setTimer(name, ms) for time, and this.save(records) for storage.');
  process.exit(1);
}

/** Calls back once every promise and `setImmediate` that is ready has run. */
function whenIdle(callback, turnsLeft = 10_000) {
  setImmediate(() => {
    const active = process.getActiveResourcesInfo?.() ?? [];
    if (active.includes('Timeout')) refuse('set a real timer (setTimeout or setInterval)');
    if (unfinished.size > 0 && active.some((name) => /^(FSReq|GetAddrInfo|Connect|Process)/.test(name)))
      refuse('awaits real I/O (a file, a connection or a process)');
    if (!active.includes('Immediate')) callback();
    else if (turnsLeft > 0) whenIdle(callback, turnsLeft - 1);
    else refuse('polls with setImmediate');
  });
}

export function run(NodeClass) {
  // Standard output is the network. Synod shows standard error by node.
  console.log = console.info = console.debug = console.error;
  const inputs = [];
  let node, lockstep;

  function step() {
    const message = inputs.shift();
    const isInit = message.body.type === 'init';
    if (isInit) lockstep = message.body.lockstep?.version === 1;
    if (lockstep) outbox = [];
    if (isInit) {
      unfinished.clear();
      node = new NodeClass(message.body);
    }
    node.receive(message);
    if (lockstep) whenIdle(answer);
  }

  // In lock-step, every input gets exactly one line in return.
  function answer() {
    process.stdout.write(`[${outbox.join(',')}]\n`);
    outbox = null;
    if (inputs.length > 0) step();
  }

  createInterface({ input: process.stdin }).on('line', (line) => {
    inputs.push(JSON.parse(line));
    if (outbox === null) step();
  });
}
