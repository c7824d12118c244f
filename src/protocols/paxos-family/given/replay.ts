/**
 * Replays a history by the rules of *Paxos Made Simple*, section 2.2, and words each ballot. It takes nothing on trust
 * from the search.
 */
import { nodeList } from '#protocols/kit/face/listing.ts';
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import type { StateHistory } from '#protocols/kit/reachability.ts';
import { isQuorum } from '#protocols/kit/votes/quorum.ts';
import { assert } from '#util/assert.ts';
import { compareBallots, formatBallot, isBallot, NO_BALLOT, sameBallot, type Ballot } from '../ballot.ts';
import { distinctBallots } from './promises.ts';
import type { Instance } from './rules.ts';

export interface PastProposal {
  /** The instance's place in the list. */
  readonly instance: number;
  readonly ballot: Ballot;
  readonly value: string;
  /** The acceptors whose promises the proposer has by then. */
  readonly heard: readonly NodeId[];
  readonly voters: readonly NodeId[];
}

const they = (nodes: readonly NodeId[], verb: string): string =>
  `${nodeList(nodes)} ${verb}${nodes.length === 1 ? 's' : ''}`;

/** Fails an assertion if a proposal breaks a rule, or if the history does not end in the given state. */
export function replayHistory(proposals: readonly PastProposal[], given: readonly Instance[]): StateHistory {
  const { acceptors, quorum } = given[0]!;
  const nodes = acceptors.map(({ node }) => node);
  const promises = new Map(nodes.map((node) => [node, NO_BALLOT]));
  const votes = given.map(() => new Map<NodeId, PastProposal>());
  const trace: NonNullable<StateHistory['trace']>[number][] = [];

  function propose(proposal: PastProposal, earlier: readonly PastProposal[]): string {
    const { instance, ballot, value, heard, voters } = proposal;
    const known = earlier.at(-1)?.heard ?? [];
    assert(
      earlier.every((one) => one.instance !== instance),
      'a ballot has one value',
    );
    assert(
      known.every((node) => heard.includes(node)),
      'a proposer heeds every promise that it has',
    );
    assert(isQuorum(quorum, 1, nodes, heard), 'a proposer has the promises of a quorum');
    const [highest] = heard
      .flatMap((node) => votes[instance]!.get(node) ?? [])
      .sort((a, b) => compareBallots(b.ballot, a.ballot));
    assert((highest?.value ?? value) === value, 'a proposer adopts the highest vote reported');
    for (const node of [...heard, ...voters]) promises.set(node, ballot);
    for (const node of voters) votes[instance]!.set(node, proposal);
    const { node: proposer, round } = ballot;
    trace.push(
      { step: { type: 'prepare', node: proposer, round, ...(highest === undefined && { value }), to: heard } },
      {
        step: { type: 'accept', node: proposer, round, value, to: voters },
        ...(highest !== undefined && { remark: `adopted from ballot ${formatBallot(highest.ballot)}` }),
      },
    );
    const added = heard.filter((node) => !known.includes(node));
    const { slot } = given[instance]!;
    const place = slot === undefined ? '' : ` in slot ${slot}`;
    const choice =
      highest === undefined
        ? `hears of no vote${place} and proposes ${value}`
        : `adopts ${value}${place} from ballot ${formatBallot(highest.ballot)}`;
    const promised = added.length === 0 ? '' : `${they(added, 'promise')}. `;
    return `${promised}${nameOf(ballot.node)} ${choice}, which ${they(voters, 'accept')}.`;
  }

  // The ballots ascend, so no acceptor breaks a promise.
  const ballots = distinctBallots([
    ...proposals.map(({ ballot }) => ballot),
    ...acceptors.map(({ promised }) => promised),
  ]);
  const steps = ballots.filter(isBallot).map((ballot) => {
    const own = proposals
      .filter((one) => sameBallot(one.ballot, ballot))
      .sort((a, b) => a.heard.length - b.heard.length);
    const sentences = own.map((proposal, at) => propose(proposal, own.slice(0, at)));
    const late = acceptors
      .filter(({ node, promised }) => sameBallot(promised, ballot) && !sameBallot(promises.get(node)!, ballot))
      .map(({ node }) => node);
    for (const node of late) promises.set(node, ballot);
    if (late.length > 0) trace.push({ step: { type: 'prepare', node: ballot.node, round: ballot.round, to: late } });
    if (late.length > 0)
      sentences.push(`${they(late, 'promise')}${own.length > 0 ? ' afterwards' : ', and nobody votes'}.`);
    return `Ballot ${formatBallot(ballot)}: ${sentences.join(' ')}`;
  });
  for (const [at, instance] of given.entries())
    for (const { node, promised, acceptedBallot, acceptedValue } of instance.acceptors) {
      const { ballot = NO_BALLOT, value = '' } = votes[at]!.get(node) ?? {};
      const isSame =
        sameBallot(promises.get(node)!, promised) && sameBallot(ballot, acceptedBallot) && value === acceptedValue;
      assert(isSame, 'a history ends in the given state');
    }
  return { steps, ...(given.length === 1 && { trace }), isPlain: true };
}
