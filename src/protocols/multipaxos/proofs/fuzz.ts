import { releasedSamplers } from '#protocols/kit/config/sample.ts';
import type { FuzzProfile } from '#protocols/kit/proofs/fuzz.ts';
import { isQuorum } from '#protocols/kit/votes/quorum.ts';
import { multipaxosSettings, type MultiPaxosConfig } from '../machine/config.ts';

/** Enough attempts to make progress on a healthy network, where an attempt fails only by chance. */
const ATTEMPTS = 30;

export const multipaxosFuzz: FuzzProfile<MultiPaxosConfig, object> = {
  ...releasedSamplers(multipaxosSettings),
  requests: { campaign: { type: 'campaign' } },
  features: ['reads', 'followers', 'snapshotEvery', 'snapshotKeep', 'window', 'tellAtOnce'],
  timeout: ({ electionMin }) => electionMin,
  // Each follower costs three messages: accept, accepted and decide.
  messagesPerDecision: (servers) => 3 * (servers - 1),
  duration: () => [1_000_000, 6_000_000],
  timed: ({ reads }) => reads === 'lease',
  suffices: ({ quorum }, nodes, core) => isQuorum(quorum, 1, nodes, core) && isQuorum(quorum, 2, nodes, core),
  links: ({ checkQuorum, preVote }) => (checkQuorum === true && preVote === true ? 'one' : 'all, and no others'),
  patience({ electionMax, retryAfter, clientTimeout, lease, heartbeat }, actors) {
    return ATTEMPTS * (electionMax + lease + heartbeat + 2 * retryAfter + actors * clientTimeout);
  },
};
