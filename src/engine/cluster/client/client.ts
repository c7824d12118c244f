/** The automatic client, which keeps proposing values. Its timing and values come from the run's seed. */
import type { NodeId } from '#kit/protocol.ts';
import { createRandom, nextInteger, type Random } from '#util/random.ts';
import type { ClientSettings } from './client-settings.ts';

/** Values to propose: short, easy to tell apart when read aloud. */
export const proposalWords: readonly string[] = [
  'apple', 'badger', 'cedar', 'dune', 'ember', 'falcon', 'ginger', 'heron', 'iris', 'juniper', 'kestrel', 'lotus',
  'maple', 'nettle', 'otter', 'pebble', 'quartz', 'raven', 'saffron', 'thistle', 'umber', 'violet', 'willow', 'yarrow',
  'amber', 'birch', 'coral', 'dahlia', 'elder', 'fern', 'garnet', 'hazel', 'indigo', 'jasper', 'kelp', 'larch',
  'mint', 'onyx', 'poppy', 'quince', 'rowan', 'sable', 'teal', 'tulip', 'walnut', 'zinnia',
]; // prettier-ignore

const STREAM = 0x434c;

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
}

export class AutoClient {
  private readonly random: Random;
  private turn: number;
  settings: ClientSettings;
  /** Time of the next proposal, µs; Infinity while disabled. */
  next: number;
  reservations: readonly Reservation[];

  constructor(seed: number, settings: ClientSettings, from?: AutoClientState) {
    this.random = from === undefined ? createRandom(seed, STREAM) : [...from.random];
    this.reservations = from?.reservations ?? [];
    this.turn = from?.turn ?? 0;
    this.settings = from?.settings ?? settings;
    this.next = from?.next ?? (settings.enabled ? Math.floor(settings.interval / 10) : Infinity);
  }

  save(): AutoClientState {
    const { turn, settings, next, reservations } = this;
    return { random: [...this.random], turn, settings, next, reservations };
  }

  change(settings: ClientSettings, at: number): void {
    const paced = settings.enabled !== this.settings.enabled || settings.interval !== this.settings.interval;
    this.settings = settings;
    if (!settings.enabled) this.next = Infinity;
    else if (paced) this.next = at + this.gap();
  }

  /**
   * Schedules the next proposal and picks a free proposer, round-robin; `null` if none is free.
   * @param proposers all proposers, ascending
   * @param free whether a node is up and has no unanswered proposal
   */
  tick(at: number, proposers: readonly NodeId[], free: (node: NodeId) => boolean): NodeId | null {
    this.next = at + this.gap();
    const chosen = this.settings.proposers.filter((node) => proposers.includes(node));
    const asked = chosen.length > 0 ? chosen : proposers;
    for (let i = 0; i < asked.length; i++) {
      const node = asked[(this.turn + i) % asked.length]!;
      if (!free(node)) continue;
      this.turn = (this.turn + i + 1) % asked.length;
      return node;
    }
    return null;
  }

  nextWord(): string {
    return proposalWords[nextInteger(this.random, 0, proposalWords.length - 1)]!;
  }

  private gap(): number {
    const { interval } = this.settings;
    return Math.floor(interval / 2) + nextInteger(this.random, 0, interval);
  }
}
