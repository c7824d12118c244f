/**
 * Replays a search path on the real engine by holding all packets and delivering each on its turn. The result is an
 * ordinary run, judged by the live checks.
 */
import type { Command } from '#cluster/commands/commands.ts';
import { readEvents } from '#cluster/events/event-log.ts';
import type { RunEvent } from '#cluster/events/events.ts';
import { startsReplayTo, type SlotCheckpoint } from '#cluster/replay/slot-checkpoints.ts';
import type { RunHeader, RunPlace } from '#cluster/setup/run.ts';
import { runUpTo } from '#cluster/world/place.ts';
import { areConnected, isBreakNotice } from '#cluster/network/connection.ts';
import { defaultsOf } from '#cluster/network/faults/fault.ts';
import { nodeFaults } from '#cluster/network/faults/registry.ts';
import { bySending, type Packet } from '#cluster/network/packet.ts';
import { defaultNetwork, everyFault, LATENCY_MIN_US } from '#cluster/network/settings.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { Refusal } from '#util/refusal.ts';
import { encodeMessage } from './steps.ts';
import { InlineCluster, type ClusterCheckpoint } from '#cluster/inline/inline.ts';
import { finish, goTo, replayTo } from '#cluster/inline/replay.ts';
import type { RunPrefix } from '../job.ts';
import type { SearchLabel, Labelled } from './labels.ts';
import type { SearchRequest, SearchModel, ObservedOutput } from '#protocols/kit/proofs/model.ts';
import type { SearchStep } from './search.ts';
import { checksumOf } from '#cluster/scheduler/checksum.ts';

/** Virtual time between steps. It is short when continuing a run, so that the run's timers do not expire. */
const APART_US = 500_000;
const APART_LATER_US = 4;

/** Maximum firings of a timer that only sometimes sends the wanted message. */
const FIRINGS_MAX = 64;

type PathMessage = Extract<ObservedOutput, { type: 'message' }>;

/** The engine's behaviour differed from the search's. */
export class PathReplayError extends Error {
  constructor(message: string) {
    super(message);
    this.name = 'PathReplayError';
  }
}

export class PathReplay {
  readonly cluster: InlineCluster;
  readonly priorViolations: number;
  /** The packets and duplicates before the start of the cluster's log. */
  readonly priorPackets: number;
  readonly #model: SearchModel;
  readonly #labels: Labelled['labels'];
  readonly #apart: number;
  #at: number;

  constructor(model: SearchModel, { labels }: Pick<Labelled, 'labels'>, header: RunHeader, from: RunPrefix | null) {
    this.#model = model;
    this.#labels = labels;
    this.#apart = from === null ? APART_US : APART_LATER_US;
    this.cluster = continueFrom(header, from);
    this.priorViolations = this.cluster.scheduler.violations.length;
    const counters = from && checkpointOf(from)?.world.counters;
    this.priorPackets = counters ? counters.sent + counters.duplicated : 0;
    if (from !== null && hasConnections(this.cluster)) settleConnections(this.cluster);
    else takeOverNetwork(this.cluster);
    this.#at = this.cluster.now;
    this.#advance(1);
  }

  /** @throws PathReplayError */
  take(steps: readonly SearchStep[]): void {
    const begun = this.#at - 1;
    for (const [index, step] of steps.entries()) {
      // Space the steps evenly, unless one took longer.
      this.#advance(Math.max(1, begun + (index + 1) * this.#apart - this.#at));
      this.#take(step, steps.slice(index + 1));
      this.#advance(1);
    }
  }

  #take({ place, label: number, crash }: SearchStep, later: readonly SearchStep[]): void {
    const node = this.#model.nodes[place]!;
    const label = this.#labels[number]!;
    if (label.type === 'message')
      this.#deliver(
        label,
        later.some((step) => step.label === number),
      );
    else this.#give(node, label);
    if (crash === null) return;
    if (crash.input > 0) for (let input = 0; input < crash.input; input++) this.cluster.step(this.#at + 1);
    // `before-step` is a plain crash between two steps.
    this.#do({ type: 'crash', node, point: crash.point === 'after-save' ? 'after-save' : 'now' });
    this.#restart(node);
  }

  #give(node: NodeId, label: Exclude<SearchLabel, PathMessage>): void {
    switch (label.type) {
      case 'timer':
        return this.#do({ type: 'fire', node, timer: label.name });
      case 'request':
        return this.#ask(node, label.ask);
      case 'broken':
        return this.#break(node, label.peer);
      case 'crash':
        this.#do({ type: 'crash', node, point: 'now' });
        return this.#restart(node);
      case 'start':
        return this.#do({ type: 'restart', node, disk: 'kept' });
      default:
        throw new PathReplayError(`a label of type ${label.type} is not an input`);
    }
  }

  /**
   * Issues a request. One that comes from a client is resent until it reaches `node`, and a copy stays in flight for
   * other servers.
   */
  #ask(node: NodeId, ask: SearchRequest): void {
    const { protocol } = this.#model;
    const { request, by } = ask;
    if (by === undefined) return this.#do({ type: 'request', node, request: { ...(request as object) } });
    const { client, userRequest, timer } = by;
    const message: PathMessage = {
      type: 'message',
      from: client,
      to: node,
      kind: protocol.kindOf(request),
      body: encodeMessage(protocol, request),
      message: request,
      open: true,
    };
    // The client's earlier requests stay held, and arrive later or never.
    for (
      let asked = 0;
      asked < FIRINGS_MAX && !this.#held().some((packet) => packet.from === client && hasSamePayload(packet, message));
      asked++
    ) {
      this.#do({ type: 'request', node: client, request: { ...userRequest, server: node } });
      this.#advance(1);
    }
    this.#deliver(message, true, timer);
  }

  /** Breaks a connection by dropping its first packet. Both ends notice before the next step. */
  #break(one: NodeId, other: NodeId): void {
    const [first] = this.#held().filter(
      ({ from, to }) => (from === one && to === other) || (from === other && to === one),
    );
    if (first === undefined) throw new PathReplayError('no packet is in flight on the connection to break');
    this.#do({ type: 'packet', packet: first.packet, action: 'drop', by: 1_000_000 });
    this.#advance(Math.ceil(this.#apart / 2));
  }

  #restart(node: NodeId): void {
    this.#advance(Math.ceil(this.#apart / 2));
    this.#do({ type: 'restart', node, disk: 'kept' });
  }

  /** Delivers a message, keeping a duplicate in flight if it is needed `again`. */
  #deliver(message: PathMessage, again: boolean, timer = this.#model.catchUpTimer): void {
    const copies = this.#copies(message, timer);
    const [packet] = copies;
    if (packet === undefined)
      throw new PathReplayError(`no packet with ${this.#model.protocol.describe(message.message)} is in flight`);
    // A connection delivers each packet once.
    const isOnce = this.#model.protocol.channels === 'ordered' && areConnected(message.from, message.to);
    if (again && !isOnce && copies.length === 1)
      this.#do({ type: 'packet', packet: packet.packet, action: 'duplicate', by: 1_000_000 });
    this.#do({ type: 'packet', packet: packet.packet, action: 'deliver', by: 1_000_000 });
  }

  /** Returns the held packets with this message, firing `timer` until the sender emits one. */
  #copies(message: PathMessage, timer: string | null): readonly Packet[] {
    for (let firings = 0; ; firings++) {
      const copies = this.#held().filter((packet) => isCopy(packet, message));
      if (copies.length > 0 || firings === FIRINGS_MAX) return copies;
      if (timer === null) return copies;
      this.#do({ type: 'fire', node: message.from, timer });
      this.#advance(1);
    }
  }

  #held(): readonly Packet[] {
    return this.cluster.scheduler.router.save().traffic.held;
  }

  #do(command: Command): void {
    this.cluster.command(command);
  }

  #advance(by: number): void {
    this.#at += by;
    this.cluster.runUntil(this.#at);
  }
}

export function hasConnections({ scheduler: { protocol, header } }: InlineCluster): boolean {
  return protocol.channels === 'ordered' || header.transport === 'tcp';
}

/**
 * Holds all packets and heals all partitions and cuts, so that the caller controls delivery. It also ends TCP, because
 * searches assume only the protocol's own channels.
 */
export function takeOverNetwork(cluster: InlineCluster): void {
  cluster.letRun();
  const { router, actors } = cluster.scheduler;
  const { reach, tcp } = router.save();
  if (!router.holding) cluster.command({ type: 'hold', on: true });
  if (router.groups.length > 1) cluster.command({ type: 'partition', groups: [[...actors]] });
  if (reach.cuts.length > 0) cluster.command({ type: 'mend' });
  if (tcp !== undefined) cluster.command({ type: 'hold', on: true, endTcp: true });
}

/**
 * Like `takeOverNetwork`, but also removes link faults, and lets connections that are about to break do so now.
 * Afterwards a packet is lost only if a command drops it.
 */
export function settleConnections(cluster: InlineCluster): void {
  const { router } = cluster.scheduler;
  for (const { from, to } of router.overriddenLinks()) cluster.command({ type: 'link', from, to, settings: null });
  const faultless = everyFault(defaultNetwork());
  const settings = Object.fromEntries(Object.keys(router.settings).map((fault) => [fault, faultless[fault]!]));
  cluster.command({
    type: 'network',
    settings: { ...settings, latency: { ...settings.latency, distribution: 'constant', min: LATENCY_MIN_US } },
  });
  takeOverNetwork(cluster);
  const notice = (): void => cluster.runUntil(cluster.now + 2 * LATENCY_MIN_US + 1);
  notice();
  for (;;) {
    const doomed = cluster.scheduler.router
      .save()
      .traffic.held.find(({ from, to, sampledLoss }) => sampledLoss !== null && areConnected(from, to));
    if (doomed === undefined) return;
    cluster.command({ type: 'packet', packet: doomed.packet, action: 'drop', by: 1_000_000 });
    notice();
  }
}

/** Repairs a node's clock and disk. A freeze ends only with time or a crash. */
export function clearNodeFaults(cluster: InlineCluster, node: NodeId): void {
  const { scheduler } = cluster;
  for (const fault of nodeFaults) {
    if (fault.freeze !== undefined || !scheduler.stateOf(node).faults.has(fault.name)) continue;
    cluster.command({ type: 'fault', node, fault: fault.name, settings: defaultsOf(fault, scheduler.header.engine) });
  }
}

/**
 * Corrupted packets must be excluded: receivers drop them, and decoding one could yield a message that was never sent.
 */
export function isIntact(packet: Packet): boolean {
  return isBreakNotice(packet) || checksumOf(packet.bytes, packet.start, packet.end) === packet.checksum;
}

/** The packets that can still arrive, excluding corrupted ones and those sent across a cut. */
export function deliverablePackets({ scheduler }: InlineCluster): readonly Packet[] {
  const { moving, held } = scheduler.router.save().traffic;
  return [...moving, ...held]
    .filter((packet) => packet.sampledLoss?.cause !== 'cut' && isIntact(packet))
    .sort(bySending);
}

/** Returns the run as if it ended at a place, with the step there completed. */
export function prefixAt(from: RunPrefix, end: RunPlace): RunPrefix {
  return { ...from, ...runUpTo(from, end), settled: true };
}

/** Returns the run with only those checkpoints that come with the earlier events that its search reads. */
export function withSlotHistory(from: RunPrefix): RunPrefix {
  return { ...from, checkpoints: from.checkpoints?.filter(({ past }) => past !== null) ?? [] };
}

/** Returns the checkpoint from which a replay starts; undefined if it starts from the first event. */
export function checkpointOf({ checkpoints, journal, end }: RunPrefix): SlotCheckpoint | undefined {
  return end && checkpoints?.findLast((one) => startsReplayTo(one, journal, end));
}

/**
 * Returns the events that a search reads: those kept with the checkpoint, and then the log of a cluster that was
 * replayed from it.
 * @throws Refusal if the log is no longer whole
 */
export function eventsOf({ scheduler: { log } }: InlineCluster, from?: RunPrefix): readonly RunEvent[] {
  const packed = log.since(log.firstMark);
  if (packed === null) throw new Refusal('the run is too long: its first events are no longer in memory');
  return [...((from && checkpointOf(from)?.past) ?? []), ...readEvents(packed)];
}

/** Returns a new cluster at the start of the replay. Its log lacks the events before `checkpointOf(from)`. */
export function replayStart(from: RunPrefix): InlineCluster {
  const checkpoint = checkpointOf(from);
  return checkpoint
    ? InlineCluster.resume(from, checkpoint.cluster as ClusterCheckpoint)
    : new InlineCluster(from.header);
}

/**
 * Replays a cluster from `replayStart` to the end of `from`, and yields its events in batches, because a long run's log
 * discards the earliest. After each batch the cluster is between two time slices.
 * @throws Refusal if the run does not replay.
 */
export function* replayedEvents(cluster: InlineCluster, from: RunPrefix): Generator<Iterable<RunEvent>, void> {
  const { log } = cluster.scheduler;
  const replaying = replayOf(cluster, from);
  for (let isDone = false; !isDone;) {
    const mark = log.mark();
    isDone = replaying.next().done === true;
    yield readEvents(log.since(mark)!);
  }
}

/**
 * Returns a new cluster, replayed to the end of `from` if given.
 * @throws Refusal if the run does not replay.
 */
export function startFrom(header: RunHeader, from: RunPrefix | null): InlineCluster {
  if (from === null) return new InlineCluster(header);
  const cluster = replayStart({ ...from, header });
  finish(replayOf(cluster, from));
  return cluster;
}

/** Like `startFrom`, for a search that lets time pass: a run that is By hand leaves that mode first. */
export function continueFrom(header: RunHeader, from: RunPrefix | null): InlineCluster {
  const cluster = startFrom(header, from);
  if (cluster.scheduler.hand !== null) {
    cluster.letRun();
    while (cluster.step(cluster.now + 1));
  } else if (from?.settled) while (isAnyNodeBusy(cluster) && cluster.step(cluster.now + 1));
  return cluster;
}

/** A search models neither a node's waiting inputs nor its messages to itself. */
function isAnyNodeBusy({ scheduler }: InlineCluster): boolean {
  return scheduler.nodeList.some(({ busy, inputs }) => busy || inputs.length > 0);
}

function* replayOf(cluster: InlineCluster, { journal, end, settled = false }: RunPrefix): Generator<void> {
  const divergence = yield* replayTo(cluster, journal, settled ? null : (end ?? null));
  if (divergence !== null) throw new Refusal(divergence);
  if (!settled || end === undefined) return;
  yield* goTo(cluster, end);
  cluster.finishStep();
  // The window shows the given state from the beginning, but a node holds it only once it has started.
  while (cluster.now === 0 && isStarting(cluster) && cluster.step(1)) cluster.finishStep();
}

function isStarting({ scheduler }: InlineCluster): boolean {
  const isStart = (input: object): boolean => 'type' in input && input.type === 'start';
  return scheduler.hand === null && scheduler.nodeList.some(({ inputs }) => inputs.some(isStart));
}

function isCopy(packet: Packet, message: PathMessage): boolean {
  return packet.from === message.from && packet.to === message.to && hasSamePayload(packet, message);
}

export function hasSamePayload(packet: Packet, { kind, body }: Pick<PathMessage, 'kind' | 'body'>): boolean {
  if (packet.kind !== kind || packet.end - packet.start !== body.length) return false;
  return body.every((byte, at) => packet.bytes[packet.start + at] === byte);
}
