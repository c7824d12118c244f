/** How links differ from the network, with the links that are changed alike told together. */
import { faultChanges } from '#cluster/results/setting-changes.ts';
import type { World } from '#cluster/world/world.ts';
import type { FaultSettings } from '#cluster/network/faults/fault.ts';
import { hasLongTail, latencyQuantile, latencyRange } from '#cluster/network/faults/latency.ts';
import { linkFaults } from '#cluster/network/faults/registry.ts';
import { directionKey, directionOf, type Direction } from '#cluster/network/topology.ts';
import { phrase, type Statement } from '#protocols/kit/face/claim.ts';
import { isClient, nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import { isShown } from '#protocols/kit/settings.ts';
import { capital, latencyText } from '#util/format.ts';
import { isLinked } from './links.ts';

/** `other` also stands for a link that is better than the rest. */
type LinkLook = 'lossy' | 'slow' | 'other';

/** One fault whose settings are not the network's. */
export interface LinkChange {
  readonly fault: string;
  readonly settings: FaultSettings;
  readonly look: LinkLook;
  /** For a label: `30 % lost`. */
  readonly value: string;
  /** What one link does, and what several do: `loses 30 %`, `lose 30 %`. */
  readonly verbs: readonly [one: string, many: string];
}

/** Seen from `node`. */
type Way = 'both' | 'out' | 'in';

export type LinkScope =
  | { readonly type: 'link'; readonly node: NodeId; readonly peer: NodeId; readonly way: Exclude<Way, 'in'> }
  | { readonly type: 'node'; readonly node: NodeId; readonly way: Way; readonly peers: string }
  | { readonly type: 'cluster'; readonly name: string };

export interface ChangedLinks {
  readonly scope: LinkScope;
  readonly links: readonly Direction[];
  readonly changes: readonly LinkChange[];
}

export interface LinkChanges {
  /** By `directionKey`. */
  readonly byDirection: ReadonlyMap<number, readonly LinkChange[]>;
  readonly groups: readonly ChangedLinks[];
}

/** A node takes over the label of this many of its links, or of all its links to servers. */
const ALIKE_MIN = 3;
/** A change that needs more labels than this is told once for the cluster, if it has `MOST` of the servers' links. */
const LABELS_MAX = 3;
const MOST = 2 / 3;

const NONE: LinkChanges = { byDirection: new Map(), groups: [] };
/** The world changes in place, and this is asked for on every frame. */
const cache = new WeakMap<World['links'], { readonly inputs: readonly unknown[]; readonly found: LinkChanges }>();

/** Returns the same object for as long as nothing changes. The delays of regions are no changes. */
export function linkChangesOf(world: World): LinkChanges {
  if (world.links.size === 0) return NONE;
  const inputs = [world.network, ...world.links.keys(), ...world.links.values(), ...world.nodes.keys()];
  const known = cache.get(world.links);
  if (known?.inputs.length === inputs.length && known.inputs.every((one, i) => one === inputs[i])) return known.found;
  const found = findChanges(world);
  cache.set(world.links, { inputs, found });
  return found;
}

function findChanges({ links, network, nodes }: World): LinkChanges {
  const actors = [...nodes.keys()].sort((a, b) => a - b);
  const byDirection = new Map<number, LinkChange[]>();
  const alike = new Map<string, { change: LinkChange; keys: Set<number> }>();
  for (const [key, own] of links) {
    const { from, to } = directionOf(key);
    if (from === to || !isLinked(from, to) || !nodes.has(from) || !nodes.has(to)) continue;
    for (const { name, text, before, after } of faultChanges(network, own)) {
      const settings = fieldsInEffect(name, after);
      const id = `${name} ${JSON.stringify(settings)}`;
      const change = alike.get(id)?.change ?? changeOf(name, text, before, settings);
      alike.set(id, { change, keys: (alike.get(id)?.keys ?? new Set<number>()).add(key) });
      byDirection.set(key, [...(byDirection.get(key) ?? []), change]);
    }
  }
  const groups = new Map<string, ChangedLinks>();
  for (const { change, keys } of alike.values()) {
    for (const group of scopesOf(keys, actors)) {
      const id = JSON.stringify(group);
      groups.set(id, { ...group, changes: [...(groups.get(id)?.changes ?? []), change] });
    }
  }
  // The fault that comes first in the settings is named first, whichever link was changed first.
  const order = linkFaults.map(({ name }) => name);
  const sorted = [...groups.values()].map((group) => ({
    ...group,
    changes: group.changes.toSorted((a, b) => order.indexOf(a.fault) - order.indexOf(b.fault)),
  }));
  return { byDirection, groups: sorted.sort((a, b) => b.links.length - a.links.length) };
}

/** A constant latency still has a `max`, for example, which must not tell two links apart. */
function fieldsInEffect(fault: string, settings: FaultSettings): FaultSettings {
  const { fields } = linkFaults.find(({ name }) => name === fault)!;
  return Object.fromEntries(Object.entries(settings).filter(([name]) => isShown(fields[name]!, settings)));
}

function changeOf(fault: string, text: string, usual: FaultSettings, settings: FaultSettings): LinkChange {
  if (fault === 'loss') {
    const share = settings.probability as number;
    const amount = share === 0 ? 'nothing' : `${Number((share * 100).toPrecision(3))} %`;
    const look = share > (usual.probability as number) ? 'lossy' : 'other';
    const lost = look === 'lossy' || share === 0 ? amount : `only ${amount}`;
    return { fault, settings, look, value: `${lost} lost`, verbs: [`loses ${lost}`, `lose ${lost}`] };
  }
  if (fault === 'latency') {
    const [median, usualMedian] = [latencyQuantile(settings, 0.5), latencyQuantile(usual, 0.5)];
    // A long tail has only a lower bound, which may be the network's too.
    const time = hasLongTail(settings)
      ? `about ${latencyText(Number(median.toPrecision(2)))}`
      : latencyRange([settings]);
    const value = median < usualMedian ? `only ${time}` : time;
    const look = median > usualMedian ? 'slow' : 'other';
    return { fault, settings, look, value, verbs: [`takes ${value}`, `take ${value}`] };
  }
  return { fault, settings, look: 'other', value: text, verbs: [`has ${text}`, `have ${text}`] };
}

type Scoped = Omit<ChangedLinks, 'changes'>;

/** Covers the directions that share a change with few labels. */
function scopesOf(keys: ReadonlySet<number>, actors: readonly NodeId[]): Scoped[] {
  const has = ({ from, to }: Direction): boolean => keys.has(directionKey(from, to));
  const left = new Set(keys);
  const isLeft = ({ from, to }: Direction): boolean => left.has(directionKey(from, to));
  const servers = actors.filter((node) => !isClient(node));
  const between = servers.flatMap((from) => servers.flatMap((to) => (from === to ? [] : { from, to })));
  const share = servers.length < 3 ? 0 : between.filter(has).length / between.length;
  const found: Scoped[] = [];
  const take = (group: Scoped): void => {
    found.push(group);
    for (const { from, to } of group.links) left.delete(directionKey(from, to));
  };
  const everything = (name: string): Scoped[] => [
    { scope: { type: 'cluster', name }, links: [...keys].map(directionOf) },
  ];
  if (share === 1) {
    if (keys.size === servers.length * (2 * actors.length - servers.length - 1)) return everything('all links');
    take({ scope: { type: 'cluster', name: 'links between servers' }, links: between });
  }
  const hubs = actors.flatMap((node) =>
    (['both', 'out', 'in'] as const).flatMap((way) => hubOf(node, way, actors, has)),
  );
  for (;;) {
    const gains = hubs.map(({ links }) => links.filter(isLeft).length);
    const best = gains.indexOf(Math.max(...gains));
    // One link that is left over gets a label of its own.
    if (best < 0 || gains[best]! < (hubs[best]!.scope.way === 'both' ? 3 : 2)) break;
    take(hubs[best]!);
  }
  for (const key of [...left].sort((a, b) => a - b)) {
    if (!left.has(key)) continue;
    const { from, to } = directionOf(key);
    const way = isLeft({ from: to, to: from }) ? 'both' : 'out';
    const [node, peer] = way === 'both' && to < from ? [to, from] : [from, to];
    take({ scope: { type: 'link', node, peer, way }, links: waysBetween(node, peer, way) });
  }
  return found.length > LABELS_MAX && share >= MOST && share < 1 ? everything('most links') : found;
}

function hubOf(node: NodeId, way: Way, actors: readonly NodeId[], has: (link: Direction) => boolean) {
  const linked = actors.filter((other) => other !== node && isLinked(node, other));
  const changed = linked.filter((other) => waysBetween(node, other, way).every(has));
  const isServers = String(changed) === String(linked.filter((other) => !isClient(other)));
  const isAll = changed.length === linked.length;
  if (changed.length < (isAll || isServers ? 2 : ALIKE_MIN)) return [];
  const peers = isAll ? 'all' : isServers ? 'servers' : `${changed.length} nodes`;
  const links = changed.flatMap((other) => waysBetween(node, other, way));
  return { scope: { type: 'node' as const, node, way, peers }, links };
}

function waysBetween(node: NodeId, peer: NodeId, way: Way): Direction[] {
  return [...(way === 'in' ? [] : [{ from: node, to: peer }]), ...(way === 'out' ? [] : [{ from: peer, to: node }])];
}

/** For example `30 % lost`, `n1 → n2: 3 s` or `n3 ↔ all: 3 s`. @param isNamed whether a two-way link is named too */
export function linkLabelText({ scope, changes }: ChangedLinks, isNamed = false): string {
  const values = changes.map(({ value }) => value).join(', ');
  if (scope.type === 'cluster') return `${scope.name}: ${values}`;
  if (scope.type === 'link' && scope.way === 'both' && !isNamed) return values;
  const ends = [nameOf(scope.node), scope.type === 'link' ? nameOf(scope.peer) : scope.peers];
  return `${(scope.way === 'in' ? ends.reverse() : ends).join(scope.way === 'both' ? ' ↔ ' : ' → ')}: ${values}`;
}

const linksAre = phrase('links', (_, text: string) => text);

/** For example `Link n3–n4 takes 3 s.` @param isBrief whether to leave out the word *link* where it can go */
export function linkSentence({ scope, links, changes }: ChangedLinks, isBrief = false): Statement {
  const verbs = changes.map(({ verbs: [one, many] }) => (scope.type === 'link' ? one : many));
  const settings = Object.fromEntries(changes.map((change) => [change.fault, change.settings]));
  return linksAre({ links, settings }, `${subjectOf(scope, links, isBrief)} ${verbs.join(' and ')}.`);
}

function subjectOf(scope: LinkScope, links: readonly Direction[], isBrief: boolean): string {
  if (scope.type === 'cluster') return capital(scope.name);
  const name = nameOf(scope.node);
  if (scope.type === 'link')
    return `${isBrief ? '' : 'Link '}${name}${scope.way === 'both' ? '–' : ' → '}${nameOf(scope.peer)}`;
  const count = scope.peers === 'all' ? 'Links' : `${links.length / (scope.way === 'both' ? 2 : 1)} links`;
  return `${count} ${{ both: 'of', out: 'from', in: 'to' }[scope.way]} ${name}`;
}

/** Returns the ways to tell of all changed links, from longest to shortest. The last is to say nothing. */
export function linkWordings(world: World): Statement[][] {
  const { groups, byDirection } = linkChangesOf(world);
  if (groups.length === 0) return [[]];
  const told = [false, true].map((isBrief) => groups.map((group) => linkSentence(group, isBrief)));
  const links = [...byDirection.keys()].map(directionOf);
  const count = links.filter(({ from, to }) => from < to || !byDirection.has(directionKey(to, from))).length;
  const looks = new Set([...byDirection.values()].flat().map(({ look }) => look));
  const how = looks.has('other') ? 'changed' : looks.size === 1 ? [...looks][0] : 'slow or lossy';
  const counted = linksAre({ links, settings: {} }, `${count} ${count === 1 ? 'link is' : 'links are'} ${how}.`);
  return [...(groups.length > LABELS_MAX ? [] : told), [counted], []];
}
