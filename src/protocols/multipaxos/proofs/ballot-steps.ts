/** Takes a Multi-Paxos ballot through one slot, packet by packet. */
import { deliverAll, type Driver } from '#protocols/kit/proofs/exact.ts';
import { isClient, type NodeId } from '#protocols/kit/protocol.ts';
import { compareBallots, NO_BALLOT, sameBallot, type Ballot } from '../../paxos-family/ballot.ts';
import type { BallotSteps } from '../../paxos-family/exact/outcomes.ts';
import { quorumPrefix, type SlotState } from '../../paxos-family/exact/proposals.ts';
import type { MultiPaxosMessage } from '../machine/messages.ts';
import { waitingCount } from '../machine/queue.ts';
import type { ServerState } from '../machine/state.ts';
import { GRANT, LEARN, RETRY } from '../machine/timers.ts';

type Type = MultiPaxosMessage['type'];

const CATCH_UP: readonly Type[] = ['query', 'learned', 'snapshot'];

export function ballotSteps(
  driver: Driver<ServerState, MultiPaxosMessage>,
  state: SlotState,
  slot: number,
): BallotSteps {
  const isOf = (message: MultiPaxosMessage, type: Type, ballot: Ballot): boolean =>
    message.type === type && 'ballot' in message && sameBallot(message.ballot, ballot);
  const deliver = (type: Type, ballot: Ballot, node: NodeId): boolean =>
    driver.deliver(
      ({ from, to, message }) =>
        (from === node || to === node) &&
        isOf(message, type, ballot) &&
        (!('slot' in message) || message.slot === slot),
    );
  const leads = (ballot: Ballot): boolean => sameBallot(driver.state(ballot.node).term?.ballot ?? NO_BALLOT, ballot);

  /** A proposal is resent only at the second retry after it was made. */
  function resend({ node }: Ballot): void {
    driver.fire(node, RETRY);
    driver.fire(node, RETRY);
  }

  function hear(ballot: Ballot, node: NodeId): void {
    const isHeard = (): boolean => !leads(ballot) || driver.state(ballot.node).term!.answers.get(node)?.cursor === 0;
    // A promise with many votes arrives in several pages.
    for (let hasResent = false; !isHeard();) {
      if (deliver('promise', ballot, node)) continue;
      driver.fire(node, GRANT);
      if (deliver('prepare', ballot, node)) continue;
      if (hasResent) return;
      hasResent = true;
      driver.fire(ballot.node, RETRY);
    }
  }

  /** A leader proposes in order and within its window, so earlier slots may have to be filled and chosen first. */
  function reachSlot(ballot: Ballot, heard: readonly NodeId[]): void {
    const leader = ballot.node;
    const willing = state.acceptors.flatMap(({ node, promised }) => (compareBallots(promised, ballot) > 0 ? [] : node));
    const voters = quorumPrefix(state, 2, [leader], [...heard, ...willing]) ?? willing;
    const isNear = (node: NodeId): boolean => isClient(node) || voters.includes(node) || heard.includes(node);
    const since = driver.lastPacket;
    for (let idle = 0; idle < 2 && leads(ballot);) {
      const { term, mode, applied, config } = driver.state(leader);
      const { next } = term!;
      if (next > slot) return;
      if (mode === 'leader' && next <= applied + config.window) {
        if (!driver.submit(leader)) return;
      } else {
        if (idle > 0) resend(ballot);
        if (idle > 0) driver.fire(leader, LEARN);
        deliverAll(driver, ({ id, from, to, message }) => {
          if (CATCH_UP.includes(message.type)) return from === leader || to === leader;
          if (!isNear(from) || !isNear(to)) return false;
          if (message.type === 'response') return id > since;
          const isVoting = isOf(message, 'accept', ballot) || isOf(message, 'accepted', ballot);
          return isVoting && 'slot' in message && message.slot < slot;
        });
      }
      const now = driver.state(leader);
      idle = now.term?.next === next && now.applied === applied ? idle + 1 : 0;
    }
  }

  return {
    begin(proposer, isFresh) {
      const server = driver.state(proposer);
      if (server.mode !== 'follower' || (isFresh && waitingCount(server) > 0)) driver.reboot(proposer);
      // A candidate has promised its own ballot, so no schedule raises the highest promise before this.
      const highest = state.acceptors.reduce((a, b) => (compareBallots(a.promised, b.promised) < 0 ? b : a));
      for (;;) {
        driver.fire(proposer, GRANT);
        driver.request(proposer, { type: 'campaign' });
        const ballot = driver.state(proposer).promised;
        if (compareBallots(ballot, highest.promised) > 0) return ballot;
        deliver('prepare', ballot, highest.node);
        deliver('refuse', ballot, highest.node);
        if (leads(ballot)) driver.reboot(proposer);
      }
    },
    prepare(ballot, heard) {
      for (const node of heard) hear(ballot, node);
      reachSlot(ballot, heard);
    },
    accept(ballot, node) {
      if (node === ballot.node || deliver('accept', ballot, node) || !leads(ballot)) return;
      resend(ballot);
      deliver('accept', ballot, node);
    },
  };
}
