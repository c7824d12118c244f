/**
 * The live checker for the Multi-Paxos invariants (*Paxos Made Simple*, sections 2 and 3), named as for single-decree
 * Paxos. It sees only inputs and effects, never a server's memory. A message counts once sent, even if it is lost. Each
 * fact costs time linear in the number of servers, or of slots that it mentions.
 */
import type { Check, Checker, Fact, Violation } from '#protocols/kit/proofs/checker.ts';
import { both } from '#protocols/kit/proofs/violation.ts';
import { isClient } from '#protocols/kit/protocol.ts';
import type { Input, NodeId } from '#protocols/kit/protocol.ts';
import type { MultiPaxosConfig, MultiPaxosRequest } from '../machine/config.ts';
import { forkFacts, createFacts, serverOf } from './facts.ts';
import type { MultiPaxosFacts } from './facts.ts';
import { onAccepted, onAlive, onGiven, onPromise, onSave, onStart } from './invariants-acceptor.ts';
import { clientChecks, onInvoke, onReturn } from '#protocols/log-service/client/checks.ts';
import { onApply, onChosen, onLearned, onMembers, onUpTo } from './invariants-log.ts';
import { onPrepare, onPromised, onProposal } from './invariants-proposer.ts';
import type { MultiPaxosMessage } from '../machine/messages.ts';

export const invariants: readonly Check[] = [
  { name: 'Agreement', meaning: 'At most one command is chosen in a slot.' },
  { name: 'Validity', meaning: 'Only an operation that a client asked for is chosen.' },
  {
    name: 'ChosenByQuorum',
    meaning:
      'A command counts as chosen only if a phase-2 quorum of the slot’s members accepted it in the same ballot.',
  },
  { name: 'ChosenStays', meaning: 'Once a command is chosen in a slot, every higher ballot proposes it there.' },
  {
    name: 'ShowsSafe',
    meaning: 'A command is proposed in a slot only if a quorum of promises for its ballot shows that it is safe there.',
  },
  {
    name: 'NoOpOnlyInGaps',
    meaning: 'A no-op is proposed only where no promise reported a vote, or the highest reported vote was a no-op.',
  },
  { name: 'OneValuePerBallot', meaning: 'A ballot proposes at most one command in each slot.' },
  { name: 'BallotsUnique', meaning: 'No ballot is used twice, even after a restart: its round is saved first.' },
  { name: 'P1a', meaning: 'An acceptor accepts a ballot only if it has not promised a higher one.' },
  {
    name: 'PromiseTruthful',
    meaning: 'A promise is saved before it is sent, and reports every vote in the slots that it was asked about.',
  },
  {
    name: 'VoteDurable',
    meaning: 'A vote is saved before it is sent, and stays until its slot is in a snapshot.',
  },
  { name: 'PromisedNeverFalls', meaning: 'An acceptor’s promised ballot never decreases, even after a restart.' },
  {
    name: 'OnlyMembersVote',
    meaning: 'Only a slot’s members may promise and vote, each with the disk that it had when it joined.',
  },
  {
    name: 'AppliedInOrder',
    meaning: 'The log is applied slot by slot, without gaps, and only as far as it is chosen.',
  },
  { name: 'SameState', meaning: 'Snapshots of the same slots are identical on every server.' },
  ...clientChecks,
];

export const multipaxosInvariants: Checker<MultiPaxosFacts, MultiPaxosMessage, MultiPaxosConfig, MultiPaxosRequest> = {
  checks: invariants,
  reads: ['prepare', 'promise', 'accept', 'accepted', 'alive', 'decide', 'heartbeat', 'prevoted', 'learned'],
  hears: ['promise'],
  create: createFacts,
  seed: onGiven,
  observe,
  fork: forkFacts,
};

function observe(facts: MultiPaxosFacts, fact: Fact<MultiPaxosMessage, MultiPaxosRequest>): Violation | null {
  const { seq, node } = fact;
  if ('input' in fact) return isClient(node) ? null : onInput(facts, seq, node, fact.input);
  const { effect } = fact;
  switch (effect.type) {
    case 'save':
      return onSave(facts, seq, node, effect.records);
    case 'send':
      return isClient(node) ? null : onSend(facts, seq, node, effect.message);
    case 'chosen':
      return onChosen(facts, seq, node, effect);
    case 'apply':
      return onApply(facts, seq, node, effect);
    case 'members':
      return onMembers(facts, seq, node, effect);
    case 'invoke':
      return onInvoke(facts, seq, node, effect);
    case 'return':
      return onReturn(facts, seq, node, effect);
    default:
      return null;
  }
}

function onInput(
  facts: MultiPaxosFacts,
  seq: number,
  node: NodeId,
  input: Input<MultiPaxosMessage, MultiPaxosRequest>,
): Violation | null {
  if (input.type === 'start') return onStart(facts, seq, node, input.stored);
  if (input.type === 'request' && input.request.type === 'configure')
    serverOf(facts, node).config = input.request.config;
  if (input.type === 'message' && input.message.type === 'promise')
    onPromised(facts, seq, node, input.from, input.message);
  return null;
}

function onSend(facts: MultiPaxosFacts, seq: number, node: NodeId, message: MultiPaxosMessage): Violation | null {
  switch (message.type) {
    case 'prepare':
      return onPrepare(facts, seq, node, message);
    case 'promise':
      return onPromise(facts, seq, node, message);
    case 'accept':
      return both(
        onProposal(facts, seq, node, message.slot, message.ballot, message.command),
        onUpTo(facts, seq, node, message.upTo),
      );
    case 'accepted':
      return onAccepted(facts, seq, node, message);
    case 'alive':
      return onAlive(facts, seq, node, message);
    case 'decide':
    case 'heartbeat':
    case 'prevoted':
      return onUpTo(facts, seq, node, message.upTo);
    case 'learned':
      return onLearned(facts, seq, node, message.items);
    default:
      return null;
  }
}
