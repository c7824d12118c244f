import { releasedSamplers } from '#protocols/kit/config/sample.ts';
import type { FuzzProfile } from '#protocols/kit/proofs/fuzz.ts';
import { majorityOf } from '#protocols/kit/votes/quorum.ts';
import { raftSettings, type RaftConfig } from '../machine/config.ts';

/** Enough attempts to make progress on a healthy network, where an attempt fails only by chance. */
const ATTEMPTS = 30;

export const raftFuzz: FuzzProfile<RaftConfig, object> = {
  ...releasedSamplers(raftSettings),
  requests: { campaign: { type: 'campaign' }, transfer: { type: 'transfer', to: 1 } },
  transferMessage: 'timeout-now',
  features: ['reads', 'followers', 'snapshotEvery', 'snapshotKeep', 'changes'],
  timeout: ({ electionMin }) => electionMin,
  // Each follower costs two messages: append-entries and its answer.
  messagesPerDecision: (servers) => 2 * (servers - 1),
  duration: () => [1_000_000, 6_000_000],
  timed: ({ reads }) => reads === 'lease',
  suffices: (_, nodes, core) => core.length >= majorityOf(nodes.length),
  links: () => 'all, and no others',
  patience({ electionMax, retryAfter, clientTimeout, heartbeat }, actors) {
    return ATTEMPTS * (electionMax + heartbeat + 2 * retryAfter + actors * clientTimeout);
  },
};
