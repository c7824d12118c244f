/**
 * Remembers island positions per partition, so the stage looks the same after an undo, a seek or a branch switch. The
 * main process saves them in run files; localStorage covers runs without a file.
 */
import type { StagePlaces } from '#cluster/run-file/stage.ts';
import type { Groups } from '#cluster/network/topology.ts';
import { isClient, type NodeId } from '#protocols/kit/protocol.ts';
import { useBridge } from '../../run/bridge.ts';
import { useRun } from '../../stores/run.ts';
import type { Point } from '#view/stage/layout/geometry.ts';
import { islandKey, type LayoutMemory } from '#view/stage/layout/layout.ts';
import { withStorage } from '../../lib/storage.ts';

const STORAGE_PREFIX = 'synod.stage.';
const RUNS_MAX = 20;
const PARTITIONS_MAX = 20;
/** Positions are fractions of the stage; four decimals are pixel-exact. */
const DIGITS = 4;

type Islands = LayoutMemory['islands'];

export function useIslandPositions() {
  const run = useRun();
  const bridge = useBridge();
  let places: StagePlaces = [];
  let lastSent = '';

  function storageKey(): string {
    const header = run.session?.header;
    return `${STORAGE_PREFIX}${header?.seed}.${header?.nodes.length}`;
  }

  function begin(): void {
    // Only this run's partitions go into its file: those of an earlier run could give a challenge's solution away.
    places = run.session?.stage ?? [];
    lastSent = JSON.stringify(places);
  }

  function recall(groups: Groups): Islands | null {
    const key = keyOf(groups.map(islandKey));
    const isIt = (islands: Islands): boolean => keyOf(Object.keys(islands)) === key;
    // Another stage in this window may have stored this partition. Reusing its positions keeps the stages alike.
    const others = load(storageKey());
    return places.findLast(isIt) ?? others.findLast(isIt) ?? positionsWithSameServers(groups, others);
  }

  /**
   * Saves the current positions. A single island is always centred, so it is not saved.
   * @param isFitted they were only fitted to this window and its cards, so they replace none that are saved
   */
  function note(islands: Islands, isFitted: boolean): void {
    const session = run.session;
    if (session === null || Object.keys(islands).length < 2) return;
    const key = keyOf(Object.keys(islands));
    const rounded = Object.fromEntries(Object.entries(islands).map(([island, at]) => [island, roundedTo(at)]));
    const others = places.filter((other) => keyOf(Object.keys(other)) !== key);
    if (!isFitted || others.length === places.length) places = [...others, rounded].slice(-PARTITIONS_MAX);
    const text = JSON.stringify(places);
    if (text === lastSent) return;
    lastSent = text;
    const own = new Set(places.map((one) => keyOf(Object.keys(one))));
    const earlier = load(storageKey()).filter((one) => !own.has(keyOf(Object.keys(one))));
    store(storageKey(), JSON.stringify([...earlier, ...places].slice(-PARTITIONS_MAX)));
    void bridge.request('stage:places', { run: session.run, places: [...places] });
  }

  return { begin, recall, note };
}

function positionsWithSameServers(groups: Groups, all: StagePlaces): Islands | null {
  const servers = (nodes: readonly NodeId[]): string => islandKey(nodes.filter((node) => !isClient(node)));
  const wanted = groups.map(servers);
  for (const islands of all.toReversed()) {
    const found = new Map(Object.entries(islands).map(([key, at]) => [servers(key.split(',').map(Number)), at]));
    if (keyOf([...found.keys()]) === keyOf(wanted))
      return Object.fromEntries(groups.map((nodes, i) => [islandKey(nodes), found.get(wanted[i]!)!]));
  }
  return null;
}

function keyOf(islands: readonly string[]): string {
  return [...islands].sort().join('|');
}

/** Rounds a position and clamps it to 0 to 1, since an island can lie outside a very small stage. */
function roundedTo({ x, y }: Point): Point {
  const round = (share: number): number => Number(Math.min(1, Math.max(0, share)).toFixed(DIGITS));
  return { x: round(x), y: round(y) };
}

function store(key: string, text: string): void {
  withStorage((storage) => {
    storage.removeItem(key);
    const kept = Object.keys(storage).filter((name) => name.startsWith(STORAGE_PREFIX));
    for (const name of kept.slice(0, Math.max(0, kept.length - RUNS_MAX + 1))) storage.removeItem(name);
    storage.setItem(key, text);
  });
}

function load(key: string): StagePlaces {
  try {
    const given: unknown = JSON.parse(withStorage((storage) => storage.getItem(key)) ?? '[]');
    return Array.isArray(given) ? (given as StagePlaces) : [];
  } catch {
    return [];
  }
}
