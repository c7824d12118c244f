/**
 * ZAB's invariants, checked event by event: the properties in section 3 of the paper, plus the guarantees of the disk
 * and the client service. The checker sees only inputs and effects, never a server's memory.
 */
import type { Check, Checker, Violation } from '#protocols/kit/proofs/checker.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { clientChecks } from '#protocols/log-service/client/checks.ts';
import { logObserver } from '../../log-family/checks/observer.ts';
import type { ZabConfig, ZabRequest } from '../machine/config.ts';
import type { ZabMessage } from '../machine/messages.ts';
import { commits } from './commits.ts';
import { onAccepted, onAck, onSave, onStart } from './disks.ts';
import { forkFacts, createFacts, type ZabFacts } from './facts.ts';

export const invariants: readonly Check[] = [
  { name: 'Integrity', meaning: 'Only an operation that a client asked for is committed.' },
  { name: 'TotalOrder', meaning: 'Every server delivers transactions in the order of the history, without gaps.' },
  { name: 'Agreement', meaning: 'No two transactions are committed or delivered at the same index.' },
  {
    name: 'LocalPrimaryOrder',
    meaning: 'Every history holds an epoch’s transactions in the order that its leader proposed them, without gaps.',
  },
  {
    name: 'GlobalPrimaryOrder',
    meaning: 'In every history, the transactions of an earlier epoch come before those of a later one.',
  },
  {
    name: 'PrimaryIntegrity',
    meaning: 'An established leader has every transaction committed in earlier epochs.',
  },
  {
    name: 'CommittedHistory',
    meaning: 'A committed transaction is never removed or replaced.',
  },
  {
    name: 'CommittedByQuorum',
    meaning:
      'A transaction is delivered only after a quorum has saved it, in its own epoch or in a later epoch’s initial history.',
  },
  { name: 'OneLeaderPerEpoch', meaning: 'An epoch has one leader at most.' },
  {
    name: 'SameHistory',
    meaning: 'A server that enters an epoch has that epoch’s initial history.',
  },
  {
    name: 'EpochNeverFalls',
    meaning:
      'A server’s accepted and current epochs never decrease, even across restarts, and are saved before they are announced.',
  },
  {
    name: 'HistoryDurable',
    meaning: 'A transaction is saved before it is acknowledged, and is kept until a new leader’s history replaces it.',
  },
  {
    name: 'OneChangeAtATime',
    meaning: 'A leader proposes a membership change only after the previous one is committed.',
  },
  { name: 'SameState', meaning: 'Snapshots taken at the same index are identical on every server.' },
  ...clientChecks,
];

export const zabInvariants: Checker<ZabFacts, ZabMessage, ZabConfig, ZabRequest> = {
  checks: invariants,
  reads: ['new-epoch', 'ack-epoch', 'ack'],
  ...logObserver({ ...commits, onStart, onSave, onSend }),
  create: createFacts,
  fork: forkFacts,
};

function onSend(facts: ZabFacts, seq: number, node: NodeId, message: ZabMessage): Violation | null {
  switch (message.type) {
    case 'ack-epoch':
    case 'new-epoch':
      return onAccepted(facts, seq, node, message.epoch);
    case 'ack':
      return onAck(facts, seq, node, message);
    default:
      return null;
  }
}
