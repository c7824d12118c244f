/**
 * Executes one protocol step as a host would: self-sent messages follow immediately, a save is durable before later
 * sends, and a crash can strike in between. Timers have no deadlines; they are only set or not.
 */
import { Reader, Writer } from '#util/codec.ts';
import { ENGINE_VERSION } from '#protocols/kit/engine.ts';
import type { AnyProtocol, Effect, Input, NodeId, NodeSetup, Saved } from '#protocols/kit/protocol.ts';
import type { SearchRequest, SearchModel, StepAction } from '#protocols/kit/proofs/model.ts';

/** A node's immutable state, excluding its outputs. */
export interface NodeCore {
  readonly node: NodeId;
  /** The protocol's state; null if the node is down. */
  readonly state: unknown;
  /** Sorted by key. */
  readonly disk: readonly Saved[];
  /** Names of the set timers, sorted. */
  readonly timers: readonly string[];
  readonly crashes: number;
}

export type StepInput =
  | { readonly type: 'message'; readonly from: NodeId; readonly kind: number; readonly body: Uint8Array }
  | { readonly type: 'timer'; readonly name: string }
  | { readonly type: 'request'; readonly ask: SearchRequest }
  | { readonly type: 'broken'; readonly peer: NodeId }
  | { readonly type: 'start' }
  | { readonly type: 'crash' };

/**
 * A crash point within a step, followed by a restart. `input` 0 is the external input, and later ones are the node's
 * messages to itself. The crash strikes before that input or after its first save.
 */
export interface CrashPlace {
  readonly input: number;
  readonly point: 'before-step' | 'after-save';
}

export interface StepResult {
  readonly core: NodeCore;
  readonly moments: readonly StepAction[];
  /** Crash points in the step that could change its result. */
  readonly places: readonly CrashPlace[];
}

interface StepContext {
  readonly model: SearchModel;
  readonly node: NodeId;
  state: unknown;
  readonly disk: Map<string, Saved>;
  readonly timers: Set<string>;
  crashes: number;
  readonly moments: StepAction[];
  readonly places: CrashPlace[];
}

/**
 * The random seed with which a node starts. Any value works, because the search covers the same random choices when it
 * fires timers.
 */
const SEED = 1;

export function unstartedNode(node: NodeId): NodeCore {
  return { node, state: null, disk: [], timers: [], crashes: 0 };
}

/**
 * @param seed seeds the step's random numbers
 * @param crash where the node crashes and restarts, or null
 */
export function takeStep(
  model: SearchModel,
  core: NodeCore,
  given: StepInput,
  seed: number,
  crash: CrashPlace | null,
): StepResult {
  const work: StepContext = {
    model,
    node: core.node,
    state: core.state === null ? null : model.protocol.fork(core.state),
    disk: new Map(core.disk.map((record) => [record.key, record])),
    timers: new Set(core.timers),
    crashes: core.crashes,
    moments: [],
    places: [],
  };
  if (given.type === 'start') startNode(work);
  else if (given.type === 'crash') restart(work);
  else {
    model.reseed(work.state, seed);
    if (!processInput(work, inputOf(model, work, given), crash)) restart(work);
  }
  const { node, state, crashes, moments, places } = work;
  const disk = [...work.disk.values()].sort((a, b) => (a.key < b.key ? -1 : 1));
  return { core: { node, state, disk, timers: [...work.timers].sort(), crashes }, moments, places };
}

function inputOf(
  { protocol }: SearchModel,
  { timers }: StepContext,
  given: Exclude<StepInput, { type: 'start' | 'crash' }>,
): Input<unknown, unknown> {
  if (given.type === 'message') {
    const { from, kind, body } = given;
    return { type: 'message', from, message: protocol.decode(kind, new Reader(body)) };
  }
  if (given.type === 'request') {
    const { request, by } = given.ask;
    return by === undefined
      ? { type: 'request', id: 1, request }
      : { type: 'message', from: by.client, message: request };
  }
  if (given.type === 'broken') return given;
  timers.delete(given.name);
  return { type: 'timer', name: given.name };
}

/**
 * Crashes and restarts the node in one step. The search misses nothing, because any event between the two could equally
 * happen before or after them.
 */
function restart(work: StepContext): void {
  work.crashes++;
  startNode(work);
}

function startNode(work: StepContext): void {
  const { model, node, disk } = work;
  const { protocol, nodes, config } = model;
  work.timers.clear();
  const about = { node, nodes, peers: nodes, clients: [], incarnation: work.crashes + 1, seed: SEED };
  const setup: NodeSetup<unknown> = { engine: ENGINE_VERSION, config, ...about };
  work.state = protocol.init(setup);
  const stored = [...disk.values()].sort((a, b) => (a.key < b.key ? -1 : 1));
  work.moments.push({ type: 'start', stored });
  for (const saying of model.found(node, stored)) work.moments.push({ type: 'said', saying });
  processInput(work, { type: 'start', stored }, null);
}

/** Processes an input and the node's resulting messages to itself. Returns false if the node crashed. */
function processInput(work: StepContext, first: Input<unknown, unknown>, crash: CrashPlace | null): boolean {
  const queue = [first];
  for (let input = 0; input < queue.length; input++) {
    const at = crash?.input === input ? crash.point : null;
    if (at === 'before-step') return false;
    if (input > 0) work.places.push({ input, point: 'before-step' });
    if (!perform(work, work.model.protocol.step(work.state, queue[input]!), input, at, queue)) return false;
  }
  return true;
}

function perform(
  work: StepContext,
  effects: readonly Effect<unknown>[],
  input: number,
  crash: CrashPlace['point'] | null,
  queue: Input<unknown, unknown>[],
): boolean {
  let saved = false;
  for (const effect of effects) {
    switch (effect.type) {
      case 'save':
        save(work, effect.records);
        if (crash === 'after-save') return false;
        if (!saved) work.places.push({ input, point: 'after-save' });
        saved = true;
        break;
      case 'send':
        send(work, effect.to, effect.message);
        if (effect.to === work.node) queue.push({ type: 'message', from: work.node, message: effect.message });
        break;
      case 'setTimer':
        if (work.model.fires?.(effect.name) !== false) work.timers.add(effect.name);
        break;
      case 'cancelTimer':
        work.timers.delete(effect.name);
        break;
      case 'chosen': {
        const { slot, value, rank, quorum } = effect;
        work.moments.push({ type: 'said', saying: { type: 'chosen', from: work.node, slot, value, rank, quorum } });
        break;
      }
      case 'apply':
        work.moments.push({
          type: 'said',
          saying: { type: 'applied', from: work.node, first: effect.from, last: effect.to },
        });
    }
  }
  return true;
}

function save({ model, node, disk, moments }: StepContext, records: readonly Saved[]): void {
  for (const record of records) {
    if (record.value === null) disk.delete(record.key);
    else disk.set(record.key, record);
  }
  moments.push({ type: 'save', records });
  for (const saying of model.saved?.(node, records) ?? []) moments.push({ type: 'said', saying });
}

function send({ model, node, moments }: StepContext, to: NodeId, message: unknown): void {
  if (model.inert(message)) return;
  const kind = model.protocol.kindOf(message);
  const body = encodeMessage(model.protocol, message);
  moments.push({ type: 'said', saying: { type: 'message', from: node, to, kind, body, message, open: true } });
}

export function encodeMessage(protocol: AnyProtocol, message: unknown): Uint8Array {
  const writer = new Writer(32);
  protocol.encode(message, writer);
  return writer.bytes.slice(0, writer.length);
}
