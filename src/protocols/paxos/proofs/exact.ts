/** Reads one Paxos instance from a cluster state, and takes the steps of its ballots (paxos-family/exact). */
import type { Driver, ExactKit, ClusterState } from '#protocols/kit/proofs/exact.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { getPaged } from '#util/paged.ts';
import { compareBallots, isBallot, NO_BALLOT, sameBallot, type Ballot } from '../../paxos-family/ballot.ts';
import { analyseSlot, type BallotSteps } from '../../paxos-family/exact/outcomes.ts';
import type { OpenBallot, PromiseReport, SlotAcceptor, SlotState } from '../../paxos-family/exact/proposals.ts';
import type { PaxosMessage } from '../machine/messages.ts';
import { RETRY } from '../machine/proposer.ts';
import type { ProposalState, PaxosState } from '../machine/state.ts';

type PaxosScene = ClusterState<PaxosState, PaxosMessage>;

export const paxosExact: ExactKit<PaxosState, PaxosMessage> = {
  analyse: (clusterState, instance) =>
    analyseSlot(slotStateOf(clusterState, instance), (driver) => stepsOf(driver, clusterState, instance)),
};

function slotStateOf({ servers, packets }: PaxosScene, instance: number): SlotState {
  const acceptors = servers.filter(({ isAcceptor }) => isAcceptor).map((server) => acceptorOf(server, instance));
  const own = packets.filter(({ message }) => message.type !== 'query' && message.instance === instance);
  const proposals = servers.flatMap(({ proposer }) => proposer.proposals.get(instance) ?? []);
  return {
    quorums: servers[0]!.config.quorum,
    acceptors,
    proposers: servers
      .filter(({ isProposer }) => isProposer)
      .map(({ node, proposer }) => ({ node, wanted: proposer.proposals.get(instance)?.wanted || null })),
    accepts: own.flatMap(({ to, message }) => (message.type === 'accept' ? { ...message, to } : [])),
    openBallots: proposals.filter(({ phase }) => phase === 'prepare').map((one) => openBallotOf(one, acceptors, own)),
  };
}

function acceptorOf({ node, acceptor }: PaxosState, instance: number): SlotAcceptor {
  const { promised = NO_BALLOT, acceptedBallot = NO_BALLOT, acceptedValue = '' } = getPaged(acceptor, instance) ?? {};
  return { node, promised, ...reportOf(acceptedBallot, acceptedValue) };
}

function openBallotOf(
  proposal: ProposalState,
  acceptors: readonly SlotAcceptor[],
  packets: PaxosScene['packets'],
): OpenBallot {
  const { ballot, promises, reportedBallot, reportedValue, wanted } = proposal;
  const isAsked = (node: NodeId): boolean =>
    packets.some(({ to, message }) => to === node && message.type === 'prepare' && sameBallot(message.ballot, ballot));
  return {
    ballot,
    wanted,
    promisedBy: promises,
    report: reportOf(reportedBallot, reportedValue),
    promisesInFlight: packets.flatMap(({ from, message }) =>
      message.type === 'promise' && sameBallot(message.ballot, ballot)
        ? { node: from, ...reportOf(message.acceptedBallot, message.acceptedValue) }
        : [],
    ),
    canAsk: acceptors.flatMap(({ node, promised }) =>
      compareBallots(promised, ballot) < 0 && isAsked(node) ? node : [],
    ),
  };
}

function reportOf(ballot: Ballot, value: string): PromiseReport {
  return { vote: isBallot(ballot) ? { ballot, value } : null, hasLaterVote: false };
}

function stepsOf(driver: Driver<PaxosState, PaxosMessage>, clusterState: PaxosScene, instance: number): BallotSteps {
  const deliver = (type: PaxosMessage['type'], ballot: Ballot, from: NodeId, to: NodeId): boolean =>
    driver.deliver(
      ({ message, ...packet }) =>
        packet.from === from &&
        packet.to === to &&
        message.type === type &&
        'ballot' in message &&
        message.instance === instance &&
        sameBallot(message.ballot, ballot),
    );
  const proposalOf = (node: NodeId): ProposalState | undefined => driver.state(node).proposer.proposals.get(instance);
  const { acceptors, openBallots } = slotStateOf(clusterState, instance);
  // The open ballots count too, because a schedule may have had them promised.
  const highest = [...acceptors.map(({ promised }) => promised), ...openBallots.map(({ ballot }) => ballot)].reduce(
    (a, b) => (compareBallots(a, b) < 0 ? b : a),
    NO_BALLOT,
  );
  const objector = acceptors.find(({ promised }) => sameBallot(promised, highest))?.node;
  return {
    begin(proposer, isFresh) {
      if (isFresh && proposalOf(proposer) !== undefined) driver.reboot(proposer);
      for (;;) {
        if (proposalOf(proposer) === undefined) driver.submit(proposer);
        else driver.fire(proposer, RETRY + instance);
        const ballot = proposalOf(proposer)?.ballot ?? NO_BALLOT;
        if (compareBallots(ballot, highest) > 0) return ballot;
        // A refusal names the round to beat, which saves trying every round below it.
        if (objector !== undefined && deliver('prepare', ballot, proposer, objector))
          deliver('nack', ballot, objector, proposer);
      }
    },
    prepare(ballot, heard) {
      for (const node of heard) {
        deliver('prepare', ballot, ballot.node, node);
        deliver('promise', ballot, node, ballot.node);
      }
    },
    accept: (ballot, node) => void deliver('accept', ballot, ballot.node, node),
  };
}
