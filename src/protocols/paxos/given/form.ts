import { isNone, type GivenForm, type GivenServer } from '#protocols/kit/given.ts';
import { ballotTyped } from '../../paxos-family/given/ballots.ts';

export const form: GivenForm = {
  help: 'Ballot 3.2 is round 3 of n2. The promises and votes are those of instance 1.',
  columns: [
    { title: 'Promised', field: 'promised' },
    { title: 'Accepted in', field: 'accepted.ballot' },
    { title: 'Value', field: 'accepted.value', isWide: true },
  ],
  toRow({ promised = '', accepted = {} }) {
    const { ballot = '', value = '' } = accepted as GivenServer;
    return [promised, ballot, value].map(String);
  },
  fromRow: ([promised = '', ballot = '', value = '']) => ({
    ...(promised !== '' && { promised }),
    ...((value !== '' || (ballot !== '' && !isNone(ballot))) && {
      accepted: { ...(ballot !== '' && { ballot }), ...(value !== '' && { value }) },
    }),
  }),
  cells([, ballot = '', value = '']) {
    return value === '' ? [] : [{ text: value, rank: ballotTyped(ballot) }];
  },
  examples: [
    {
      title: 'A majority, but not chosen',
      state: {
        n1: { accepted: { ballot: '1.1', value: 'red' } },
        n2: { accepted: { ballot: '1.1', value: 'red' } },
        n3: { accepted: { ballot: '3.3', value: 'red' } },
        n4: {},
        n5: { accepted: { ballot: '2.5', value: 'blue' } },
      },
    },
    {
      title: 'Chosen, but not learned',
      state: {
        n1: { accepted: { ballot: '1.1', value: 'red' } },
        n2: { promised: '2.3', accepted: { ballot: '1.1', value: 'red' } },
        n3: { promised: '2.3' },
      },
    },
  ],
};
