/**
 * The live checker for the Paxos invariants (*Paxos Made Simple*, section 2; named as in the TLA+ module `Paxos`). It
 * sees only inputs and effects, never a node's memory. A message counts once sent, even if it is lost.
 */
import type { Checker, Fact, Violation } from '#protocols/kit/proofs/checker.ts';
import type { Input, NodeId } from '#protocols/kit/protocol.ts';
import type { PaxosConfig, PaxosRequest } from '../machine/config.ts';
import { configFact, forkFacts, instanceOf, createFacts } from './facts.ts';
import type { PaxosFacts } from './facts.ts';
import { onAccepted, onGiven, onPromise, onSave, onStart } from './invariants-acceptor.ts';
import { onChosen } from './invariants-learner.ts';
import { onAccept, onPrepare } from './invariants-proposer.ts';
import type { PaxosMessage } from '../machine/messages.ts';

export const invariants = [
  { name: 'Agreement', meaning: 'At most one value is chosen in an instance.' },
  { name: 'Validity', meaning: 'Only a value that a client asked for is chosen.' },
  { name: 'ChosenByQuorum', meaning: 'A value is learned only if a phase-2 quorum accepted it in the same ballot.' },
  {
    name: 'ShowsSafeAt',
    meaning: 'A value is proposed only if a quorum of promises for its ballot shows that it is safe.',
  },
  { name: 'OneValuePerBallot', meaning: 'All proposals and votes in a ballot are for the same value.' },
  { name: 'BallotsUnique', meaning: 'No ballot is used twice, even after a restart: its round is saved first.' },
  { name: 'P1a', meaning: 'An acceptor accepts a ballot only if it has not promised a higher one.' },
  { name: 'PromiseTruthful', meaning: "A promise is saved before it is sent, and reports the acceptor's last vote." },
  { name: 'VoteDurable', meaning: 'A vote is saved before it is sent.' },
  { name: 'PromisedNeverFalls', meaning: 'An acceptor’s promised ballot never decreases, even after a restart.' },
] as const;

export const paxosInvariants: Checker<PaxosFacts, PaxosMessage, PaxosConfig, PaxosRequest> = {
  checks: invariants,
  reads: ['prepare', 'promise', 'accept', 'accepted'],
  sees: ['chosen'],
  create: createFacts,
  seed: onGiven,
  observe,
  fork: forkFacts,
};

function observe(facts: PaxosFacts, fact: Fact<PaxosMessage, PaxosRequest>): Violation | null {
  const { seq, node } = fact;
  if ('input' in fact) return onInput(facts, seq, node, fact.input);
  const { effect } = fact;
  switch (effect.type) {
    case 'save':
      return onSave(facts, seq, node, effect.records);
    case 'chosen':
      return onChosen(facts, seq, node, effect);
    case 'send':
      return onSend(facts, seq, node, effect.message);
    default:
      return null;
  }
}

function onSend(facts: PaxosFacts, seq: number, node: NodeId, message: PaxosMessage): Violation | null {
  switch (message.type) {
    case 'prepare':
      return onPrepare(facts, seq, node, message);
    case 'promise':
      return onPromise(facts, seq, node, message);
    case 'accept':
      return onAccept(facts, seq, node, message);
    case 'accepted':
      return onAccepted(facts, seq, node, message);
    default:
      return null;
  }
}

function onInput(
  facts: PaxosFacts,
  seq: number,
  node: NodeId,
  input: Input<PaxosMessage, PaxosRequest>,
): Violation | null {
  if (input.type === 'start') return onStart(facts, seq, node, input.stored);
  if (input.type !== 'request') return null;
  if (input.request.type === 'propose') {
    const { instance, value } = input.request;
    const record = instanceOf(facts, instance);
    if (record !== null && !record.wanted.some((one) => one.value === value)) record.wanted.push({ value, seq });
  } else if (input.request.type === 'configure' && input.request.config.roles.length === facts.nodes.length) {
    facts.configs[node] = configFact(facts.nodes, input.request.config);
  }
  return null;
}
