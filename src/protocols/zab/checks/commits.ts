import { ENGINE_ALL_VIOLATIONS } from '#protocols/kit/engine.ts';
import type { VoteReader } from '#protocols/kit/protocol.ts';
import { getPaged } from '#util/paged.ts';
import { commitChecks } from '../../log-family/checks/commits.ts';
import { legacy } from '../machine/legacy.ts';
import type { Zxid } from '../machine/messages.ts';
import { votes } from '../machine/stored-votes.ts';
import { isSameZxid, nameEntry, serverOf, type ZabFacts } from './facts.ts';
import { readStored } from './stored.ts';

export const commits = commitChecks<Zxid, ZabFacts>({
  checks: {
    validity: 'Integrity',
    uniqueCommit: 'CommittedHistory',
    agreement: 'Agreement',
    quorum: 'CommittedByQuorum',
    order: 'TotalOrder',
    completeness: 'PrimaryIntegrity',
  },
  words: {
    entry: 'transaction',
    entries: 'transactions',
    term: 'epoch',
    applied: 'delivered',
    noQuorum: 'no quorum had it from a leader',
  },
  reader: { ...votes, slotOf: (record) => readStored(record).index } as VoteReader<unknown>,
  comparesEarlySince: ENGINE_ALL_VIOLATIONS,
  serverOf,
  nameEntry,
  committedText: ({ by }) => `was committed in epoch ${by}`,
  sameId: isSameZxid,
  identify(facts, index, epoch, text, node) {
    // The vote that completes a membership change can commit later transactions, which the voter lacks.
    const found = legacy(facts)?.readsZxidAtLastVoter
      ? getPaged(serverOf(facts, node).log, index)
      : getPaged(facts.entries, index)?.find((saved) => saved.epoch === epoch && saved.text === text);
    return { epoch: found?.epoch ?? 0, counter: found?.counter ?? 0 };
  },
  carries: (saved, { text }) => saved.text === text,
});
