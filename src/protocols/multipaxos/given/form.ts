import { isNone, type GivenForm } from '#protocols/kit/given.ts';
import { ballotTyped } from '../../paxos-family/given/ballots.ts';

const votesIn = (text: string): string[] =>
  (text.replaceAll(/\s*@\s*/g, '@').match(/[^\s,;[\]]+/g) ?? []).map((vote) => (isNone(vote) ? 'none' : vote));

export const form: GivenForm = {
  help: 'Write the vote in each slot as value@ballot, and a gap as a dash: A@1.1 - no-op@3.2. Ballot 3.2 is round 3 of n2.',
  columns: [
    { title: 'Promised', field: 'promised' },
    { title: 'Accepted', field: 'accepted', isWide: true },
  ],
  log: { item: 'Slot', isNamed: true },
  toRow: ({ promised = '', accepted = [] }) => [
    String(promised),
    (accepted as readonly string[]).map((vote) => (isNone(vote) ? '-' : vote)).join(' '),
  ],
  fromRow: ([promised = '', accepted = '']) => ({
    ...(promised !== '' && { promised }),
    ...(accepted !== '' && { accepted: votesIn(accepted) }),
  }),
  cells: ([, accepted = '']) =>
    votesIn(accepted).map((vote) => {
      const [value = '', ballot = ''] = vote.split('@');
      return isNone(vote) ? { text: '', rank: null } : { text: value, rank: ballotTyped(ballot) };
    }),
  examples: [
    {
      title: 'Open slots and a gap',
      state: {
        n1: { accepted: ['A@1.1', 'B@1.1', 'none', 'D@1.1'] },
        n2: { accepted: ['A@1.1', 'none', 'none', 'D@1.1'] },
        n3: { accepted: ['A@1.1'] },
      },
    },
    {
      title: 'Two former leaders',
      state: {
        n1: { accepted: ['A@1.1', 'B@1.1', 'C@1.1', 'D@1.1'] },
        n2: { accepted: ['A@1.1', 'B@1.1'] },
        n3: { accepted: ['A@1.1', 'none', 'C@1.1'] },
        n4: { accepted: ['A@2.5', 'no-op@2.5'] },
        n5: { accepted: ['A@2.5', 'no-op@2.5', 'C@2.5', 'E@2.5'] },
      },
    },
  ],
};
