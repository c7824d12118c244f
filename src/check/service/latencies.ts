import { countUpTo } from '#util/bisect.ts';

const EXACT_MAX = 1_000_000;
/** Beyond EXACT_MAX samples, values are rounded to this many significant digits and counted. */
const DIGITS = 4;
/** Up to this many new values are inserted one by one, which is faster than sorting all. */
const INSERTS_MAX = 200;

export class Latencies {
  count = 0;
  /** The longest latency, which stays exact even when the other samples are rounded. */
  max = 0;
  readonly #exactMax: number;
  #sorted: number[] = [];
  #unsorted: number[] = [];
  /** How often each rounded value occurred; `null` while samples are exact. */
  #counts: Map<number, number> | null = null;

  constructor(exactMax = EXACT_MAX) {
    this.#exactMax = exactMax;
  }

  add(us: number): void {
    if (this.count++ === this.#exactMax) {
      const all = this.#sorted.concat(this.#unsorted);
      [this.#sorted, this.#unsorted, this.#counts] = [[], [], new Map()];
      for (const one of all) this.#keep(one);
    }
    this.max = Math.max(this.max, us);
    this.#keep(us);
  }

  /** @param rank 0 (the shortest) to `count - 1` */
  at(rank: number): number {
    this.#sort();
    const counts = this.#counts;
    if (counts === null) return this.#sorted[rank]!;
    let seen = 0;
    return Math.min(
      this.max,
      this.#sorted.find((us) => (seen += counts.get(us)!) > rank)!,
    );
  }

  #keep(us: number): void {
    if (this.#counts === null) return void this.#unsorted.push(us);
    const rounded = Number(us.toPrecision(DIGITS));
    const before = this.#counts.get(rounded) ?? 0;
    if (before === 0) this.#unsorted.push(rounded);
    this.#counts.set(rounded, before + 1);
  }

  #sort(): void {
    const fresh = this.#unsorted.splice(0);
    if (fresh.length > INSERTS_MAX) this.#sorted = Array.from(new Float64Array(this.#sorted.concat(fresh)).sort());
    else for (const us of fresh) this.#sorted.splice(countUpTo(this.#sorted, us), 0, us);
  }
}
