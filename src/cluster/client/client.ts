/** The automatic client, which keeps proposing values. Its timing and values come from the run's seed. */
import type { NodeId } from '#protocols/kit/protocol.ts';
import { createRandom, nextInteger, type Random } from '#util/random.ts';
import type { Groups } from '../network/topology.ts';
import type { ClientSettings } from './client-settings.ts';
import { demoValue } from './demo-values.ts';

/** Values to propose: short, easy to tell apart when read aloud. */
export const proposalWords: readonly string[] = [
  'apple', 'badger', 'cedar', 'dune', 'ember', 'falcon', 'ginger', 'heron', 'iris', 'juniper', 'kestrel', 'lotus',
  'maple', 'nettle', 'otter', 'pebble', 'quartz', 'raven', 'saffron', 'thistle', 'umber', 'violet', 'willow', 'yarrow',
  'amber', 'birch', 'coral', 'dahlia', 'elder', 'fern', 'garnet', 'hazel', 'indigo', 'jasper', 'kelp', 'larch',
  'mint', 'onyx', 'poppy', 'quince', 'rowan', 'sable', 'teal', 'tulip', 'walnut', 'zinnia',
]; // prettier-ignore

const STREAM = 0x434c;
/** The share of the usual spread that a steady client's gaps keep. */
const STEADY_SPREAD = 0.3;

/** A proposal with priority, made at `at` (µs). */
export interface Reservation {
  readonly node: NodeId;
  readonly slot: number;
  readonly at: number;
}

export interface AutoClientState {
  readonly reservations: readonly Reservation[];
  readonly random: Random;
  readonly turn: number;
  readonly settings: ClientSettings;
  readonly next: number;
  readonly last: number;
  readonly used: readonly number[];
  readonly asksIslands: boolean;
  readonly recent: readonly NodeId[];
}

export class AutoClient {
  private readonly random: Random;
  private readonly seed: number;
  private turn: number;
  /** Time of the latest turn, µs. */
  private last: number;
  /** With `demo`, how many values the even and the odd slots have had. */
  private used: readonly number[];
  /** Whether the next turn asks a proposer on every island. */
  private asksIslands: boolean;
  /** The proposers that have been asked, the latest last. */
  private recent: readonly NodeId[];
  settings: ClientSettings;
  /** Time of the next proposal, µs; Infinity while disabled. */
  next: number;
  reservations: readonly Reservation[];

  constructor(seed: number, settings: ClientSettings, from?: AutoClientState) {
    this.random = from === undefined ? createRandom(seed, STREAM) : [...from.random];
    this.seed = seed;
    this.last = from?.last ?? 0;
    this.used = from?.used ?? [0, 0];
    this.asksIslands = from?.asksIslands ?? false;
    this.recent = from?.recent ?? [];
    this.reservations = from?.reservations ?? [];
    this.turn = from?.turn ?? 0;
    this.settings = from?.settings ?? settings;
    this.next = from?.next ?? (settings.enabled ? Math.floor(settings.interval / 10) : Infinity);
  }

  save(): AutoClientState {
    const { turn, settings, next, reservations, last, used, asksIslands, recent } = this;
    return { random: [...this.random], turn, settings, next, reservations, last, used, asksIslands, recent };
  }

  change(settings: ClientSettings, at: number): void {
    const paced = settings.enabled !== this.settings.enabled || settings.interval !== this.settings.interval;
    this.settings = settings;
    if (!settings.enabled || !settings.demo) this.asksIslands = false;
    if (!settings.enabled) this.next = Infinity;
    else if (paced) this.next = at + this.gap();
  }

  /** With `demo`, brings the next turn forward. It keeps the shortest usual gap, so that it starts no needless duel. */
  noticeSplit(at: number): void {
    const { enabled, demo, interval } = this.settings;
    if (!enabled || !demo) return;
    this.asksIslands = true;
    this.next = Math.min(this.next, Math.floor(Math.max(at + interval / 5, this.last + interval / 2)));
  }

  /**
   * Schedules the next turn, and picks a free proposer, round-robin. With `everyIsland`, or after
   * `noticeSplit`, it picks one on each island.
   * @param proposers all proposers, ascending
   * @param free whether a node is up and has no unanswered proposal
   */
  tick(
    at: number,
    proposers: readonly NodeId[],
    free: (node: NodeId) => boolean,
    islands: Groups = [proposers],
  ): NodeId[] {
    this.last = at;
    this.next = at + this.gap();
    const picked = (this.asksIslands || this.settings.everyIsland ? islands : [proposers]).flatMap(
      (island) => this.pick(proposers, island, free) ?? [],
    );
    if (picked.length > 0) this.asksIslands = false;
    return picked;
  }

  private pick(
    proposers: readonly NodeId[],
    island: readonly NodeId[],
    free: (node: NodeId) => boolean,
  ): NodeId | null {
    const chosen = this.settings.proposers.filter((node) => proposers.includes(node));
    const asked = chosen.length > 0 ? chosen : proposers;
    // Each island takes turns of its own. With a shared turn, it would always begin at the same proposer.
    const turn = this.settings.everyIsland
      ? asked.indexOf(this.recent.findLast((node) => island.includes(node)) ?? 0) + 1
      : this.turn;
    for (let i = 0; i < asked.length; i++) {
      const node = asked[(turn + i) % asked.length]!;
      if (!island.includes(node) || !free(node)) continue;
      this.turn = (turn + i + 1) % asked.length;
      this.recent = [...this.recent.filter((one) => one !== node), node];
      return node;
    }
    return null;
  }

  nextWord(slot: number): string {
    // `demo` draws too, so that a seed gives the same times with and without it.
    const word = proposalWords[nextInteger(this.random, 0, proposalWords.length - 1)]!;
    if (!this.settings.demo) return word;
    const used = this.used[slot % 2]!;
    this.used = this.used.with(slot % 2, used + 1);
    return demoValue(this.seed, slot, used);
  }

  private gap(): number {
    const { interval, steady } = this.settings;
    const gap = Math.floor(interval / 2) + nextInteger(this.random, 0, interval);
    return steady ? interval + Math.round((gap - interval) * STEADY_SPREAD) : gap;
  }
}
