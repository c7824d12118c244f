import type { BrokenRules } from '#protocols/kit/mutants/mutant.ts';

/** The rules that the mutants of Raft break. */
export const raftRules: BrokenRules = [
  {
    rule: 'a server votes only for a candidate whose log is at least as up to date as its own',
    risk: 'a leader can be elected that lacks a committed entry',
    mutants: ['logs-not-compared', 'later-term-taken-for-a-vote', 'snapshot-without-a-last-term'],
  },
  {
    rule: 'a server has one vote per term, and remembers it',
    risk: 'a second vote can give the term two leaders',
    mutants: ['vote-not-stored', 'own-vote-not-stored', 'vote-cleared-by-the-leader'],
  },
  {
    rule: 'a server saves its term and its vote before it acts on them',
    risk: 'a crash can free it to vote twice in one term',
    mutants: ['vote-not-saved', 'term-not-saved', 'vote-told-before-saved'],
  },
  {
    rule: 'the term and the vote are saved in one write',
    risk: 'a crash between the writes can free it to vote twice in one term',
    mutants: ['vote-and-term-apart'],
  },
  {
    rule: 'a vote counts only in its own term',
    risk: 'a term can have a leader that no majority has elected',
    mutants: ['older-vote-counted'],
  },
  {
    rule: 'a leader that sees a later term becomes a follower',
    risk: 'a deposed leader can go on writing to the log',
    mutants: ['leader-ignores-later-term', 'leader-adopts-later-term'],
  },
  {
    rule: 'a leader counts copies only for entries of its own term',
    risk: 'a later leader can overwrite an entry that counts as committed',
    mutants: ['older-terms-committed'],
  },
  {
    rule: 'a follower commits only entries that are known to match the leader’s',
    risk: 'a follower can apply an entry that the leader will overwrite',
    mutants: ['own-last-entry-committed'],
  },
  { rule: 'the commit index never falls', risk: 'it can apply an entry twice', mutants: ['commit-index-falls'] },
  {
    rule: 'a follower deletes entries only where they conflict with the leader’s',
    risk: 'an entry can vanish that the leader has counted towards a majority',
    mutants: ['log-cut-at-every-append', 'log-cut-in-a-new-term'],
  },
  {
    rule: 'a leader only appends to its log',
    risk: 'two logs can hold different entries with the same index and term',
    mutants: ['leader-replaces-its-last-entry'],
  },
  {
    rule: 'a follower appends only after an entry that matches the leader’s',
    risk: 'its log can differ from the leader’s, and nobody notices',
    mutants: ['previous-entry-not-checked'],
  },
  {
    rule: 'a leader counts only the entries that a follower has acknowledged',
    risk: 'an entry can count as committed that no majority holds',
    mutants: ['heartbeat-taken-for-match', 'match-index-guessed', 'whole-pipeline-acknowledged'],
  },
  {
    rule: 'a copy of an entry counts only once it is saved',
    risk: 'a crash can erase an entry that counts as committed',
    mutants: ['leader-counts-itself-unsaved', 'entries-told-before-saved', 'group-acknowledged-before-sync'],
  },
  {
    rule: 'a follower skips the entries that its snapshot holds',
    risk: 'its log can hold an entry twice',
    mutants: ['compacted-entries-appended-again'],
  },
  {
    rule: 'only members count towards a majority',
    risk: 'an entry can count as committed that the next leader lacks',
    mutants: ['non-members-counted'],
  },
  {
    rule: 'a new leader first commits an entry of its own term',
    risk: 'it can act without knowing all that is committed',
    mutants: ['members-changed-too-early', 'read-before-own-commit'],
  },
  { rule: 'a server’s term never falls', risk: 'it can follow a deposed leader', mutants: ['snapshot-lowers-term'] },
  {
    rule: 'a leader that hands over gives up its lease',
    risk: 'it can answer a read with old data while its successor writes',
    mutants: ['lease-kept-after-transfer'],
  },
];
