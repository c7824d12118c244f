/**
 * By hand, in the scheduler. A command opens a *turn*: a list of moves, which the scheduler makes one at a time whenever
 * the nodes have nothing left to do. A turn ends with the event `handDone`, so that a replay finds its end.
 */
import { ProtocolError, type NodeId } from '#kit/protocol.ts';
import { namer, type HandAction, type HandView, type TraceStep } from '#kit/trace.ts';
import { whyUnavailable } from '#protocols/program/availability.ts';
import { areConnected, isBreakNotice } from '../../network/connection.ts';
import { PacketError, progressAt, type Packet } from '../../network/packet.ts';
import type { Cluster } from '../cluster.ts';
import { CommandError } from '../commands/command-error.ts';
import { crashNow } from '../commands/crash.ts';
import { executeOnNetwork, logHolding } from '../commands/network-commands.ts';
import { setByHand } from '../scheduler/node-state.ts';
import type { HandState } from './hand-state.ts';
import { NOT_BY_HAND, planStep } from './plan-step.ts';
import { standingOf } from './standings.ts';
import { decoded, goes } from './waiting.ts';

/** @throws CommandError, leaving the run unchanged */
export function enterByHand(cluster: Cluster): void {
  const { router, log, now } = cluster;
  const refusal = cluster.hand === null ? whyUnavailable(cluster.header, 'step') : 'the run is By hand already';
  if (refusal !== null) throw new CommandError(refusal);
  const before = { isHolding: router.holding, held: heldPackets(cluster).map(({ packet }) => packet) };
  cluster.hand = { before, standings: {}, turn: { actions: [], packets: router.packets } };
  log.write(now, { type: 'byHand', on: true });
  logHolding(cluster, router.setHolding(true, now));
  for (const state of cluster.nodeList) setByHand(state, true, now);
}

/** Lets time pass again. What was held before By hand stays held. @throws CommandError, leaving the run unchanged */
export function leaveByHand(cluster: Cluster): void {
  const { router, log, now, protocol } = cluster;
  const { before } = settled(cluster);
  cluster.hand = null;
  log.write(now, { type: 'byHand', on: false });
  for (const state of cluster.nodeList) {
    setByHand(state, false, now);
    if (state.up && protocol.byHand !== undefined) cluster.ask(state, 'operator', protocol.byHand.resume);
  }
  if (before.isHolding) {
    const own = heldPackets(cluster).filter(({ from, to }) => from === to);
    for (const { packet } of own) act(cluster, 'release', packet);
    return;
  }
  logHolding(cluster, router.setHolding(false, now));
  for (const packet of before.held) act(cluster, 'hold', packet);
}

/** @throws CommandError if the step is impossible, leaving the run unchanged */
export function beginStep(cluster: Cluster, step: TraceStep): void {
  const { protocol, router } = cluster;
  const hand = settled(cluster);
  const isTcp = router.transport.end !== undefined;
  const isOrdered = (from: NodeId, to: NodeId) => isTcp || (protocol.channels === 'ordered' && areConnected(from, to));
  const plan = planStep(protocol, handViewIn(cluster), step, isOrdered);
  if (typeof plan === 'string') throw new CommandError(plan);
  const actions = plan.map((action) => checked(cluster, action));
  cluster.log.write(cluster.now, { type: 'handStep', step });
  cluster.hand = { ...hand, turn: { actions, packets: router.packets } };
}

/** A client's operation has limits of its own, such as the length of a value. */
function checked({ protocol, header }: Cluster, action: HandAction): HandAction {
  if (action.type !== 'ask' || protocol.propose !== null) return action;
  try {
    return { ...action, request: protocol.request(action.request, header.engine) };
  } catch (error) {
    throw error instanceof ProtocolError ? new CommandError(error.message) : error;
  }
}

function settled({ hand }: Cluster): HandState {
  if (hand === null) throw new CommandError(NOT_BY_HAND);
  if (hand.turn !== null) throw new CommandError('the step before has not finished');
  return hand;
}

/** Makes the next move of the open turn, or ends the turn. */
export function advanceTurn(cluster: Cluster): void {
  const hand = cluster.hand!;
  const { actions, packets } = hand.turn!;
  const [action, ...rest] = actions;
  cluster.hand = { ...hand, turn: action === undefined ? null : { actions: rest, packets } };
  if (action === undefined) cluster.log.write(cluster.now, { type: 'handDone' });
  else move(cluster, action, packets);
}

/** A thread can die between two moves, so each move checks again that it applies. */
function move(cluster: Cluster, action: HandAction, packetsBefore: number): void {
  if (action.type === 'deliver-new') {
    const { from, to, labels } = action;
    const found = handViewIn(cluster)
      .waiting(from, to)
      .find(({ packet, label }) => packet > packetsBefore && (labels.length === 0 || labels.includes(label)));
    if (found !== undefined) deliver(cluster, found.packet);
    return;
  }
  if ('packet' in action) {
    if (action.type === 'deliver') deliver(cluster, action.packet);
    else act(cluster, action.type, action.packet);
    return;
  }
  const state = cluster.nodes.get(action.node);
  if (state?.present !== true || state.up === (action.type === 'restart')) return;
  if (action.type === 'ask') cluster.ask(state, 'you', action.request);
  else if (action.type === 'fire') state.inputs.push({ type: 'fire', at: cluster.now, timer: action.timer });
  else if (action.type === 'restart') cluster.bringUp(state, action.erased ? 'erased' : 'kept');
  else crashNow(cluster, state);
}

/** A message that cannot pass its link is lost there. TCP keeps it, and resends it once time passes. */
function deliver(cluster: Cluster, number: number): void {
  const { router, log, now } = cluster;
  const packet = router.traffic.find(number);
  if (packet === undefined || act(cluster, 'deliver', number) || router.transport.end !== undefined) return;
  router.drop(number, now);
  log.lost(now, number, packet.sampledLoss?.cause === 'broken' ? 'broken' : 'cut', progressAt(packet, now));
  router.lost(packet, now);
}

/** @returns false if the network does not allow it, or the packet is gone */
function act(cluster: Cluster, action: 'hold' | 'release' | 'deliver' | 'drop' | 'duplicate', packet: number): boolean {
  try {
    executeOnNetwork(cluster, { type: 'packet', packet, action, by: 1 });
    return true;
  } catch (error) {
    if (error instanceof CommandError || error instanceof PacketError) return false;
    throw error;
  }
}

/** Time stands still, so the news of a broken connection, and its losses, must not wait for a later time. */
export function hurryBreaks({ router: { traffic }, now }: Cluster): void {
  const isLate = (packet: Packet) => packet.time > now && (isBreakNotice(packet) || packet.loss?.cause === 'broken');
  for (const packet of traffic.takeAll({ moving: true, held: false }, isLate)) {
    if (packet.loss === null) packet.due = now;
    traffic.move(packet, packet.loss && { cause: packet.loss.cause, at: now });
  }
}

function heldPackets({ router }: Cluster): Packet[] {
  return router.traffic.all().filter(({ held }) => held);
}

/** Call only By hand. */
export function handViewIn(cluster: Cluster): HandView {
  const { standings } = cluster.hand!;
  const { nodes, protocol, now } = cluster;
  return {
    config: cluster.config,
    actors: cluster.actors,
    name: namer(cluster.header.names),
    isUp: (node) => nodes.get(node)!.up,
    isFrozen: (node) => nodes.get(node)!.frozenUntil > now,
    timers: (node) => nodes.get(node)!.timers,
    standing: (node) => standingOf(standings, node).held,
    forgotten: (node) => standingOf(standings, node).forgotten,
    waiting: (from, to) =>
      heldPackets(cluster)
        .filter((packet) => goes(packet, from, to))
        .sort((a, b) => a.packet - b.packet)
        .map((packet) => decoded(protocol, { ...packet, body: packet.bytes.subarray(packet.start, packet.end) })),
  };
}
