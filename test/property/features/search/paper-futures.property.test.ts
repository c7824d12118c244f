// @module-tag slow
/** Raft's exact analysis, with what it says of the paper, agrees with brute force in both directions. */
import { expect, it } from 'vitest';
import { raftExact } from '#protocols/raft/exact/exact.ts';
import { LONG, sample } from '#test/support/breadth.ts';
import { areMatching, followExample, futureLeaders, type Logs } from '#test/support/oracles/paper-futures.ts';
import { raftStarter } from '#test/support/protocols/raft-scene.ts';
import { multisets, raftLogs, range } from '#test/support/oracles/reachable-states.ts';

/** Returns the counter-examples of the states in which the paper allows more. */
function compare(states: readonly Logs[], newTerms: readonly number[]): string[] {
  const start = raftStarter(states[0]!.length);
  const { leaders, visited } = futureLeaders(states, newTerms);
  const examples: string[] = [];
  const wrong = states.filter((logs, at) => {
    const scene = { servers: start(logs), packets: [] };
    return range(Math.max(...logs.map(({ length }) => length)), 1).some((index) => {
      const analysis = raftExact.analyse(scene, index);
      if ('outside' in analysis) return true;
      const further = analysis.paper?.outcomes ?? [];
      // 0 stands for a new entry.
      const termIn = (log: string): number => (Number(log[index - 1]) < newTerms[0]! ? Number(log[index - 1]) : 0);
      examples.push(...further.map(({ example }) => example!));
      const claimed = new Set([...analysis.outcomes, ...further].map(({ entry }) => entry?.round ?? 0));
      return (
        String([...claimed].sort()) !== String([...new Set(leaders[at]!.map(termIn))].sort()) ||
        further.some(({ example, entry }) => termIn(followExample(logs, example!)) !== (entry?.round ?? 0))
      );
    });
  });
  expect(wrong.slice(0, 5)).toEqual([]);
  if (LONG) console.info({ states: states.length, visited, examples: examples.length });
  return examples;
}

const sizes = [
  [3, 4, 2],
  [3, 5, 3],
  [4, 4, 3],
  [5, 4, 2],
] as const;

it.each(sample(sizes, 0))(
  'the outcomes for %i servers, %i terms and %i entries are those of the paper',
  (count, terms, entries) => {
    const states = multisets(raftLogs(terms, entries), count).filter(areMatching);
    expect(compare(states, range(count === 3 ? 2 : 1, terms + 1))).not.toEqual([]);
  },
);

it('a repair can elect a server whose own repair elects the next', () => {
  const examples = compare([['135', '16', '16', '114', '2']], [7]);
  expect(examples[0]).toMatch(/^n1 wins .* repairs .* n4 wins .* repairs .* n5 wins/);
});
