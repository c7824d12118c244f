/**
 * Raft's invariants, checked event by event: the five properties in figure 3 of the paper, plus the guarantees of the
 * disk and the client service. The checker sees only inputs and effects, never a server's memory.
 */
import type { Check, Checker, Violation } from '#protocols/kit/proofs/checker.ts';
import { both, checksOn } from '#protocols/kit/proofs/violation.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { clientChecks } from '#protocols/log-service/client/checks.ts';
import { logObserver } from '../../log-family/checks/observer.ts';
import type { RaftConfig, RaftRequest } from '../machine/config.ts';
import type { RaftMessage } from '../machine/messages.ts';
import { commits } from './commits.ts';
import { onAppended, onGiven, onSave, onStart } from './disks.ts';
import { onLead, onTerm, onVoteGiven } from './elections.ts';
import { forkFacts, createFacts, type RaftFacts } from './facts.ts';

export const invariants: readonly Check[] = [
  { name: 'ElectionSafety', meaning: 'At most one leader is elected in a term.' },
  { name: 'LeaderAppendOnly', meaning: 'A leader never overwrites or deletes an entry of its log; it only appends.' },
  { name: 'LogMatching', meaning: 'If two logs have the same term at an index, they are identical up to that index.' },
  { name: 'LeaderCompleteness', meaning: 'A committed entry is in the log of every leader of a later term.' },
  { name: 'StateMachineSafety', meaning: 'No two servers apply different entries at one index.' },
  {
    name: 'CommittedByMajority',
    meaning:
      'An entry is committed only when a majority has saved it, or a later entry, during the term that created that entry.',
  },
  { name: 'Validity', meaning: 'Only an operation that a client asked for is committed.' },
  {
    name: 'OneVotePerTerm',
    meaning:
      'A server votes for at most one candidate per term, even across restarts, and saves the vote before sending it.',
  },
  {
    name: 'TermNeverFalls',
    meaning: 'A server’s term never decreases, even across restarts, and is saved before it is announced.',
  },
  {
    name: 'EntriesDurable',
    meaning:
      'An entry is saved before it is acknowledged, and is kept until a later leader overwrites it or a snapshot covers it.',
  },
  {
    name: 'ChangeAfterOwnEntry',
    meaning: 'A leader changes the members only after an entry of its own term is committed.',
  },
  { name: 'AppliedInOrder', meaning: 'The log is applied entry by entry, without gaps.' },
  { name: 'SameState', meaning: 'Snapshots taken at the same index are identical on every server.' },
  ...clientChecks,
];

export const raftInvariants: Checker<RaftFacts, RaftMessage, RaftConfig, RaftRequest> = {
  checks: invariants,
  reads: [
    'pre-voted',
    'request-vote',
    'vote',
    'refuse',
    'append-entries',
    'appended',
    'mismatch',
    'heartbeat',
    'alive',
    'install-snapshot',
  ],
  ...logObserver({ ...commits, onStart, onSave, onSend, onLead }),
  create: createFacts,
  seed: onGiven,
  fork: forkFacts,
};

function onSend(facts: RaftFacts, seq: number, node: NodeId, message: RaftMessage, to: NodeId): Violation | null {
  switch (message.type) {
    case 'vote':
    case 'appended': {
      const violation =
        message.type === 'vote'
          ? onVoteGiven(facts, seq, node, to, message.term)
          : onAppended(facts, seq, node, message);
      return checksOn(facts, violation) ? both(violation, onTerm(facts, seq, node, message.term)) : violation;
    }
    case 'request-vote':
    case 'append-entries':
    case 'heartbeat':
    case 'alive':
    case 'refuse':
    case 'mismatch':
    case 'install-snapshot':
      return onTerm(facts, seq, node, message.term);
    case 'pre-voted':
      return onTerm(facts, seq, node, message.own);
    default:
      return null;
  }
}
