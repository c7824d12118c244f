import type { Face } from '#kit/face/face.ts';

export const breaches: Face['breaches'] = {
  Integrity: 'No client asked for committed {slot}',
  TotalOrder: '{node} delivered transactions out of order',
  LocalPrimaryOrder: 'A history departs from the order that its leader proposed',
  GlobalPrimaryOrder: 'A history has a later epoch before an earlier one',
  PrimaryIntegrity: '{node} leads without committed {slot}',
  CommittedHistory: '{node} lost committed {slot}',
  CommittedByQuorum: '{node} delivered {slot}, which is not committed',
  OneLeaderPerEpoch: 'One epoch has two leaders',
  SameHistory: '{node} entered an epoch without its initial history',
  EpochNeverFalls: '{node} did not keep its latest epoch on disk',
  HistoryDurable: '{node} did not keep its history on disk',
  OneChangeAtATime: '{node} proposed a second change of members too early',
  SameState: 'Snapshots at the same index differ',
  Accept: '{node} accepted an epoch in a way that the protocol forbids',
  BeginEpoch: '{node} began an epoch that it may not lead',
  TakeHistory: '{node} entered an epoch in a way that the protocol forbids',
  Propose: '{node} made a proposal that the protocol forbids',
  Log: '{node} logged a transaction out of turn',
  Stutter: '{node} lost or changed its epoch or history',
};
