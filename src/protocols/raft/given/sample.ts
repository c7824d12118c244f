/** Draws a reachable state, by playing a few terms by the rules of the paper's figure 2 while messages get lost. */
import type { GivenState } from '#protocols/kit/given.ts';
import { idOf, type NodeId } from '#protocols/kit/protocol.ts';
import { majorityOf } from '#protocols/kit/votes/quorum.ts';
import { nextFloat, nextInteger, nextItem, type Random } from '#util/random.ts';
import { isAhead, type TermLog } from './rules.ts';

interface SampledServer {
  readonly node: NodeId;
  term: number;
  vote: NodeId | null;
  log: TermLog;
}

export function sample(random: Random, nodes: readonly NodeId[]): GivenState {
  const servers = nodes.map((node): SampledServer => ({ node, term: 0, vote: null, log: [] }));
  const reached = (share: number) => servers.filter(() => nextFloat(random) < share);
  for (let left = nextInteger(random, 1, 8); left > 0; left--) {
    const candidate = nextItem(random, servers);
    const term = ++candidate.term;
    candidate.vote = candidate.node;
    for (const voter of reached(0.8)) {
      if (enter(voter, term) && !isAhead(voter.log, candidate.log)) voter.vote ??= candidate.node;
    }
    const votes = servers.filter((one) => one.term === term && one.vote === candidate.node);
    if (votes.length < majorityOf(nodes.length)) continue;
    const log = [...candidate.log, ...Array.from({ length: nextInteger(random, 0, 3) }, () => term)];
    candidate.log = log;
    for (const follower of reached(0.4)) {
      const sent = log.slice(0, nextInteger(random, 0, log.length));
      // A follower truncates its log only at a conflict.
      if (enter(follower, term) && sent.some((entry, at) => follower.log[at] !== entry)) follower.log = sent;
    }
  }
  return Object.fromEntries(
    servers.map(({ node, term, vote, log }) => [idOf(node), { term, vote: vote === null ? 'none' : idOf(vote), log }]),
  );
}

function enter(server: SampledServer, term: number): boolean {
  if (server.term < term) Object.assign(server, { term, vote: null });
  return server.term === term;
}
