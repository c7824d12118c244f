import { createRandom, mix, nextFloat } from '#util/random.ts';

export interface WeightedChoice {
  readonly name: string;
  readonly weight: number;
}

/**
 * Seeded random choices. Each draw hashes the seed, the step and a name, independently of earlier draws, so adding a
 * row to a list changes the walk only if that row is chosen (rendezvous hashing).
 */
export class Dice {
  readonly #seed: number;
  /** Identifies the current step; hashed into every draw. */
  turn = '';

  constructor(seed: number) {
    this.#seed = seed;
  }

  /** Returns a number in [0, 1). */
  share(name: string): number {
    return nextFloat(createRandom(mix(this.#seed, ...Buffer.from(`${this.turn} ${name}`))));
  }

  item<T>(name: string, items: readonly T[]): T {
    return items[Math.floor(this.share(name) * items.length)]!;
  }

  /** A random order, in which the chance to be first is proportional to the weight. */
  order<T extends WeightedChoice>(choices: readonly T[]): T[] {
    const seen = new Map<string, number>();
    const drawn = choices.map((choice) => {
      // Ignores numbers in the name, since they are often times or counts that vary.
      const key = choice.name.replace(/[\d.,:]+/g, '');
      seen.set(key, (seen.get(key) ?? 0) + 1);
      return { choice, draw: -Math.log(this.share(`${key} ${seen.get(key)}`)) / choice.weight };
    });
    return drawn.sort((a, b) => a.draw - b.draw).map(({ choice }) => choice);
  }
}
