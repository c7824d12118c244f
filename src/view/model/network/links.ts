import { isLinkOpen } from '#cluster/world/open-links.ts';
import type { PacketWorld, World } from '#cluster/world/world.ts';
import type { FaultSettings } from '#cluster/network/faults/fault.ts';
import { latencyQuantile } from '#cluster/network/faults/latency.ts';
import { linkFaults } from '#cluster/network/faults/registry.ts';
import { regionDelay } from '#cluster/network/regions.ts';
import { everyFault, type NetworkSettings } from '#cluster/network/settings.ts';
import { connected, directionKey, type Direction } from '#cluster/network/topology.ts';
import { isClient, nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import { latencyText } from '#util/format.ts';

/** The two ends of a link within one island, lower number first. At most one is a client. */
export type LinkPair = readonly [NodeId, NodeId];

/** `parted`: by a partition; `cut`: by the user; `down`: the link flaps and is currently down. */
export type DirectionState = 'open' | 'parted' | 'cut' | 'down';

const flapping = linkFaults.filter(({ down }) => down !== undefined);

/** Whether there is a link between two actors: clients talk to servers only. */
export function isLinked(a: NodeId, b: NodeId): boolean {
  return !isClient(a) || !isClient(b);
}

export function settingsOf(world: World, from: NodeId, to: NodeId): NetworkSettings {
  return everyFault(world.links.get(directionKey(from, to)) ?? world.network);
}

export function hasOwnSettings(world: World, from: NodeId, to: NodeId): boolean {
  return world.links.has(directionKey(from, to));
}

function isCut(world: World, from: NodeId, to: NodeId): boolean {
  return world.cuts.has(directionKey(from, to));
}

/** Returns a direction's state at virtual time `at`, µs. Without a time, flapping is ignored. */
export function directionState(world: World, from: NodeId, to: NodeId, at?: number): DirectionState {
  if (isCut(world, from, to)) return 'cut';
  if (at !== undefined && isDown(world, from, to, at)) return 'down';
  return connected(world.groups, from, to) ? 'open' : 'parted';
}

/** Whether this direction flaps, regardless of its current phase. */
export function isFlapping(world: World, from: NodeId, to: NodeId): boolean {
  const settings = settingsOf(world, from, to);
  return flapping.some((fault) => fault.active(settings[fault.name]!));
}

/** Whether this direction flaps and is down at virtual time `at`, µs. */
export function isDown(world: World, from: NodeId, to: NodeId, at: number): boolean {
  const settings = settingsOf(world, from, to);
  for (const fault of flapping) if (fault.down!(settings[fault.name]!, at)) return true;
  return false;
}

export function directionsOf([a, b]: LinkPair, both = true): Direction[] {
  return both
    ? [
        { from: a, to: b },
        { from: b, to: a },
      ]
    : [{ from: a, to: b }];
}

export function uncutDirections(world: World, links: readonly Direction[]): Direction[] {
  return links.filter(({ from, to }) => !isCut(world, from, to));
}

export function cutDirections(world: World, links: readonly Direction[]): Direction[] {
  return links.filter(({ from, to }) => isCut(world, from, to));
}

export function directionTexts(world: World, from: NodeId, to: NodeId, at?: number): string[] {
  const settings = settingsOf(world, from, to);
  const state = directionState(world, from, to, at);
  const others = linkFaults.filter(
    ({ name, active }) => name !== 'latency' && name !== 'loss' && active(settings[name]!),
  );
  return [
    ...(state === 'open' ? [] : [stateText[state]]),
    ...(settings.loss === undefined ? [] : [lossText(settings.loss)]),
    `about ${medianLatencyText(world, from, to)}`,
    ...others.map(({ label }) => label.toLowerCase()),
    ...(hasOwnSettings(world, from, to) ? ['own settings'] : []),
  ];
}

/** Returns `n1 → n2`, or `n1 ↔ n2` for both directions. */
export function linkName({ from, to, both }: Direction & { readonly both?: boolean }): string {
  return `${nameOf(from)} ${both ? '↔' : '→'} ${nameOf(to)}`;
}

/** Groups all links by their description, the rarest first. A link whose directions differ is listed once for each. */
export function linkGroups(world: World, actors: readonly NodeId[]) {
  const groups = new Map<string, (Direction & { readonly both: boolean })[]>();
  for (const [i, a] of actors.entries()) {
    for (const b of actors.slice(i + 1).filter((other) => isLinked(a, other))) {
      const texts = directionsOf([a, b]).map(({ from, to }) => directionTexts(world, from, to).join(', '));
      const both = texts[0] === texts[1];
      for (const [way, direction] of directionsOf([a, b], !both).entries())
        groups.set(texts[way]!, [...(groups.get(texts[way]!) ?? []), { ...direction, both }]);
    }
  }
  return [...groups].map(([text, links]) => ({ text, links })).sort((a, b) => a.links.length - b.links.length);
}

const stateText: Record<Exclude<DirectionState, 'open'>, string> = {
  parted: 'partitioned',
  cut: 'cut',
  down: 'down now',
};

function lossText({ probability }: FaultSettings): string {
  return probability === 0 ? 'loses nothing' : `loses ${Number(((probability as number) * 100).toPrecision(3))} %`;
}

function medianLatencyText(world: World, from: NodeId, to: NodeId): string {
  const us = latencyQuantile(settingsOf(world, from, to).latency!, 0.5) + regionDelay(world.regions, from, to);
  return latencyText(Number(us.toPrecision(2)));
}

/** Whether a packet waits on a TCP connection that a cut or a power cut still blocks. */
export function isBlocked(world: World, { from, to, waits }: PacketWorld): boolean {
  if (waits === undefined) return false;
  return (
    !connected(world.groups, from, to) || !isLinkOpen(world, from, to) || world.nodes.get(to)?.isUnpowered === true
  );
}
