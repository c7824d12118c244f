/**
 * The simulated network: its links, cuts and packets in flight. Its transport decides what becomes of each message.
 * It knows nothing of threads or the event log; the scheduler calls it and logs the results.
 */
import type { NodeId } from '#protocols/kit/protocol.ts';
import { isBreakNotice } from './connection.ts';
import { DatagramTransport } from './datagram-transport.ts';
import { Link, type LinkState } from './link.ts';
import { PacketError, type PacketLoss, type Packet } from './packet.ts';
import { SinglePacketControls } from './packet-controls.ts';
import { Reachability, type ReachabilityState } from './reach.ts';
import { completeNetwork, completeOverride, latencyMin, type LinkOverride, type NetworkSettings } from './settings.ts';
import { directionKey, directionOf, joinsTwoOf, type Direction, type Groups } from './topology.ts';
import { Traffic, type TrafficState } from './traffic.ts';
import type { RouterEvent } from './tcp/events.ts';
import type {
  Network,
  Outgoing,
  PacketControls,
  Sent,
  Transport,
  TransportFactory,
  TransportState,
} from './transport.ts';
import { regionDelay, type Region } from './regions.ts';

export interface RouterState extends TransportState {
  readonly packets: number;
  readonly settings: NetworkSettings;
  readonly overrides: readonly (readonly [direction: number, override: LinkOverride])[];
  readonly reach: ReachabilityState;
  readonly holding: boolean;
  readonly links: readonly LinkState[];
  readonly traffic: TrafficState;
  readonly regions: readonly Region[];
  readonly cutOffRegions: readonly string[];
  readonly running: readonly NodeId[];
}

const datagrams: TransportFactory = (network) => new DatagramTransport(network);

export class Router implements Network {
  transport: Transport;
  readonly running = new Set<NodeId>();
  private nodes: readonly NodeId[];
  private readonly seed: number;
  private readonly links: (Link | undefined)[] = [];
  private readonly overrides = new Map<number, LinkOverride>();
  private readonly overridden = new Map<number, NetworkSettings>();
  /** For a node's packets to itself, which are in the network only By hand. */
  private readonly loopback = new SinglePacketControls(this, { losesToOutages: false });
  traffic = new Traffic();
  packets = 0;
  reach: Reachability;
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

  constructor(nodes: readonly NodeId[], seed: number, settings: NetworkSettings, createTransport = datagrams) {
    this.nodes = nodes;
    this.seed = seed;
    this.settings = settings;
    this.reach = new Reachability(nodes);
    this.applySettings();
    this.transport = createTransport(this, {});
  }

  /** Restores a router from its saved state. The nodes and seed must match the original's. */
  static restore(nodes: readonly NodeId[], seed: number, state: RouterState, createTransport = datagrams): Router {
    return new Router(nodes, seed, state.settings, (network) => createTransport(network, state)).load(state);
  }

  private load(state: RouterState): this {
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
    for (const node of state.running) this.running.add(node);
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
      running: [...this.running],
      ...this.transport.save?.(),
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

  /** Holds a node's message to itself. It takes no time once released, and no fault touches it. */
  holdForSelf(outgoing: Outgoing): Sent {
    const packet = this.packetOf(outgoing, outgoing.at, null);
    this.traffic.hold(packet, outgoing.at);
    return { packet, copy: null };
  }

  /** Sends a message. The body is copied only if it gets corrupted. */
  send(outgoing: Outgoing): Sent {
    return this.transport.send(outgoing);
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
   * Overrides the network settings for these directions; `null` removes their overrides.
   * @returns each direction with its complete settings, or `null` if it has no override
   * @throws SettingsError, leaving the settings unchanged
   */
  setLinks(directions: readonly Direction[], given: unknown): (Direction & { settings: NetworkSettings | null })[] {
    for (const { from, to } of directions) {
      const key = directionKey(from, to);
      if (given === null) this.overrides.delete(key);
      else this.overrides.set(key, completeOverride(given, this.overrides.get(key) ?? null));
    }
    this.applySettings();
    return directions.map(({ from, to }) => ({
      from,
      to,
      settings: this.overridden.get(directionKey(from, to)) ?? null,
    }));
  }

  overriddenLinks(): readonly (Direction & { readonly settings: NetworkSettings })[] {
    return [...this.overridden].map(([key, settings]) => ({ ...directionOf(key), settings }));
  }

  /**
   * Turns hold mode on, which holds all current and future packets, or off, which releases every held packet.
   * @returns the affected packets: those from a node to itself, then the others, each ascending by number
   */
  setHolding(on: boolean, now: number): readonly Packet[] {
    const { controls } = this.transport;
    if (on) controls.beforeHolding?.(now);
    this.holding = on;
    const own = this.loopback.setHolding(on, now, ({ from, to }) => from === to);
    return [...own, ...controls.setHolding(on, now)];
  }

  /** Holds a packet at its current position. @throws PacketError */
  hold(number: number, now: number): Packet {
    const packet = this.find(number);
    this.controlsOf(packet).hold(packet, now);
    return packet;
  }

  /** Releases a held packet. @throws PacketError */
  release(number: number, now: number): Packet {
    const packet = this.find(number);
    this.controlsOf(packet).release(packet, now);
    return packet;
  }

  /** Delivers a packet now, even if it was going to be lost at random. @throws PacketError */
  deliver(number: number, now: number): Packet {
    const packet = this.find(number);
    this.controlsOf(packet).deliver(packet, now);
    return packet;
  }

  /** Takes a packet out of the network. @returns the packet, or `null` if it will be resent @throws PacketError */
  drop(number: number, now: number): Packet | null {
    const packet = this.find(number);
    return this.controlsOf(packet).drop(packet, now);
  }

  /**
   * Duplicates a packet in flight. The copy arrives an eighth of the flight time later, so that both are visible. It is
   * exempt from random loss but not from cuts, and is held in hold mode.
   * @throws PacketError
   */
  duplicate(number: number, now: number): Packet {
    const packet = this.find(number);
    return this.controlsOf(packet).duplicate(packet, now);
  }

  /** Delays a packet's arrival by `by` µs. A held packet stays held. @throws PacketError */
  delay(number: number, by: number, now: number): Packet {
    const packet = this.find(number);
    this.controlsOf(packet).delay(packet, by, now);
    return packet;
  }

  /** When the transport's next timer fires, µs; Infinity if none is set. */
  get timerAt(): number {
    return this.traffic.nextTimer()?.time ?? Infinity;
  }

  fireTimer(): void {
    this.transport.onTimer!(this.traffic.takeTimer()!);
  }

  /** Called after a cut or partition has been logged. */
  onCut(now: number): void {
    this.transport.recallCut?.(now);
  }

  /** Called before `down` if the node's machine stops too. */
  cutPower(node: NodeId): void {
    this.transport.cutPower?.(node);
  }

  /** Called after a packet's loss has been logged. */
  lost(packet: Packet, now: number): void {
    if (packet.from !== packet.to) this.transport.lost?.(packet, now);
  }

  up(node: NodeId, now: number): void {
    this.running.add(node);
    this.transport.up?.(node, now);
  }

  down(node: NodeId, now: number): void {
    this.running.delete(node);
    this.transport.down?.(node, now);
  }

  /** Called when a node has received the notice of a broken connection. */
  onBreakNotice(notice: Packet): void {
    this.transport.onBreakNotice?.(notice);
  }

  /** Returns the other packets that the last manual action on a packet held or rescheduled. */
  takeMoved(): readonly Packet[] {
    return this.transport.controls.takeMoved?.() ?? [];
  }

  private controlsOf({ from, to }: Packet): PacketControls {
    return from === to ? this.loopback : this.transport.controls;
  }

  private find(number: number): Packet {
    const packet = this.transport.findWaiting?.(number) ?? this.traffic.find(number);
    if (packet === undefined) throw new PacketError(`packet ${number} is not in flight`);
    return packet;
  }

  packetOf(outgoing: Outgoing, due: number, sampledLoss: PacketLoss | null): Packet {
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
      sampledLoss,
      loss: sampledLoss,
      time: due,
      place: to,
    };
  }

  /** Removes and returns the packets on newly cut directions, ascending by number. */
  private caught(before: ReadonlySet<number>): Packet[] {
    if (this.transport.recallCut !== undefined) return [];
    const cut = [...before].map(directionOf).filter(({ from, to }) => !this.reach.open(from, to));
    return this.traffic.takeOn(cut, (packet) => !isBreakNotice(packet));
  }

  link(from: NodeId, to: NodeId): Link {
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
