import { Digest, type DigestMark } from '#cluster/events/digest.ts';
import { splitEvents, type PackedEvents } from '#cluster/events/packed-events.ts';
import type { OpenedRun } from './run-file.ts';

/** A run file stores a digest of its events after every this many events. */
export const FILE_MARK_EVENTS = 1000;

/** Locates where two runs diverge: their first `same` events are equal, but their first `differs` events are not. */
export interface DigestDifference {
  readonly same: number;
  readonly differs: number;
}

export class DigestWatch {
  readonly marks: DigestMark[] = [];
  readonly #digest = new Digest();
  readonly #expected: Map<number, string>;
  #seq = 0;
  #same = 0;
  #difference: DigestDifference | null = null;

  /** @param expected the saved run's marks, ascending */
  constructor(expected: readonly DigestMark[] = []) {
    this.#expected = new Map(expected.map(({ seq, digest }) => [seq, digest]));
  }

  get digest(): string {
    return this.#digest.text;
  }

  /** The number of events that are verified to match. */
  get same(): number {
    return this.#same;
  }

  get difference(): DigestDifference | null {
    return this.#difference;
  }

  take(packed: PackedEvents): void {
    splitEvents(packed, packed.count, (_event, from, to) => {
      this.#digest.add(packed.bytes, from, to);
      this.#seq++;
      if (this.#seq % FILE_MARK_EVENTS === 0) this.marks.push({ seq: this.#seq, digest: this.#digest.text });
      const expected = this.#expected.get(this.#seq);
      if (expected !== undefined) this.#compare(expected);
    });
  }

  #compare(expected: string): void {
    if (this.#difference !== null) return;
    if (expected === this.#digest.text) this.#same = this.#seq;
    else this.#difference = { same: this.#same, differs: this.#seq };
  }
}

export function watchOf({ marks, end, digest }: Pick<OpenedRun, 'marks' | 'end' | 'digest'>): DigestWatch {
  return new DigestWatch(digest === null ? marks : [...marks, { seq: end.seq, digest }]);
}
