import { expect, it } from 'vitest';
import { initialsOf } from '#protocols/kit/face/initials.ts';
import { namedIds, namedText } from '#protocols/kit/named-text.ts';
import { nameOf } from '#protocols/kit/protocol.ts';
import { capital } from '#util/format.ts';
import { withNames } from '#util/names.ts';

const named = <T>(word: () => T): T => withNames(['ann', 'bob'], word);

it.each([
  ['n1 accepted 3.2 = "n2 or 1.2" from n2@2 and n3.', 'ann accepted 3.bob = "n2 or 1.2" from bob@2 and n3.'],
  ['gave up 1.1 after 1.2 s, overtaken by 2.2.', 'gave up 1.ann after 1.2 s, overtaken by 2.bob.'],
  ['c1.2#1 put n1 = n2: done (answered by n2)', 'c1.2#1 put n1 = n2: done (answered by bob)'],
  ['get n1: 1.2 (answered by n1)', 'get n1: 1.2 (answered by ann)'],
  ['cas n1: n2 → 1.1: not swapped: it was n1', 'cas n1: n2 → 1.1: not swapped: it was n1'],
  ['1.1 = members n1 n2, not "members n2@3"', '1.ann = members ann bob, not "members bob@3"'],
])('a recorded text gets the names, and keeps its values: %s', (recorded, shown) => {
  expect(named(() => namedText(recorded))).toBe(shown);
});

it('a refusal keeps its numbers and paths', () => {
  expect(named(() => namedIds('n1 cannot open /data/n1: 1.2 is too large'))).toBe(
    'ann cannot open /data/n1: 1.2 is too large',
  );
});

it('a sentence that begins with a name keeps its spelling', () => {
  expect(named(() => ['ann leads', 'bob’s vote', 'annual'].map(capital))).toEqual([
    'ann leads',
    'bob’s vote',
    'Annual',
  ]);
});

it('names end with their scope, even after an error', () => {
  expect(() => named(() => JSON.parse(nameOf(1)))).toThrow('ann');
  expect(nameOf(1)).toBe('n1');
});

it.each([
  [
    ['Acceptor1', 'Acceptor12', 'Bob'],
    ['A1', 'A12', 'Bob'],
  ],
  [
    ['nodeA', 'nodeB'],
    ['nA', 'nB'],
  ],
  [
    ['eastern', 'eastman'],
    ['e·1', 'e·2'],
  ],
])('the initials of %j differ', (names, initials) => {
  expect(withNames(names, () => names.map((_, at) => initialsOf(at + 1)))).toEqual(initials);
});
