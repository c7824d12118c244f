import type { Face } from '#kit/face/face.ts';

export const breaches: Face['breaches'] = {
  ElectionSafety: 'One term has two leaders',
  LeaderAppendOnly: '{node} removed {slot} from its log while leading',
  LogMatching: 'Two logs agree on the term of an entry, but differ up to it',
  LeaderCompleteness: '{node} leads without committed {slot}',
  CommittedByMajority: '{node} applied {slot}, which is not committed',
  Validity: 'No client asked for committed {slot}',
  OneVotePerTerm: '{node} cast a second vote, or did not keep its vote on disk',
  TermNeverFalls: '{node} did not keep its latest term on disk',
  EntriesDurable: '{node} did not keep an entry on its disk',
  ChangeAfterOwnEntry: '{node} changed the members before it committed in its term',
  AppliedInOrder: '{node} applied entries out of order',
  SameState: 'Snapshots at the same index differ',
  Timeout: '{node} began an election that the protocol forbids',
  UpdateTerm: '{node} changed its term in a way that the protocol forbids',
  Vote: '{node} cast a vote that the protocol forbids',
  BecomeLeader: '{node} leads without the saved votes of a majority',
  ClientRequest: '{node} added an entry that a leader may not add',
  Append: '{node} changed its log in a way that a follower may not',
  Stutter: '{node} lost or changed its term, vote or log',
};
