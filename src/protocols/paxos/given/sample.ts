/** Draws a reachable state of one instance, by playing a few ballots in which messages get lost. */
import type { GivenState } from '#protocols/kit/given.ts';
import { idOf, type NodeId } from '#protocols/kit/protocol.ts';
import { isQuorum } from '#protocols/kit/votes/quorum.ts';
import { nextFloat, nextInteger, nextItem, type Random } from '#util/random.ts';
import { compareBallots, formatBallot, isBallot, NO_BALLOT } from '../../paxos-family/ballot.ts';
import type { PaxosConfig } from '../machine/config.ts';
import { paxos } from '../machine/paxos.ts';
import { votes } from '../machine/stored-votes.ts';

export function sample(random: Random, nodes: readonly NodeId[], config: PaxosConfig): GivenState {
  const voters = votes.voters(config, nodes);
  const acceptors = voters.map((node) => ({ node, promised: NO_BALLOT, voted: NO_BALLOT, value: '' }));
  const reached = (share: number) => acceptors.filter(() => nextFloat(random) < share);
  const rounds = nextInteger(random, 1, 4);
  for (let round = 1; round <= rounds; round++) {
    const ballot = { round, node: nextItem(random, paxos.proposers(config, nodes)) };
    const promisers = reached(0.7);
    for (const one of promisers) one.promised = ballot;
    const promised = promisers.map(({ node }) => node);
    if (!isQuorum(config.quorum, 1, voters, promised)) continue;
    const highest = promisers.toSorted((a, b) => compareBallots(b.voted, a.voted))[0]!;
    const value = isBallot(highest.voted) ? highest.value : `given${round}`;
    for (const one of reached(0.35)) Object.assign(one, { promised: ballot, voted: ballot, value });
  }
  return Object.fromEntries(
    acceptors.map(({ node, promised, voted, value }) => [
      idOf(node),
      {
        promised: isBallot(promised) ? formatBallot(promised) : 'none',
        ...(isBallot(voted) && { accepted: { ballot: formatBallot(voted), value } }),
      },
    ]),
  );
}
