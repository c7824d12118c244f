import { ENGINE_FIRST_KEPT } from '#protocols/kit/engine.ts';
import type { VoteReader } from '#protocols/kit/protocol.ts';
import { getBounded, setBounded } from '#util/bounded.ts';
import { commitChecks } from '../../log-family/checks/commits.ts';
import { votes } from '../machine/stored-votes.ts';
import { nameEntry, serverOf, type EntryId, type RaftFacts } from './facts.ts';
import { readStored } from './stored.ts';

export const commits = commitChecks<EntryId, RaftFacts>({
  checks: {
    validity: 'Validity',
    uniqueCommit: 'StateMachineSafety',
    agreement: 'StateMachineSafety',
    quorum: 'CommittedByMajority',
    order: 'AppliedInOrder',
    completeness: 'LeaderCompleteness',
  },
  words: {
    entry: 'entry',
    entries: 'entries',
    term: 'term',
    applied: 'applied',
    noQuorum: 'no majority had it from the leader of its term',
  },
  reader: { ...votes, slotOf: (record) => readStored(record).index } as VoteReader<unknown>,
  comparesEarlySince: ENGINE_FIRST_KEPT,
  serverOf,
  nameEntry,
  committedText: () => 'is committed',
  sameId: (a, b) => a.term === b.term,
  identify: (_facts, _index, term) => ({ term }),
  carries: (saved, { term, text }) => saved.term === term && saved.text === text,
  onCommitted({ committedTerms }, { term }) {
    if (getBounded(committedTerms, term) === undefined) setBounded(committedTerms, term, true);
  },
});
