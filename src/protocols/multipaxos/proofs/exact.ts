/** Reads one slot of Multi-Paxos from a cluster state (paxos-family/exact). */
import { MEMBERS_CHANGE, type ExactKit, type ClusterState } from '#protocols/kit/proofs/exact.ts';
import { textOf } from '#protocols/log-service/command.ts';
import { getPaged, pagedEntries } from '#util/paged.ts';
import { compareBallots, sameBallot } from '../../paxos-family/ballot.ts';
import { analyseSlot } from '../../paxos-family/exact/outcomes.ts';
import type { OpenBallot, PromiseReport, SlotAcceptor, SlotState } from '../../paxos-family/exact/proposals.ts';
import type { MultiPaxosMessage } from '../machine/messages.ts';
import type { ServerState, Term, Vote } from '../machine/state.ts';
import { ballotSteps } from './ballot-steps.ts';

type LogScene = ClusterState<ServerState, MultiPaxosMessage>;

export const multipaxosExact: ExactKit<ServerState, MultiPaxosMessage> = {
  analyse(clusterState, slot) {
    if (clusterState.servers.some(changesMembers)) return MEMBERS_CHANGE;
    const state = slotStateOf(clusterState, slot);
    return analyseSlot(state, (driver) => ballotSteps(driver, state, slot));
  },
};

function changesMembers({ configs, term, votes, applied }: ServerState): boolean {
  if (configs.at(-1)!.from > 1 || (term !== null && term.change !== null)) return true;
  return [...pagedEntries(votes, applied + 1)].some(([, { command }]) => command.type === 'members');
}

function slotStateOf({ servers, packets }: LogScene, slot: number): SlotState {
  const members = servers.filter(({ node, founders }) => founders.includes(node));
  const acceptors = members.map(({ node, promised, votes }): SlotAcceptor => {
    const [later] = pagedEntries(votes, slot + 1);
    return { node, promised, ...reportOf(getPaged(votes, slot), later !== undefined) };
  });
  const resent = members.flatMap(({ term }) => {
    const proposal = term?.proposals.get(slot);
    if (proposal === undefined) return [];
    return members.map(({ node }) => ({ ballot: term!.ballot, value: textOf(proposal.command), to: node }));
  });
  const inFlight = packets.flatMap(({ to, message }) =>
    message.type === 'accept' && message.slot === slot
      ? { ballot: message.ballot, value: textOf(message.command), to }
      : [],
  );
  return {
    quorums: servers[0]!.config.quorum,
    acceptors,
    proposers: members.map(({ node }) => ({ node, wanted: null })),
    accepts: [...inFlight, ...resent],
    openBallots: members.flatMap(({ term }) =>
      term === null || term.next > slot ? [] : openBallotOf(term, acceptors, packets, slot),
    ),
  };
}

/** A leader that has not reached the slot counts too: late promises can still change what it proposes there. */
function openBallotOf(
  { ballot, answers, reported, reportedUpTo }: Term,
  acceptors: readonly SlotAcceptor[],
  packets: LogScene['packets'],
  slot: number,
): OpenBallot {
  const promisedBy = [...answers].flatMap(([node, { cursor }]) => (cursor === 0 ? node : []));
  return {
    ballot,
    wanted: null,
    promisedBy,
    report: reportOf(reported.get(slot), reportedUpTo > slot),
    promisesInFlight: packets.flatMap(({ from, message }) => {
      if (message.type !== 'promise' || !sameBallot(message.ballot, ballot) || promisedBy.includes(from)) return [];
      const { items } = message;
      const vote = items.find((item) => item.slot === slot);
      return { node: from, ...reportOf(vote, (items.at(-1)?.slot ?? 0) > slot) };
    }),
    canAsk: acceptors.flatMap(({ node, promised }) =>
      compareBallots(promised, ballot) <= 0 && !promisedBy.includes(node) ? node : [],
    ),
  };
}

function reportOf(vote: Vote | undefined, hasLaterVote: boolean): PromiseReport {
  return { vote: vote === undefined ? null : { ballot: vote.ballot, value: textOf(vote.command) }, hasLaterVote };
}
