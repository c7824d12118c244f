import type { GivenForm } from '#protocols/kit/given.ts';

/** Text that is not a number stays text, so that the error can quote it. */
const numberIn = (text: string): number | string => (/^\d{1,9}$/.test(text) ? Number(text) : text);
const termsIn = (text: string): (number | string)[] => (text.match(/[^\s,;[\]]+/g) ?? []).map(numberIn);

export const form: GivenForm = {
  help: 'Write a log as the term of each entry: 1 1 4. Every server starts as a follower.',
  columns: [
    { title: 'Term', field: 'term' },
    { title: 'Vote', field: 'vote' },
    { title: 'Log', field: 'log', isWide: true },
  ],
  log: { item: 'Entry', isNamed: false },
  toRow: ({ term = '', vote = '', log = [] }) => [String(term), String(vote), (log as readonly number[]).join(' ')],
  fromRow: ([term = '', vote = '', log = '']) => ({
    ...(term !== '' && { term: numberIn(term) }),
    ...(vote !== '' && { vote }),
    log: termsIn(log),
  }),
  cells: ([, , log = '']) =>
    termsIn(log).map((term) =>
      typeof term === 'number'
        ? { text: String(term), rank: term > 0 ? { round: term, node: 0 } : null }
        : { text: '?', rank: null },
    ),
  examples: [
    {
      title: 'Figure 7',
      state: {
        n1: { log: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6] },
        n2: { log: [1, 1, 1, 4, 4, 5, 5, 6, 6] },
        n3: { log: [1, 1, 1, 4] },
        n4: { log: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6] },
        n5: { log: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7] },
        n6: { log: [1, 1, 1, 4, 4, 4, 4] },
        n7: { log: [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3] },
      },
    },
    {
      title: 'Figure 8 (c)',
      state: {
        n1: { log: [1, 2, 4] },
        n2: { log: [1, 2] },
        n3: { log: [1, 2] },
        n4: { log: [1] },
        n5: { log: [1, 3] },
      },
    },
  ],
};
