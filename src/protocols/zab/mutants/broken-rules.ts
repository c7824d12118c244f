import type { BrokenRules } from '#protocols/kit/mutants/mutant.ts';

/** The rules that the mutants of ZAB break. */
export const zabRules: BrokenRules = [
  {
    rule: 'a new epoch is saved together with its history',
    risk: 'a crash between the writes can leave it in the new epoch with an old history',
    mutants: ['epoch-before-history'],
  },
  {
    rule: 'a copy of a transaction counts only once it is saved',
    risk: 'a crash can erase a transaction that counts as committed',
    mutants: ['history-told-before-saved', 'proposal-told-before-saved', 'leader-counts-itself-in-mid-sync'],
  },
  {
    rule: 'a follower reports the last transaction of its log, committed or not',
    risk: 'the leader can send it the wrong part of the history',
    mutants: ['last-zxid-from-memory'],
  },
  {
    rule: 'synchronization leaves a follower with exactly the leader’s history',
    risk: 'the two can deliver different transactions',
    mutants: ['history-not-truncated', 'diff-with-a-gap', 'truncates-too-much'],
  },
  {
    rule: 'a leader broadcasts only once a quorum has its history',
    risk: 'the next leader can lack what this one has delivered',
    mutants: ['established-without-a-quorum'],
  },
  {
    rule: 'a transaction is committed only once a quorum has saved it',
    risk: 'the next leader can lack a transaction that counts as committed',
    mutants: ['committed-by-the-leader-alone'],
  },
  {
    rule: 'until a change is committed, the old members must agree too',
    risk: 'the old and the new members can each decide on their own',
    mutants: ['change-decided-by-the-new-members'],
  },
  {
    rule: 'the server with the most recent history is elected',
    risk: 'a leader can be elected that lacks a committed transaction',
    mutants: ['histories-not-compared'],
  },
  {
    rule: 'a server saves an epoch before it acknowledges it',
    risk: 'after a crash it can support a deposed leader',
    mutants: ['accepted-epoch-not-saved', 'current-epoch-not-saved'],
  },
  {
    rule: 'after a broken connection, a follower synchronizes again',
    risk: 'its history can have a gap where messages were lost',
    mutants: ['broken-connection-ignored'],
  },
  {
    rule: 'only a ping that left after a read can confirm that read',
    risk: 'a deposed leader can answer a read with old data',
    mutants: ['old-pong-confirms-read'],
  },
];
