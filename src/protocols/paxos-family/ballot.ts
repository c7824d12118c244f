/**
 * Ballots are the ranks of Paxos. Two proposers never share one (*Paxos Made Simple*, section 2.2: "different proposers
 * choose their numbers from disjoint sets of numbers").
 */
export {
  compareRanks as compareBallots,
  formatRank as formatBallot,
  isRank as isBallot,
  NO_RANK as NO_BALLOT,
  sameRank as sameBallot,
  type Rank as Ballot,
} from '../kit/votes/rank.ts';
