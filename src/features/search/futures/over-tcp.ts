/**
 * Searches assume only a protocol's own channels, so a future that they find begins by ending TCP. This plays its
 * commands again with TCP left on, where a message arrives only after those before it on its connection.
 */
import { CommandError, type Command, type JournalEntry } from '#cluster/commands/commands.ts';
import { isBreakNotice } from '#cluster/network/connection.ts';
import type { Packet } from '#cluster/network/packet.ts';
import type { InlineCluster } from '#cluster/inline/inline.ts';
import type { RunMoment } from './moment.ts';
import { deliverablePackets, hasSamePayload } from '../explore/replay-path.ts';
import { STEP_GAP_US, TRIAL_STEPS_MAX, type Witness } from './trials.ts';

/** TCP loses a message only with its connection. This resets those on which messages wait. */
const RESET: readonly Command[] = [
  { type: 'by-hand', on: true },
  { type: 'step', step: { type: 'drop-all' } },
  { type: 'by-hand', on: false },
];

export function leavesTcp(moment: RunMoment, { future }: Witness): boolean {
  return moment.world.transport === 'tcp' && future.world.transport !== 'tcp';
}

/** Returns a witness of the same outcome that keeps TCP; or the given one, if TCP's order leads elsewhere. */
export function keepingTcp(moment: RunMoment, slot: number, witness: Witness): Witness {
  if (!leavesTcp(moment, witness)) return witness;
  const moves = movesOf(moment, witness);
  return played(moment, slot, witness, moves, []) ?? played(moment, slot, witness, moves, RESET) ?? witness;
}

/** @param instead the commands that take the place of ending TCP */
function played(
  moment: RunMoment,
  slot: number,
  witness: Witness,
  moves: ReturnType<typeof movesOf>,
  instead: readonly Command[],
): Witness | null {
  const outcomeIn = (future: RunMoment) => future.decided(slot)[moment.decided(slot).length];
  const future = moment.copy();
  const { cluster } = future;
  const deliver = (packets: readonly Packet[]): void => {
    for (const { packet } of packets) {
      if (outcomeIn(future) !== undefined) return;
      attempt(cluster, { type: 'packet', packet, action: 'deliver', by: 1 });
      cluster.runUntil(cluster.now + STEP_GAP_US);
    }
  };
  for (const { command, wait, packet } of moves) {
    if (wait > 0) cluster.runUntil(cluster.now + wait);
    if (outcomeIn(future) !== undefined) break;
    if (packet !== undefined) deliver(queueUpTo(cluster, packet));
    else if (command.type === 'hold' && command.endTcp) for (const one of instead) attempt(cluster, one);
    else if (command.type !== 'packet') attempt(cluster, command);
  }
  cluster.runUntil(cluster.now + STEP_GAP_US);
  // The extra deliveries may have changed later messages, so the same connections finish their exchange.
  const used = moves.flatMap(({ packet }) => packet ?? []);
  for (let steps = 0; steps < TRIAL_STEPS_MAX && outcomeIn(future) === undefined; steps++) {
    const next = waitingIn(cluster).find((one) => used.some((other) => isSameWay(one, other)));
    if (next === undefined) break;
    deliver([next]);
  }
  const found = outcomeIn(future);
  const isSame = found?.value === witness.value && found.entry?.round === witness.entry?.round;
  return isSame ? { ...witness, ...found, future } : null;
}

/** Returns the commands that a witness adds, each with the time before it (µs) and the packet that it delivers. */
function movesOf(moment: RunMoment, { future }: Witness) {
  const { cluster } = moment.copy();
  const isOwn = ({ scripted, refused }: JournalEntry): boolean => scripted === undefined && !refused;
  return future.cluster.scheduler.journal
    .slice(cluster.scheduler.journal.length)
    .filter(isOwn)
    .map(({ at, command }) => {
      const wait = at - cluster.now;
      if (wait > 0) cluster.runUntil(at);
      const isDelivery = command.type === 'packet' && command.action === 'deliver';
      const packet = isDelivery ? waitingIn(cluster).find((one) => one.packet === command.packet) : undefined;
      attempt(cluster, command);
      return { command, wait, packet };
    });
}

/** Returns what must arrive for the same message as `wanted` to arrive; nothing if no such message waits. */
function queueUpTo(cluster: InlineCluster, wanted: Packet): Packet[] {
  const queue = waitingIn(cluster).filter((one) => isSameWay(one, wanted));
  const body = wanted.bytes.subarray(wanted.start, wanted.end);
  const at = queue.findIndex((one) => hasSamePayload(one, { kind: wanted.kind, body }));
  return at < 0 ? [] : queue.slice(wanted.from === wanted.to ? at : 0, at + 1);
}

function waitingIn(cluster: InlineCluster): Packet[] {
  return deliverablePackets(cluster).filter((one) => one.loss === null && !isBreakNotice(one));
}

function isSameWay(a: Packet, b: Packet): boolean {
  return a.from === b.from && a.to === b.to;
}

/** A command may no longer apply, such as firing a timer that an earlier message has cancelled. */
function attempt(cluster: InlineCluster, command: Command): void {
  try {
    cluster.command(command);
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
  }
}
