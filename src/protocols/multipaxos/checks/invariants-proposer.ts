import { compareBallots, formatBallot, sameBallot } from '../../paxos-family/ballot.ts';
import type { Ballot } from '../../paxos-family/ballot.ts';
import { getBounded, setBounded } from '#util/bounded.ts';
import type { Violation } from '#protocols/kit/proofs/checker.ts';
import { createPaged, getPaged, setPaged } from '#util/paged.ts';
import { nameOf } from '#protocols/kit/protocol.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { isQuorum } from '#protocols/kit/votes/quorum.ts';
import { both, violationOf } from '#protocols/kit/proofs/violation.ts';
import { isSameCommand } from '#protocols/log-service/client/checks.ts';
import { textOf } from '#protocols/log-service/command.ts';
import type { LogCommand } from '#protocols/log-service/command.ts';
import { rankKey } from '#protocols/kit/votes/rank.ts';
import { configAt, formatVote, isMember, addProposal, proposalAt, serverOf, slotOf } from './facts.ts';
import type { MembershipFact, MultiPaxosFacts, PromisePiece, CommandVote } from './facts.ts';
import { chosenText } from './invariants-log.ts';
import type { Prepare, Promised } from '../machine/messages.ts';

/**
 * Checks BallotsUnique. A server that lost its disk is a new proposer and may reuse a ballot, because the old and new
 * disk are never members of the same slot. OneValuePerBallot checks that they never conflict.
 */
export function onPrepare(facts: MultiPaxosFacts, seq: number, node: NodeId, { ballot }: Prepare): Violation | null {
  const name = formatBallot(ballot);
  const { incarnation, diskId, round, roundSeq } = serverOf(facts, node);
  const not = (why: string, event: number, ofEngine3 = why): Violation => {
    const done = `${nameOf(node)} prepared ${name}`;
    return violationOf('BallotsUnique', 0, done + why, [event, seq], done + ofEngine3);
  };
  if (ballot.node !== node) return not(`, which is a ballot of ${nameOf(ballot.node)}`, seq);
  const key = rankKey(ballot);
  const known = getBounded(facts.prepared, key) ?? [];
  const earlier = known.find((one) => one.diskId === diskId);
  if (earlier === undefined) setBounded(facts.prepared, key, [...known, { diskId, incarnation, seq }]);
  else if (earlier.incarnation !== incarnation) {
    return not(
      ' again: it had used that ballot before it restarted',
      earlier.seq,
      ' again, which it had prepared before it restarted',
    );
  }
  if (ballot.round <= round) return null;
  return not(`, but the highest round on its disk is ${round}`, roundSeq);
}

export function onPromised(facts: MultiPaxosFacts, seq: number, node: NodeId, from: NodeId, message: Promised): void {
  const server = serverOf(facts, node);
  const { ballot, diskId, items, next, edge } = message;
  if (ballot.node !== node || compareBallots(ballot, server.candidacy.ballot) < 0) return;
  const promises = sameBallot(ballot, server.candidacy.ballot) ? server.candidacy.promises : [];
  const votes = createPaged<CommandVote>();
  for (const item of items) setPaged(votes, item.slot, { ballot: item.ballot, text: textOf(item.command), seq });
  server.candidacy = {
    ballot,
    promises: [...promises, { node: from, diskId, from: message.from, next, edge, votes, seq }],
  };
}

/** @param knownText the command's text, if the caller has it */
export function onProposal(
  facts: MultiPaxosFacts,
  seq: number,
  node: NodeId,
  slot: number,
  ballot: Ballot,
  command: LogCommand,
  knownText?: string,
): Violation | null {
  const known = getPaged(facts.slots, slot);
  const first = known === undefined ? null : proposalAt(known, ballot);
  // An accept repeats the leader's own vote, and comparing fields is faster than building a text.
  if (first !== null && isSameCommand(first.command, command)) return null;
  const text = knownText ?? textOf(command);
  const name = (): string => `${nameOf(node)} proposed ${formatVote({ ballot, text })} in slot ${slot}`;
  if (first !== null) {
    if (first.text === text) return null;
    const other = `${name()}, but ${JSON.stringify(first.text)}`;
    const sentence = `${other} had already been proposed there at that ballot`;
    return violationOf(
      'OneValuePerBallot',
      slot,
      sentence,
      [first.seq, seq],
      `${other} was proposed there at that ballot before`,
    );
  }
  // The same proposal goes to every acceptor, so only the first copy is checked.
  const record = slotOf(facts, slot);
  addProposal(record, { ballot, text, command, seq });
  const { chosen } = record;
  if (chosen?.text === text) return null;
  if (chosen !== null && compareBallots(ballot, chosen.ballot) > 0) {
    const changed = violationOf('ChosenStays', slot, `${name()}, but ${chosenText(chosen)}`, [...chosen.seqs, seq]);
    return both(changed, checkFirst(facts, seq, node, slot, { ballot, text, seq }));
  }
  return checkFirst(facts, seq, node, slot, { ballot, text, seq });
}

function checkFirst(
  facts: MultiPaxosFacts,
  seq: number,
  node: NodeId,
  slot: number,
  vote: CommandVote,
): Violation | null {
  const name = (): string => `${nameOf(node)} proposed ${formatVote(vote)} in slot ${slot}`;
  return both(checkWindow(facts, seq, node, slot, name), checkSafe(facts, seq, node, slot, vote, name));
}

/** Checks AppliedInOrder: a proposal must lie within the window, beyond which the membership is unknown. */
function checkWindow(
  facts: MultiPaxosFacts,
  seq: number,
  node: NodeId,
  slot: number,
  name: () => string,
): Violation | null {
  const { applied, appliedSeq } = serverOf(facts, node);
  const { window } = facts.config;
  if (slot <= applied + window) return null;
  const why = `up to ${applied}, and the window is ${window}`;
  const ofEngine3 = `${name()}, but it has applied only the slots ${why}`;
  return violationOf(
    'AppliedInOrder',
    slot,
    `${name()}, but it had applied only slots ${why}`,
    [appliedSeq, seq],
    ofEngine3,
  );
}

function checkSafe(
  facts: MultiPaxosFacts,
  seq: number,
  node: NodeId,
  slot: number,
  vote: CommandVote,
  name: () => string,
): Violation | null {
  const config = configAt(facts, slot);
  const promises = promisesFor(facts, node, slot, vote.ballot, config);
  let highest: CommandVote | null = null;
  for (const { votes } of promises) {
    const reported = getPaged(votes, slot);
    if (reported !== undefined && (highest === null || compareBallots(reported.ballot, highest.ballot) >= 0))
      highest = reported;
  }
  const filled =
    vote.text === 'no-op' && highest !== null && highest.text !== 'no-op'
      ? violationOf('NoOpOnlyInGaps', slot, `${name()}, though ${reportsText(promises, slot)}`, [highest.seq, seq])
      : null;
  const { quorum } = serverOf(facts, node).config;
  if (isQuorum(quorum, 1, config.nodes, nodesUpTo(promises, slot, null))) return filled;
  const shown = promises.some(({ votes }) => {
    const reported = getPaged(votes, slot);
    return (
      reported?.text === vote.text && isQuorum(quorum, 1, config.nodes, nodesUpTo(promises, slot, reported.ballot))
    );
  });
  if (shown) return filled;
  const from = promises.map((piece) => nameOf(piece.node)).join(', ');
  const those = reportsText(promises, slot);
  const unsafe = `${name()}, but no quorum of promises shows`;
  const text = `${unsafe} that it is safe: ${from === '' ? 'no member promised' : `only ${from} promised, and ${those || 'reported no vote there'}`}`;
  const ofEngine3 = `${unsafe} it safe: there are those of ${from || 'nobody'}; ${those || 'nothing was reported there'}`;
  return both(filled, violationOf('ShowsSafe', slot, text, [...promises.map((piece) => piece.seq), seq], ofEngine3));
}

function reportsText(promises: readonly PromisePiece[], slot: number): string {
  const reports: string[] = [];
  for (const { node, votes } of promises) {
    const reported = getPaged(votes, slot);
    if (reported !== undefined) reports.push(`${nameOf(node)} reported ${formatVote(reported)}`);
  }
  return reports.join(', ');
}

/** Returns the candidate's promises for a ballot that cover the slot and come from its members. */
function promisesFor(
  facts: MultiPaxosFacts,
  node: NodeId,
  slot: number,
  ballot: Ballot,
  config: MembershipFact,
): PromisePiece[] {
  const { candidacy } = serverOf(facts, node);
  const own: PromisePiece[] = [];
  if (!sameBallot(candidacy.ballot, ballot)) return own;
  for (const piece of candidacy.promises) {
    const speaks = piece.from <= slot && piece.edge < slot && (piece.next === 0 || slot < piece.next);
    if (speaks && isMember(config, piece.node, piece.diskId)) own.push(piece);
  }
  return own;
}

/**
 * Returns the promisers that reported no vote in the slot, or none above `limit`. A proposal is safe if a phase-1
 * quorum reported no vote, or its highest vote was for the command (`ShowsSafeAt` of the TLA+ module `Paxos`; P2c of
 * *Paxos Made Simple*).
 */
function nodesUpTo(promises: readonly PromisePiece[], slot: number, limit: Ballot | null): NodeId[] {
  const nodes: NodeId[] = [];
  for (const { node, votes } of promises) {
    const reported = getPaged(votes, slot);
    if (reported === undefined || (limit !== null && compareBallots(reported.ballot, limit) <= 0)) nodes.push(node);
  }
  return nodes;
}
