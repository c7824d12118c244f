import type { Face } from '../kit/face/face.ts';

export const breaches: Face['breaches'] = {
  StateMachineSafety: {
    headline: 'There are two versions of committed {slot}',
    rule: 'every server applies the same entry at an index',
    kind: 'harm',
  },
  ElectionSafety: { headline: 'One term has two leaders', rule: 'a term has at most one leader' },
  LeaderAppendOnly: {
    headline: '{node} removed {slot} from its log while leading',
    rule: 'a leader only appends to its log',
  },
  LogMatching: {
    headline: 'Two logs agree on the term of an entry, but differ up to it',
    rule: 'logs with the same term at an index are identical up to that index',
  },
  LeaderCompleteness: {
    headline: '{node} leads without committed {slot}',
    rule: 'a leader has every entry that was committed in an earlier term',
  },
  CommittedByMajority: {
    headline: '{node} applied {slot} before it was committed',
    rule: 'an entry is committed only once a majority has saved it, or a later one, in the leader’s own term',
  },
  Validity: {
    headline: 'No client asked for committed {slot}',
    rule: 'only an operation that a client asked for is committed',
  },
  OneVotePerTerm: {
    headline: '{node} did not stand by its vote',
    rule: 'a server has one vote per term, and saves it before it sends it',
  },
  TermNeverFalls: {
    headline: '{node} did not keep its latest term on disk',
    rule: 'a server saves its term before it acts on it, and never goes back',
  },
  EntriesDurable: {
    headline: '{node} did not keep an entry on its disk',
    rule: 'a server saves an entry before it acknowledges it, and keeps it unless a leader replaces it',
  },
  ChangeAfterOwnEntry: {
    headline: '{node} changed the members before it committed in its term',
    rule: 'a new leader first commits an entry of its own term',
  },
  AppliedInOrder: { headline: '{node} applied entries out of order', rule: 'a server applies every entry, in order' },
  SameState: { headline: 'Snapshots at the same index differ', rule: 'the same log gives every server the same state' },
  Timeout: {
    headline: '{node} began an election that the protocol forbids',
    rule: 'a candidate stands in a later term, and votes for itself',
    kind: 'action',
  },
  UpdateTerm: {
    headline: '{node} changed its term in a way that the protocol forbids',
    rule: 'a server enters a later term only as a candidate, or when it hears of that term',
    kind: 'action',
  },
  Vote: {
    headline: '{node} cast a vote that the protocol forbids',
    rule: 'a server votes once per term, and only for a candidate whose log is at least as up to date as its own',
    kind: 'action',
  },
  BecomeLeader: {
    headline: '{node} leads without the saved votes of a majority',
    rule: 'a candidate leads only once a majority has saved a vote for it',
    kind: 'action',
  },
  ClientRequest: {
    headline: '{node} added an entry that a leader may not add',
    rule: 'a leader adds entries only at the end of its log, in its own term',
    kind: 'action',
  },
  Append: {
    headline: '{node} changed its log in a way that a follower may not',
    rule: 'a follower changes its log only to match the leader’s',
    kind: 'action',
  },
  Stutter: {
    headline: '{node} lost or changed its term, vote or log',
    rule: 'the term, the vote and the log survive a restart',
    kind: 'action',
  },
};
