/** Draws a reachable state, by playing a few ballots over the first slots while messages get lost. */
import { commandName, type GivenState } from '#protocols/kit/given.ts';
import { idOf, type NodeId } from '#protocols/kit/protocol.ts';
import { isQuorum } from '#protocols/kit/votes/quorum.ts';
import { nextFloat, nextInteger, nextItem, type Random } from '#util/random.ts';
import { compareBallots, NO_BALLOT } from '../../paxos-family/ballot.ts';
import { promiseText } from '../../paxos-family/given/ballots.ts';
import type { MultiPaxosConfig } from '../machine/config.ts';
import { NO_OP_NAME, voteText, type GivenVote } from './votes.ts';

const SLOTS_SAMPLED_MAX = 5;

export function sample(random: Random, nodes: readonly NodeId[], { quorum, window }: MultiPaxosConfig): GivenState {
  const slots = nextInteger(random, 1, Math.min(window, SLOTS_SAMPLED_MAX));
  const noVotes = (): (GivenVote | null)[] => Array.from({ length: slots }, () => null);
  const servers = nodes.map((node) => ({ node, promised: NO_BALLOT, votes: noVotes() }));
  const rounds = nextInteger(random, 1, 4);
  let commands = 0;
  for (let round = 1; round <= rounds; round++) {
    const ballot = { round, node: nextItem(random, nodes) };
    const promisers = servers.filter(({ node }) => node === ballot.node || nextFloat(random) < 0.6);
    for (const one of promisers) one.promised = ballot;
    const promised = promisers.map(({ node }) => node);
    if (!isQuorum(quorum, 1, nodes, promised)) continue;
    const reported = Array.from({ length: slots }, (_, at) =>
      promisers
        .flatMap(({ votes }) => votes[at] ?? [])
        .sort((a, b) => compareBallots(a.ballot, b.ballot))
        .at(-1),
    );
    const lastReported = reported.findLastIndex((vote) => vote !== undefined);
    for (const [at, highest] of reported.slice(0, nextInteger(random, 1, slots)).entries()) {
      const value = highest?.value ?? (at < lastReported ? NO_OP_NAME : commandName(commands++));
      for (const one of servers.filter(() => nextFloat(random) < 0.4)) {
        one.promised = ballot;
        one.votes[at] = { ballot, value };
      }
    }
  }
  return Object.fromEntries(
    servers.map(({ node, promised, votes }) => [
      idOf(node),
      { promised: promiseText(promised), accepted: votes.map(voteText) },
    ]),
  );
}
