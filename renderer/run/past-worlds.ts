/**
 * Recent worlds of the past, from which nearby moments are built with events alone. By hand, a world holds every step
 * and waiting message, so it is too large to fetch for each move on the timeline.
 */
import type { SynodBridge } from '#entry/window/contract.ts';
import { forkWorld, type World } from '#cluster/world/world.ts';

/** A world is kept if its `seq` is a multiple of this. */
const WORLD_SPACING = 250;
const WORLDS_MAX = 32;

/**
 * The rows to fetch around a moment: enough to fill the log while it moves, and more once it has settled. They start at a
 * multiple of `grid`, so that neighbouring moments start from the same world.
 */
export const AROUND = { before: 300, after: 120, grid: WORLD_SPACING };
export const AROUND_SETTLED = { before: 3000, after: 1000, grid: 4 * WORLD_SPACING };

export class PastWorlds {
  /** By `seq`, least recently offered first. */
  readonly #worlds = new Map<number, World>();

  offer(world: World): void {
    const { seq } = world;
    if (seq % WORLD_SPACING !== 0) return;
    const kept = this.#worlds.get(seq) ?? forkWorld(world);
    this.#worlds.delete(seq);
    this.#worlds.set(seq, kept);
    if (this.#worlds.size > WORLDS_MAX) this.#worlds.delete(this.#worlds.keys().next().value!);
  }

  clear(): void {
    this.#worlds.clear();
  }

  /** Fetches a moment, without its world if that is kept. */
  async fetch(bridge: SynodBridge, run: number, seq: number, { before, after, grid }: typeof AROUND) {
    const from = grid * Math.floor(Math.max(0, seq - before) / grid);
    const query = { run, seq, before: seq - from, after };
    const kept = this.#worlds.get(from);
    if (kept === undefined) return bridge.request('timeline:seek', query);
    const answer = await bridge.request('timeline:events', query);
    return answer.ok ? { ...answer, value: { ...answer.value, world: forkWorld(kept) } } : answer;
  }
}
