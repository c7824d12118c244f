import { expect, test } from 'vitest';
import { createRandom, nextItem } from '#util/random.ts';
import { runScenario } from '../../../../src/index.ts';
import { breadth } from '#test/support/breadth.ts';

test.each(['raft', 'multipaxos', 'zab'])(
  'in %s, a step calls a read stale exactly if the history is not linearizable, and the run then fails',
  async (protocol) => {
    const seen = new Set<boolean>();
    for (let seed = 1; seed <= breadth(6, 60); seed++) {
      const random = createRandom(seed);
      const rounds = ['a', 'b', nextItem(random, ['a', 'c'])].flatMap((value) => [
        `n3 is asked to put x = ${value}`,
        seed % 3 === 0 ? 'all talk' : nextItem(random, ['n3 replicates to n2', 'n2, n3 talk']),
        // A client of ZAB reads its own writes, until it forgets them.
        'c1 crashes',
        'c1 restarts',
        `${nextItem(random, ['n1', 'n1', 'n2', 'n3'])} is asked to get ${nextItem(random, ['x', 'x', 'y'])}`,
      ]);
      const trace = ['n3 is elected by n1, n2', 'all talk', ...rounds];
      const result = await runScenario({ protocol, nodes: 3, config: { reads: 'local' }, trace }, { strict: true });
      const isStale = JSON.stringify(result.steps).includes('That read is stale');
      expect([result.linearizability, result.exitCode], `seed ${seed}`).toEqual(
        isStale ? ['violation', 6] : ['linearizable', 0],
      );
      seen.add(isStale);
    }
    expect(seen).toEqual(new Set([true, false]));
  },
);
