// @module-tag slow
import { expect, it } from 'vitest';
import { checkHistory } from '#cluster/checks/linearizability/check.ts';
import { createRandom, nextInteger, nextItem } from '#util/random.ts';
import { isLinearizableByBruteForce } from '#test/support/oracles/brute-force.ts';
import { historyFromNotation } from '#test/support/histories.ts';

it('the checker agrees with brute force on failed swaps among unanswered writes', () => {
  const random = createRandom(1);
  const verdicts = new Set<boolean>();
  for (let round = 0; round < 1000; round++) {
    const lines = Array.from({ length: 6 }, (_, i) => {
      const from = nextInteger(random, 2, 16);
      const span = `${from}-${from + nextInteger(random, 1, 3)}`;
      const value = nextItem(random, [1, 1, 2]);
      const failed = `${span} cas x: ${value} → 9: not swapped`;
      const unanswered = [`${from}- put x = ${i + 2}`, `${from}- cas x: ${value} → ${i + 2}`];
      const answered = [`${span} put x = ${value}: done`, `${span} get x: ${value}`, failed, failed];
      return `c1 ${nextItem(random, [...answered, ...unanswered])}`;
    });
    const history = historyFromNotation(
      ['c1 0-1 put x = 1: done', ...lines].join(';'),
      round % 2 ? 'register' : 'database',
    );
    const expected = isLinearizableByBruteForce(history.calls);
    expect(checkHistory(history).type, lines.join('\n')).toBe(expected ? 'linearizable' : 'violation');
    verdicts.add(expected);
  }
  expect(verdicts.size).toBe(2);
});
