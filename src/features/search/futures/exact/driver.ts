/** Plays a schedule on a copy of the run. Every step is an ordinary command, so the result replays and is checked. */
import { CommandError, type Command } from '#cluster/commands/commands.ts';
import { FRESH_VALUE, type Driver, type PacketFilter } from '#protocols/kit/proofs/exact.ts';
import { isClient, type NodeId } from '#protocols/kit/protocol.ts';
import type { RunMoment } from '../moment.ts';
import { deliverablePackets, takeOverNetwork } from '../../explore/replay-path.ts';
import { STEP_GAP_US, type Witness } from '../trials.ts';
import { messagesOf } from './cluster-states.ts';

/** Enough to fill 100 empty slots before the one in question, or to pass the highest round of a given state. */
const STEPS_MAX = 2000;

/** Ends a schedule early. */
class ScheduleOver extends Error {}

/** @returns null if the schedule decides nothing in the slot */
export function playSchedule(
  start: RunMoment,
  slot: number,
  schedule: (driver: Driver<unknown, unknown>) => void,
): Witness | null {
  const future = start.fork();
  try {
    schedule(new ClusterDriver(future, slot));
  } catch (error) {
    // A scenario's own commands still fire, and can make a step impossible.
    if (!(error instanceof ScheduleOver || error instanceof CommandError)) throw error;
  }
  const [found] = future.decided(slot);
  return found === undefined ? null : { ...found, future, free: found.value.includes(FRESH_VALUE) };
}

class ClusterDriver implements Driver<unknown, unknown> {
  readonly #future: RunMoment;
  readonly #slot: number;
  #actions = 0;

  constructor(future: RunMoment, slot: number) {
    this.#future = future;
    this.#slot = slot;
  }

  get lastPacket(): number {
    return this.#future.cluster.scheduler.router.save().packets;
  }

  state(node: NodeId): unknown {
    this.#start(node);
    return this.#future.cluster.runnerOf(node)!.state;
  }

  deliver(filter: PacketFilter<unknown>): boolean {
    const { cluster } = this.#future;
    const due = messagesOf(deliverablePackets(cluster), cluster.scheduler.protocol).filter(filter);
    for (const { id, to } of due) {
      this.#start(to);
      if (this.#future.world.packets.has(id)) this.#step({ type: 'packet', packet: id, action: 'deliver', by: 1 });
    }
    this.#count();
    return due.length > 0;
  }

  fire(node: NodeId, timer: string): void {
    this.#start(node);
    if (this.#future.world.nodes.get(node)!.timers.has(timer)) this.#step({ type: 'fire', node, timer });
    this.#count();
  }

  reboot(node: NodeId): void {
    if (this.#isUp(node)) this.#step({ type: 'crash', node, point: 'now' });
    this.#start(node);
  }

  request(node: NodeId, request: { readonly type: string }): void {
    this.#start(node);
    this.#step({ type: 'request', node, request });
    this.#count();
  }

  submit(node: NodeId): boolean {
    const { protocol, actors } = this.#future.cluster.scheduler;
    if (protocol.propose !== null) {
      this.#start(node);
      this.#step({ type: 'propose', node, value: FRESH_VALUE, slot: this.#slot });
      this.#count();
      return true;
    }
    const clients = actors.filter(isClient);
    const client = clients.find((one) => this.#isUp(one)) ?? clients[0];
    if (client === undefined) return false;
    this.#start(client);
    const since = this.lastPacket;
    const request = { type: 'operate', operation: { type: 'put', key: 'x', value: FRESH_VALUE }, server: node };
    this.request(client, request);
    return this.deliver(({ id, from, to }) => id > since && from === client && to === node);
  }

  #isUp(node: NodeId): boolean {
    return this.#future.cluster.scheduler.stateOf(node).up;
  }

  #start(node: NodeId): void {
    if (!this.#isUp(node)) this.#step({ type: 'restart', node, disk: 'kept' });
    if (!this.#isUp(node)) throw new ScheduleOver();
  }

  #step(command: Command): void {
    const { cluster } = this.#future;
    const commands = cluster.scheduler.journal.length + 1;
    cluster.command(command);
    cluster.runUntil(cluster.now + STEP_GAP_US);
    if (this.#future.decided(this.#slot).length > 0) throw new ScheduleOver();
    // Undo the partitions and cuts of a scenario's commands.
    if (cluster.scheduler.journal.length > commands) takeOverNetwork(cluster);
  }

  /** Counts actions rather than commands, so that a schedule also ends if its actions have no effect. */
  #count(): void {
    if (++this.#actions > STEPS_MAX) throw new ScheduleOver();
  }
}
