import type { RunHeader } from '#cluster/setup/run.ts';
import type { InlineCluster } from '#cluster/inline/inline.ts';
import { createRandom, nextInteger, type Random } from '#util/random.ts';
import { randomConditions } from './random-conditions.ts';
import { wildRun } from './wild-run.ts';

export function scriptedRun(seed: number, seconds: number): { readonly header: RunHeader; readonly until: number } {
  const { header, script: wild, until } = wildRun(seed, seconds);
  // Round the times so that some commands coincide.
  const timed = wild.map((one) => ({ ...one, at: one.at - (one.at % 50_000) }));
  const random = createRandom(seed, 0x5c);
  // A file may name only nodes that exist.
  const script = [...randomConditions(seed, header), ...timed].filter(({ command }) => {
    return command.type !== 'link' || (header.nodes.includes(command.from) && header.nodes.includes(command.to));
  });
  for (let i = script.length - 1; i > 0; i--) {
    const j = nextInteger(random, 0, i);
    [script[i], script[j]] = [script[j]!, script[i]!];
  }
  return { header: { ...header, script }, until };
}

/** Advances to a random point between time slices or steps, before `until` (virtual µs). */
export function advanceRandomly(cluster: InlineCluster, random: Random, until: number): void {
  cluster.runUntil(nextInteger(random, cluster.now, until));
  for (let steps = nextInteger(random, 0, 8); steps > 0; steps--) cluster.step(until);
}
