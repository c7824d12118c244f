import { expect, it } from 'vitest';
import { headerWith, Played } from '#test/support/trace.ts';

it.each([
  [9, 'n2 refuses n1, because it has not given up on a leader yet.'],
  [8, 'n2 refuses n1.'],
])('a refused pre-vote has a reason only if servers report their state (engine %i)', (engine, sentence) => {
  const played = new Played({ ...headerWith({ protocol: 'multipaxos' }), engine });
  played.command({ type: 'by-hand', on: true });
  played.type(
    'n3 times out',
    'deliver prevote from n3 to n2',
    'deliver prevoted from n2 to n3',
    'deliver prepare from n3 to n2',
  );
  expect(played.type('n1 times out', 'deliver prevote from n1 to n2')).toContain(sentence);
});
