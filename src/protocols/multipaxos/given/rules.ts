/** The rules that the disks of a Multi-Paxos cluster always obey: those of Paxos in each slot, and the window. */
import { nodeList } from '#protocols/kit/face/listing.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { isQuorum } from '#protocols/kit/votes/quorum.ts';
import { isBallot, NO_BALLOT, type Ballot } from '../../paxos-family/ballot.ts';
import type { InstanceVotes } from '../../paxos-family/given/promises.ts';
import { brokenBy, rules as slotRules, type Instance } from '../../paxos-family/given/rules.ts';
import type { MultiPaxosConfig } from '../machine/config.ts';
import type { GivenVotes } from './votes.ts';

export const rules = [
  ...slotRules,
  {
    name: 'WithinWindow',
    meaning: 'A slot has a vote only if a phase-2 quorum voted in every slot that is at least `window` before it.',
  },
] as const;

export interface GivenPaxosServer {
  readonly node: NodeId;
  /** `undefined`: not stated. */
  readonly promised: Ballot | undefined;
  readonly votes: GivenVotes;
}

/** Returns each slot as an instance of Paxos, from slot 1 to the last one with a vote. */
export function slotsOf(servers: readonly GivenPaxosServer[], { quorum }: MultiPaxosConfig): InstanceVotes[] {
  const proposers = servers.map(({ node }) => node);
  return Array.from({ length: Math.max(0, ...servers.map(({ votes }) => votes.length)) }, (_, at) => ({
    slot: at + 1,
    proposers,
    quorum,
    acceptors: servers.map(({ node, votes }) => ({
      node,
      acceptedBallot: votes[at]?.ballot ?? NO_BALLOT,
      acceptedValue: votes[at]?.value ?? '',
    })),
  }));
}

/**
 * Without this rule, a membership change could take an early slot and give other acceptors to a slot that has votes.
 * @throws BrokenRule
 */
export function checkWindow(slots: readonly Instance[], window: number): void {
  const votersIn = ({ acceptors }: Instance) => acceptors.filter(({ acceptedBallot }) => isBallot(acceptedBallot));
  for (const early of slots.slice(0, -window)) {
    const voters = votersIn(early).map(({ node }) => node);
    if (isQuorum(early.quorum, 2, early.proposers, voters)) continue;
    const who = voters.length === 0 ? 'nobody' : `only ${nodeList(voters)}`;
    const but = `with a window of ${window}, slot ${early.slot} must be chosen first, and ${who} voted there. Add votes, or raise "window"`;
    throw brokenBy('WithinWindow', slots.at(-1)!, votersIn(slots.at(-1)!)[0]!, but);
  }
}
