import { releasedSamplers } from '#protocols/kit/config/sample.ts';
import type { FuzzProfile } from '#protocols/kit/proofs/fuzz.ts';
import { majorityOf } from '#protocols/kit/votes/quorum.ts';
import { zabSettings, type ZabConfig } from '../machine/config.ts';
import { VOTE_INTERVAL_MAX_US } from '../machine/timers.ts';

/** Enough elections to make progress on a healthy network. */
const ATTEMPTS = 20;

export const zabFuzz: FuzzProfile<ZabConfig, object> = {
  ...releasedSamplers(zabSettings),
  faults: ['disconnect'],
  requests: { look: { type: 'campaign' } },
  readsOwnWrites: true,
  features: ['reads', 'followers', 'snapshotEvery', 'snapshotKeep'],
  timeout: ({ syncLimit }) => syncLimit,
  // Each follower costs three messages: propose, ack and commit.
  messagesPerDecision: (servers) => 3 * (servers - 1),
  duration: () => [3_000_000, 10_000_000],
  suffices: (_, nodes, core) => core.length >= majorityOf(nodes.length),
  links: () => 'all, and no others',
  patience({ initLimit, syncLimit, voteAgain, clientTimeout, heartbeat, election }, actors) {
    const backOff = election === 'zookeeper' ? VOTE_INTERVAL_MAX_US : 0;
    return backOff + ATTEMPTS * (initLimit + syncLimit + heartbeat + 2 * voteAgain + actors * clientTimeout);
  },
};
