import type { Face } from '../kit/face/face.ts';

export const breaches: Face['breaches'] = {
  Agreement: {
    headline: 'There are two versions of committed {slot}',
    rule: 'every server delivers the same transaction at an index',
    kind: 'harm',
  },
  Integrity: {
    headline: 'No client asked for committed {slot}',
    rule: 'only an operation that a client asked for is committed',
  },
  TotalOrder: {
    headline: '{node} delivered transactions out of order',
    rule: 'a server delivers every transaction, in order',
  },
  LocalPrimaryOrder: {
    headline: 'A history departs from the order that its leader proposed',
    rule: 'a history holds an epoch’s transactions in the order in which its leader proposed them',
  },
  GlobalPrimaryOrder: {
    headline: 'A history has a later epoch before an earlier one',
    rule: 'a history is in the order of its zxids',
  },
  PrimaryIntegrity: {
    headline: '{node} leads without committed {slot}',
    rule: 'a leader has every transaction that was committed in an earlier epoch',
  },
  CommittedHistory: { headline: '{node} lost committed {slot}', rule: 'a committed transaction is never removed' },
  CommittedByQuorum: {
    headline: '{node} delivered {slot} before it was committed',
    rule: 'a transaction is committed only once a quorum has saved it',
  },
  OneLeaderPerEpoch: { headline: 'One epoch has two leaders', rule: 'an epoch has at most one leader' },
  SameHistory: {
    headline: '{node} entered an epoch without its initial history',
    rule: 'a server enters an epoch with the history that its leader began it with',
  },
  EpochNeverFalls: {
    headline: '{node} did not keep its latest epoch on disk',
    rule: 'a server saves an epoch before it acknowledges it, and never goes back',
  },
  HistoryDurable: {
    headline: '{node} did not keep its history on disk',
    rule: 'a server saves its history before it acknowledges it, and keeps it unless a leader replaces it',
  },
  OneChangeAtATime: {
    headline: '{node} proposed a second change of members too early',
    rule: 'a change of members waits until the previous one is committed',
  },
  SameState: {
    headline: 'Snapshots at the same index differ',
    rule: 'the same history gives every server the same state',
  },
  Accept: {
    headline: '{node} accepted an epoch in a way that the protocol forbids',
    rule: 'a server accepts only a later epoch, from one leader, and reports its history truthfully',
    kind: 'action',
  },
  BeginEpoch: {
    headline: '{node} began an epoch that it may not lead',
    rule: 'a leader begins an epoch only once a quorum has accepted it, and none of them has a more recent history',
    kind: 'action',
  },
  TakeHistory: {
    headline: '{node} entered an epoch in a way that the protocol forbids',
    rule: 'a server enters only the epoch that it has accepted, and with its leader’s history',
    kind: 'action',
  },
  Propose: {
    headline: '{node} made a proposal that the protocol forbids',
    rule: 'a leader proposes only once a quorum has its history, and at the end of that history',
    kind: 'action',
  },
  Log: {
    headline: '{node} logged a transaction out of turn',
    rule: 'a follower logs only its leader’s next proposal',
    kind: 'action',
  },
  Stutter: {
    headline: '{node} lost or changed its epoch or history',
    rule: 'the epochs and the history survive a restart',
    kind: 'action',
  },
};
