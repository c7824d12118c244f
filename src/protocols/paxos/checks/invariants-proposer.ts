import { NO_BALLOT, compareBallots, formatBallot, isBallot } from '../../paxos-family/ballot.ts';
import type { Ballot } from '../../paxos-family/ballot.ts';
import type { Violation } from '#protocols/kit/proofs/checker.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { isQuorum } from '#protocols/kit/votes/quorum.ts';
import { both, violationOf } from '#protocols/kit/proofs/violation.ts';
import { ballotOf, instanceOf } from './facts.ts';
import type { ConfigFact, InstanceFacts, PaxosFacts, PromiseFact } from './facts.ts';
import { formatVote } from '../machine/messages.ts';
import type { Accept, Accepted, Prepare } from '../machine/messages.ts';

export function onPrepare(
  facts: PaxosFacts,
  seq: number,
  node: NodeId,
  { instance, ballot }: Prepare,
): Violation | null {
  const record = instanceOf(facts, instance);
  if (record === null) return null;
  const known = ballotOf(record, ballot);
  const incarnation = facts.incarnations[node] ?? 0;
  const earlier = known.prepared;
  if (earlier === null) known.prepared = { node, incarnation, seq };
  else if (earlier.node !== node) {
    const [name, other] = [prepareName(node, instance, ballot), `n${earlier.node} had prepared`];
    return violationOf(
      'BallotsUnique',
      instance,
      `${name}, a ballot that ${other} before`,
      [earlier.seq, seq],
      `${name}, which ${other}`,
    );
  } else if (earlier.incarnation !== incarnation) {
    const name = `${prepareName(node, instance, ballot)} again`;
    const text = `${name}: it had used that ballot before it restarted`;
    return violationOf(
      'BallotsUnique',
      instance,
      text,
      [earlier.seq, seq],
      `${name}, which it had prepared before it restarted`,
    );
  }
  const saved = facts.rounds[node];
  if (saved !== undefined && ballot.round <= saved.round) return null;
  const text = `${prepareName(node, instance, ballot)}, but the highest round on its disk is ${saved?.round ?? 0}`;
  return violationOf('BallotsUnique', instance, text, [...(saved ? [saved.seq] : []), seq]);
}

function prepareName(node: NodeId, instance: number, ballot: Ballot): string {
  return `n${node} prepared ${formatBallot(ballot)} in instance ${instance}`;
}

export function onAccept(facts: PaxosFacts, seq: number, node: NodeId, message: Accept): Violation | null {
  const { instance, ballot } = message;
  const record = instanceOf(facts, instance);
  if (record === null) return null;
  const clash = checkOneValue(record, seq, node, 'proposed', message);
  if (clash !== null) return both(clash, checkSafe(facts, record, seq, node, message));
  const proposal = ballotOf(record, ballot).value!;
  // The same proposal goes to every acceptor, so only the first copy is checked.
  if (proposal.judged) return null;
  proposal.judged = true;
  return checkSafe(facts, record, seq, node, message);
}

function checkSafe(
  facts: PaxosFacts,
  record: InstanceFacts,
  seq: number,
  node: NodeId,
  { instance, ballot, value }: Accept,
): Violation | null {
  const shown = ballotOf(record, ballot).promises;
  if (showsSafeAt(shown, facts.configs[node]!, value)) return null;
  const reports = shown.map((p) => `n${p.node} reported ${formatVote(p.acceptedBallot, p.acceptedValue)}`);
  const proposed = `n${node} proposed ${formatVote(ballot, value)} in instance ${instance}, but no quorum of promises shows`;
  const text = `${proposed} that it is safe: ${reports.join(', ') || 'there are no promises'}`;
  const ofEngine3 = `${proposed} it safe: ${reports.join(', ') || 'there are none'}`;
  return violationOf('ShowsSafeAt', instance, text, [...shown.map((promise) => promise.seq), seq], ofEngine3);
}

/** Whether some phase-1 quorum of promises reports no vote, or the value as its highest (TLA+ `ShowsSafeAt`). */
function showsSafeAt(promises: readonly PromiseFact[], { config, acceptors }: ConfigFact, value: string): boolean {
  const upTo = (limit: Ballot): NodeId[] => {
    const nodes: NodeId[] = [];
    for (const { node, acceptedBallot } of promises) if (compareBallots(acceptedBallot, limit) <= 0) nodes.push(node);
    return nodes;
  };
  if (isQuorum(config.quorum, 1, acceptors, upTo(NO_BALLOT))) return true;
  return promises.some(
    ({ acceptedBallot, acceptedValue }) =>
      isBallot(acceptedBallot) &&
      acceptedValue === value &&
      isQuorum(config.quorum, 1, acceptors, upTo(acceptedBallot)),
  );
}

export function checkOneValue(
  record: InstanceFacts,
  seq: number,
  node: NodeId,
  did: 'proposed' | 'accepted',
  { instance, ballot, value }: Accept | Accepted,
): Violation | null {
  const known = ballotOf(record, ballot);
  const first = known.value;
  if (first === null) {
    known.value = { ballot, value, node, did, seq, judged: false };
    return null;
  }
  if (first.value === value) return null;
  const other = `n${first.node} ${first.did} ${formatVote(ballot, first.value)}`;
  const text = `n${node} ${did} ${formatVote(ballot, value)} in instance ${instance}, but ${other}`;
  return violationOf('OneValuePerBallot', instance, text, [first.seq, seq]);
}
