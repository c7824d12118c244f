/** The same comparison with many seeds: one race is luck, a distribution is not. Plain data, and a job for threads. */
import { ComparedCluster, type ComparedStart } from './cluster.ts';
import type { Measured } from '../measured.ts';
import type { SeedResult } from '../spread.ts';

/** Most seeds of one comparison. */
export const SEEDS_MAX = 10_000;

/** Virtual time between two looks at what happened, µs: so much stays in memory. */
const STRETCH_US = 10_000_000;

/** A piece of the work: some seeds, of all clusters. */
interface SweepPiece {
  readonly starts: readonly ComparedStart[];
  /** When each run ends, µs. */
  readonly until: number;
  readonly seeds: readonly number[];
}

/** Plays a piece, and tells of each seed. */
export function* sweepJob({ starts, until, seeds }: SweepPiece): Generator<SeedResult, null> {
  for (const seed of seeds)
    yield { type: 'seed', seed, measured: starts.map((start) => measuredWith(start, seed, until)) };
  return null;
}

function measuredWith({ title, header }: ComparedStart, seed: number, until: number): Measured {
  const one = new ComparedCluster({ title, header: { ...header, seed }, expected: null });
  for (let at = 0; at < until;) one.runUntil((at = Math.min(until, at + STRETCH_US)));
  return one.measured();
}

/** Divides the seeds among threads, and keeps what comes back in their order. */
export class SweepPlan {
  private readonly whole: SweepPiece;
  private readonly results = new Map<number, SeedResult>();
  private given = 0;
  private told = 0;

  constructor(whole: SweepPiece) {
    this.whole = whole;
  }

  /** One seed at a time: none waits for another. */
  next(): SweepPiece | null {
    const seed = this.whole.seeds[this.given];
    if (seed === undefined) return null;
    this.given++;
    return { ...this.whole, seeds: [seed] };
  }

  /** Each is told when all before it have been: the order does not depend on the threads. */
  take(_piece: SweepPiece, result: SeedResult): readonly SeedResult[] {
    this.results.set(result.seed, result);
    const due: SeedResult[] = [];
    for (let next = this.resultAt(this.told); next !== undefined; next = this.resultAt(this.told)) {
      due.push(next);
      this.told++;
    }
    return due;
  }

  end(): readonly SeedResult[] {
    return [];
  }

  /** In the order of the seeds; of a job that was cancelled, those that are known. */
  result(): readonly SeedResult[] {
    return this.whole.seeds.flatMap((seed) => this.results.get(seed) ?? []);
  }

  private resultAt(index: number): SeedResult | undefined {
    const seed = this.whole.seeds[index];
    return seed === undefined ? undefined : this.results.get(seed);
  }
}
