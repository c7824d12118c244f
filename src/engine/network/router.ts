/**
 * The simulated network: tracks packets in flight and decides their fate. It knows nothing of threads or events; the
 * scheduler calls it and logs the results.
 *
 * A packet is lost if its link is cut at any time during its flight. A packet sent across an existing cut is lost
 * half-way; one caught by a new cut is lost at its current position.
 */
import { nameOf, type NodeId } from '../../kit/protocol.ts';
import { Refusal } from '../../util/refusal.ts';
import { isBreakNotice, type Connection } from './connection.ts';
import { Link, type LinkState, type PacketVerdict } from './link.ts';
import { flipBit, type PacketLoss, type Packet } from './packet.ts';
import { Reachability, type ReachabilityState } from './reach.ts';
import { completeNetwork, completeOverride, latencyMin, type LinkOverride, type NetworkSettings } from './settings.ts';
import { directionKey, directionOf, joinsTwoOf, type Direction, type Groups } from './topology.ts';
import { retime, timeLeft, Traffic, type TrafficState } from './traffic.ts';
import type { RouterEvent } from './tcp/events.ts';
import type { Stream } from './tcp/stream.ts';
import { regionDelay, type Region } from './regions.ts';

/** The body is `bytes[start … end)`, and the sender computes the 32-bit checksum. */
export interface Outgoing {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly kind: number;
  readonly at: number;
  readonly bytes: Uint8Array;
  readonly start: number;
  readonly end: number;
  readonly checksum: number;
}

export interface RouterState {
  readonly packets: number;
  readonly settings: NetworkSettings;
  readonly overrides: readonly (readonly [direction: number, override: LinkOverride])[];
  readonly reach: ReachabilityState;
  readonly holding: boolean;
  readonly links: readonly LinkState[];
  readonly traffic: TrafficState;
  readonly regions: readonly Region[];
  readonly cutOffRegions: readonly string[];
  /** The connections and the running nodes. Only ordered-router.ts uses them. */
  readonly connections?: readonly Connection[];
  readonly running?: readonly NodeId[];
  readonly tcp?: { readonly streams: readonly Stream[]; readonly unpowered: readonly NodeId[] };
}

export class PacketError extends Refusal {
  constructor(message: string) {
    super(message);
    this.name = 'PacketError';
  }
}

const NONE: readonly Packet[] = [];

export class Router {
  private nodes: readonly NodeId[];
  private readonly seed: number;
  private readonly links: (Link | undefined)[] = [];
  private readonly overrides = new Map<number, LinkOverride>();
  private readonly overridden = new Map<number, NetworkSettings>();
  protected traffic = new Traffic();
  protected packets = 0;
  protected reach: Reachability;
  settings: NetworkSettings;
  /** In hold mode, every new packet is held at its sender until the user releases it. */
  holding = false;
  /** The minimum latency of any link under the current settings, µs; at least 1. */
  latencyMin = 1;
  regions: readonly Region[] = [];
  /** The regions that commands have cut off, by name. Any other partition clears the list. */
  cutOffRegions: readonly string[] = [];
  /** Recognises the bodies that are exempt from duplication. */
  isOnce: ((bytes: Uint8Array, start: number) => boolean) | undefined = undefined;
  /** Events that the scheduler has yet to log. Only TCP causes any. */
  readonly events: RouterEvent[] = [];

  constructor(nodes: readonly NodeId[], seed: number, settings: NetworkSettings) {
    this.nodes = nodes;
    this.seed = seed;
    this.settings = settings;
    this.reach = new Reachability(nodes);
    this.applySettings();
  }

  /** Restores a router from its saved state. The nodes and seed must match the original's. */
  static restore(nodes: readonly NodeId[], seed: number, state: RouterState): Router {
    return new this(nodes, seed, state.settings).load(state);
  }

  protected load(state: RouterState): this {
    this.packets = state.packets;
    this.holding = state.holding;
    this.reach = new Reachability(this.nodes, state.reach);
    for (const [key, override] of state.overrides) this.overrides.set(key, override);
    this.applySettings();
    for (const link of state.links) {
      const key = directionKey(link.from, link.to);
      this.links[key] = Link.restore(this.seed, link, this.settingsOf(key));
    }
    this.traffic = Traffic.restore(state.traffic);
    this.setRegions(state.regions);
    this.cutOffRegions = state.cutOffRegions;
    return this;
  }

  save(): RouterState {
    return {
      packets: this.packets,
      settings: this.settings,
      overrides: [...this.overrides],
      reach: this.reach.save(),
      holding: this.holding,
      links: this.links.filter((link) => link !== undefined).map((link) => link.save()),
      traffic: this.traffic.save(),
      regions: this.regions,
      cutOffRegions: this.cutOffRegions,
    };
  }

  get groups(): Groups {
    return this.reach.groups;
  }

  /** Whether neither a partition nor a cut blocks this direction. */
  isOpen(from: NodeId, to: NodeId): boolean {
    return this.reach.open(from, to);
  }

  get inFlight(): number {
    return this.traffic.size;
  }

  next(): Packet | undefined {
    return this.traffic.next();
  }

  takeNext(): Packet | undefined {
    return this.traffic.takeNext();
  }

  /** Returns an undelivered packet to the network. It keeps its scheduled time, or gets `now` (µs) if that is later. */
  putBack(packet: Packet, now = packet.time): void {
    this.traffic.putBack(packet, now);
  }

  /** Allocates a number for a node's packet to itself, which bypasses the network. */
  numberForSelf(): number {
    return ++this.packets;
  }

  /**
   * Sends a message, and returns the packet and its duplicate, if any. A packet whose loss has the cause `queue` was
   * dropped at once and is not in flight. The body is copied only if it gets corrupted.
   */
  send(outgoing: Outgoing): { readonly packet: Packet; readonly copy: Packet | null } {
    const link = this.link(outgoing.from, outgoing.to);
    const bytes = outgoing.end - outgoing.start;
    const verdict = link.judge(outgoing.at, bytes, false);
    const { duplicated } = verdict;
    const packet = this.launch(outgoing, verdict);
    if (!duplicated || this.isOnce?.(outgoing.bytes, outgoing.start)) return { packet, copy: null };
    const second = link.judge(outgoing.at, bytes, true);
    return { packet, copy: second.overflow ? null : this.launch(outgoing, second) };
  }

  /** Applies a new partition. @returns the packets lost to new cuts, ascending by number */
  partition(groups: Groups): Packet[] {
    const before = this.reach.openDirections();
    this.reach.partition(groups);
    this.cutOffRegions = [];
    return this.caught(before);
  }

  /**
   * Replaces the actors and the partition. Packets to removed actors stay in flight.
   * @returns the packets lost because a node's ID was reused in another partition group
   */
  populate(nodes: readonly NodeId[], groups: Groups): readonly Packet[] {
    const before = this.reach.openDirections(nodes);
    this.nodes = nodes;
    this.reach.populate(nodes, groups);
    for (const key of this.overrides.keys()) if (!joinsTwoOf(nodes, directionOf(key))) this.overrides.delete(key);
    this.applySettings();
    return this.caught(before);
  }

  /** Cuts directions independently of the partition. @returns the newly cut directions and the packets lost on them */
  cut(directions: readonly Direction[]): { readonly links: readonly Direction[]; readonly caught: readonly Packet[] } {
    const before = this.reach.openDirections();
    const links = this.reach.cut(directions);
    return { links, caught: this.caught(before) };
  }

  /** Heals the given directions, or all by default. @returns the directions that had been cut */
  mend(directions?: readonly Direction[]): readonly Direction[] {
    return this.reach.mend(directions);
  }

  /** Packets in flight keep their latency. */
  setRegions(regions: readonly Region[]): void {
    this.regions = regions;
    for (const link of this.links) if (link !== undefined) link.delay = regionDelay(regions, link.from, link.to);
  }

  /** Applies new settings to packets sent from now on. Packets in flight are unaffected. */
  change(settings: NetworkSettings): void {
    this.settings = settings;
    this.applySettings();
  }

  /**
   * Overrides the network settings for one direction; `null` removes the override.
   * @returns the direction's complete settings, or `null` if it has no override
   * @throws SettingsError, leaving the settings unchanged
   */
  setLink(from: NodeId, to: NodeId, given: unknown): NetworkSettings | null {
    const key = directionKey(from, to);
    if (given === null) this.overrides.delete(key);
    else this.overrides.set(key, completeOverride(given, this.overrides.get(key) ?? null));
    this.applySettings();
    return this.overridden.get(key) ?? null;
  }

  overriddenLinks(): readonly (Direction & { readonly settings: NetworkSettings })[] {
    return [...this.overridden].map(([key, settings]) => ({ ...directionOf(key), settings }));
  }

  /**
   * Turns hold mode on, which holds all current and future packets, or off, which releases every held packet.
   * @returns the affected packets, ascending by number
   */
  setHolding(on: boolean, now: number): readonly Packet[] {
    this.holding = on;
    const packets = this.traffic.takeAll({ moving: on, held: !on }, (packet) => this.canHold(packet));
    for (const packet of packets) {
      if (on) this.traffic.hold(packet, now);
      else this.resume(packet, now, timeLeft(packet, now));
    }
    return packets;
  }

  /** Holds a packet at its current position. @throws PacketError */
  hold(number: number, now: number): Packet {
    const packet = this.find(number);
    if (packet.held) throw new PacketError(`packet ${number} is held already`);
    this.traffic.take(packet);
    this.traffic.hold(packet, now);
    return packet;
  }

  /** Releases a held packet. @throws PacketError */
  release(number: number, now: number): Packet {
    const packet = this.find(number);
    if (!packet.held) throw new PacketError(`packet ${number} is not held`);
    this.traffic.take(packet);
    this.resume(packet, now, timeLeft(packet, now));
    return packet;
  }

  /** Delivers a packet now, even if it was going to be lost at random. @throws PacketError */
  deliver(number: number, now: number): Packet {
    const packet = this.find(number);
    const { from, to } = packet;
    if (!this.reach.open(from, to) || this.link(from, to).cutIn(now, now) !== null) {
      throw new PacketError(`packet ${number} cannot arrive: the link ${nameOf(from)} → ${nameOf(to)} is cut`);
    }
    if (packet.drawnLoss?.cause === 'cut')
      throw new PacketError(`packet ${number} was sent across a cut and ends there`);
    this.traffic.take(packet);
    packet.drawnLoss = null;
    this.resume(packet, now, 0);
    return packet;
  }

  /** Takes a packet out of the network. @returns the packet, or `null` if it will be resent @throws PacketError */
  drop(number: number, _now: number): Packet | null {
    const packet = this.find(number);
    this.traffic.take(packet);
    return packet;
  }

  /**
   * Duplicates a packet in flight. The copy arrives an eighth of the flight time later, so that both are visible. It is
   * exempt from random loss but not from cuts, and is held in hold mode.
   * @throws PacketError
   */
  duplicate(number: number, now: number): Packet {
    const first = this.find(number);
    if (this.isOnce?.(first.bytes, first.start))
      throw new PacketError(`packet ${number} may carry a client’s request, which a program expects only once`);
    const copy: Packet = {
      ...first,
      packet: ++this.packets,
      drawnLoss: first.drawnLoss?.cause === 'cut' ? first.drawnLoss : null,
    };
    this.resume(copy, now, timeLeft(first, now) + Math.ceil((first.due - first.sentAt) / 8));
    if (this.holding) this.hold(copy.packet, now);
    return copy;
  }

  /** Delays a packet's arrival by `by` µs. A held packet stays held. @throws PacketError */
  delay(number: number, by: number, now: number): Packet {
    const packet = this.find(number);
    const left = timeLeft(packet, now) + by;
    if (packet.held) retime(packet, now, left);
    else {
      this.traffic.take(packet);
      this.resume(packet, now, left);
    }
    return packet;
  }

  // Hooks for networks with connections. A datagram network does not need them.

  /** Called before a loss is logged. @returns true if the packet only stood for a timer, which has now run */
  onAlarm(_packet: Packet): boolean {
    return false;
  }

  /** Called after a cut or partition has been logged. */
  onCut(_now: number): void {}

  /** Called before `down` if the node's machine stops too. */
  cutPower(_node: NodeId): void {}

  /** Called after a packet's loss has been logged. */
  lost(_packet: Packet, _now: number): void {}

  /** Called when a node starts or crashes. */
  up(_node: NodeId, _now: number): void {}
  down(_node: NodeId, _now: number): void {}

  /** Called when a node has received the notice of a broken connection. */
  onBreakNotice(_notice: Packet): void {}

  /** Returns the other packets that the last manual action on a packet held or rescheduled. */
  takeMoved(): readonly Packet[] {
    return NONE;
  }

  protected canHold(_packet: Packet): boolean {
    return true;
  }

  protected find(number: number): Packet {
    const packet = this.traffic.find(number);
    if (packet === undefined) throw new PacketError(`packet ${number} is not in flight`);
    return packet;
  }

  /** Puts a packet back in motion, to arrive in `left` µs. The caller must have removed it from `traffic`. */
  protected resume(packet: Packet, now: number, left: number): void {
    retime(packet, now, left);
    packet.held = false;
    const cutAt = this.link(packet.from, packet.to).cutIn(now, packet.due);
    this.traffic.move(packet, earliestLoss(packet.drawnLoss, cutAt, now, packet.due));
  }

  private launch(outgoing: Outgoing, verdict: PacketVerdict): Packet {
    const { from, to, at } = outgoing;
    const { latency } = verdict;
    const due = at + latency;
    let drawnLoss: PacketLoss | null = null;
    if (verdict.overflow) drawnLoss = { cause: 'queue', at };
    else if (!this.reach.open(from, to)) drawnLoss = { cause: 'cut', at: at + Math.floor(latency / 2) };
    else if (verdict.lost) drawnLoss = { cause: 'loss', at: at + Math.floor(latency * verdict.lostAfter) };
    const packet = this.packetOf(outgoing, due, drawnLoss);
    if (verdict.flip !== null) flipBit(packet, verdict.flip);
    if (verdict.overflow) return packet;
    if (this.holding) this.traffic.hold(packet, at);
    else this.traffic.move(packet, earliestLoss(drawnLoss, verdict.cutAt, at, due));
    return packet;
  }

  protected packetOf(outgoing: Outgoing, due: number, drawnLoss: PacketLoss | null): Packet {
    const { from, to, at: sentAt, kind, bytes, start, end, checksum } = outgoing;
    const packet = ++this.packets;
    return {
      packet,
      from,
      to,
      kind,
      sentAt,
      due,
      bytes,
      start,
      end,
      checksum,
      gone: 0,
      goneAt: sentAt,
      held: false,
      drawnLoss,
      loss: drawnLoss,
      time: due,
      place: to,
    };
  }

  /** Removes and returns the packets on newly cut directions, ascending by number. */
  protected caught(before: ReadonlySet<number>): Packet[] {
    return this.traffic.takeAll(
      { moving: true, held: true },
      ({ from, to, kind }) =>
        before.has(directionKey(from, to)) && !this.reach.open(from, to) && !isBreakNotice({ kind }),
    );
  }

  protected link(from: NodeId, to: NodeId): Link {
    const key = directionKey(from, to);
    return (this.links[key] ??= this.newLink(from, to));
  }

  private newLink(from: NodeId, to: NodeId): Link {
    const link = new Link(this.seed, from, to, this.settingsOf(directionKey(from, to)));
    link.delay = regionDelay(this.regions, from, to);
    return link;
  }

  private settingsOf(key: number): NetworkSettings {
    return this.overridden.get(key) ?? this.settings;
  }

  private applySettings(): void {
    this.overridden.clear();
    for (const [key, override] of this.overrides) this.overridden.set(key, completeNetwork(override, this.settings));
    for (const link of this.links) link?.change(this.settingsOf(directionKey(link.from, link.to)));
    const directions = this.nodes.length * (this.nodes.length - 1);
    this.latencyMin = Math.min(
      ...(directions > 0 && this.overridden.size === directions ? [] : [latencyMin(this.settings)]),
      ...[...this.overridden.values()].map(latencyMin),
    );
  }
}

/**
 * Returns the earlier of a drawn loss and a link outage at `cutAt`. If the link is already down, the loss is half-way.
 */
export function earliestLoss(
  drawnLoss: PacketLoss | null,
  cutAt: number | null,
  now: number,
  due: number,
): PacketLoss | null {
  if (cutAt === null) return drawnLoss;
  const at = cutAt > now ? cutAt : now + Math.floor((due - now) / 2);
  return drawnLoss !== null && drawnLoss.at <= at ? drawnLoss : { cause: 'cut', at };
}
