/**
 * The checkers' fast path for the common case: an instance with one value and one ballot. A compact record of event
 * numbers stands in for both checkers' state, and is expanded as soon as anything else happens in the instance.
 *
 * A fact is accepted only if both checkers would accept it. test/property/shortcuts.property.test.ts compares the two
 * paths.
 */
import { NO_BALLOT } from '../../paxos-family/ballot.ts';
import { getBounded } from '#util/bounded.ts';
import type { Fact, Shortcut } from '#kit/proofs/checker.ts';
import type { Reader } from '#util/codec.ts';
import { ENGINE_VOTES } from '#kit/engine.ts';
import { nodesIn, numberedKeyIn, skipText } from '#util/packed.ts';
import { pagedEntries } from '#util/paged.ts';
import { NODES_MAX, type NodeId, type Saved } from '#kit/protocol.ts';
import { isQuorumMask } from '#kit/votes/quorum.ts';
import { NO_EVENT } from '#kit/proofs/violation.ts';
import { NONE, numberOf, proposerOf, roundOf } from '../../paxos-family/conformance/state.ts';
import type { PaxosRequest } from '../machine/config.ts';
import type { PaxosMessage } from '../machine/messages.ts';
import { SLOT_KEY } from '../machine/state.ts';
import * as conformance from './conformance.ts';
import * as invariants from './facts.ts';
import { recordKindIn, roundIn } from './packed-records.ts';

/** Offsets into `events`. The instance's events come first, then `EVENTS` entries per node. */
const ASKED = 0;
const PREPARED = 1;
const PROPOSED = 2;
const PROMISE_SAVED = 0;
const PROMISE_SENT = 1;
const VOTE_SAVED = 2;
/** The offset of the latest repeated save of the same vote. */
const VOTE_SAVED_AGAIN = 3;
const VOTE_SENT = 4;
const EVENTS = 5;
const NO_EVENTS = new Array<number>((NODES_MAX + 1) * EVENTS).fill(NO_EVENT);

interface SingleBallot {
  /** The fork of the invariants' facts that may mutate this record. Other forks copy it first. */
  readonly owner: object;
  readonly instance: number;
  readonly value: string;
  /** The instance's only ballot; `NONE` until the prepare. */
  ballot: number;
  /** Bit masks of the nodes with a saved promise, a sent promise and a saved vote. */
  promisesSaved: number;
  promisesSent: number;
  votes: number;
  isChosen: boolean;
  /** Event numbers, or `NO_EVENT`. */
  readonly events: number[];
}

interface CheckerStates {
  readonly 0: invariants.PaxosFacts;
  readonly 1: conformance.PaxosConformance;
}

export const singleBallots: Shortcut<PaxosMessage, PaxosRequest> = {
  accepts: (facts, fact) => accepts(facts as unknown as CheckerStates, fact),
  acceptsRecord: (facts, seq, node, record) => savePacked(facts as unknown as CheckerStates, seq, node, record),
  acceptsChosen: (facts, node, fields) => learn(facts as unknown as CheckerStates, node, fields),
  expand: (facts) => expandAll(facts as unknown as CheckerStates),
};

function accepts(both: CheckerStates, fact: Fact<PaxosMessage, PaxosRequest>): boolean {
  if (both[0].engine < ENGINE_VOTES) return false;
  const { seq, node } = fact;
  if ('input' in fact) {
    const { input } = fact;
    if (input.type === 'request' && input.request.type === 'propose') {
      const { instance, value } = input.request;
      return ask(both, seq, instance, value) || expandInstance(both, instance);
    }
    // A restart or a reconfiguration affects every instance.
    expandAll(both);
    return false;
  }
  const { effect } = fact;
  switch (effect.type) {
    case 'save':
      return save(both, seq, node, effect.records);
    case 'send':
      return send(both, seq, node, effect.message);
    case 'chosen':
      return expandInstance(both, effect.slot);
    default:
      return false;
  }
}

function isSingle(record: object | undefined): record is SingleBallot {
  return record !== undefined && 'events' in record;
}

/** Returns an instance's writable compact record; `null` if the instance is new or already expanded. */
function singleAt(both: CheckerStates, instance: number): SingleBallot | null {
  const { 0: own, 1: other } = both;
  const known: object | undefined = getBounded(own.instances, instance);
  if (!isSingle(known)) return null;
  // The conformance checker may have evicted the instance.
  if (known.ballot !== NONE && (getBounded(other.instances, instance) as object | undefined) !== known) return null;
  const { owner } = own.instances.records;
  if (known.owner === owner) return known;
  const copy = { ...known, owner, events: known.events.slice() };
  invariants.remember(own, instance, copy as never);
  if (copy.ballot !== NONE) conformance.remember(other, instance, copy as never);
  return copy;
}

function ask({ 0: own }: CheckerStates, seq: number, instance: number, value: string): boolean {
  const known: object | undefined = getBounded(own.instances, instance);
  if (known !== undefined) return isSingle(known) && known.value === value;
  if (invariants.isForgotten(own, instance)) return false;
  const events = NO_EVENTS.slice(0, (own.nodes.at(-1)! + 1) * EVENTS);
  events[ASKED] = seq;
  const { owner } = own.instances.records;
  const fresh: SingleBallot = {
    owner,
    instance,
    value,
    ballot: NONE,
    promisesSaved: 0,
    promisesSent: 0,
    votes: 0,
    isChosen: false,
    events,
  };
  invariants.remember(own, instance, fresh as never);
  return true;
}

function send(both: CheckerStates, seq: number, node: NodeId, message: PaxosMessage): boolean {
  const { type, instance } = message;
  if (type !== 'prepare' && type !== 'promise' && type !== 'accept' && type !== 'accepted') return true;
  const single = singleAt(both, instance);
  if (single === null) return expandInstance(both, instance);
  const ballot = numberOf(message.ballot);
  if (type === 'prepare') return prepare(both, single, seq, node, ballot) || expandInstance(both, instance);
  if (ballot !== single.ballot || ballot === NONE) return expandInstance(both, instance);
  const { events } = single;
  const bit = 1 << node;
  switch (type) {
    case 'promise':
      if (
        numberOf(message.acceptedBallot) !== NONE ||
        (single.promisesSaved & bit) === 0 ||
        (single.promisesSent & bit) !== 0
      )
        break;
      single.promisesSent |= bit;
      events[node * EVENTS + PROMISE_SENT] = seq;
      return true;
    case 'accept':
      if (message.value !== single.value || node !== proposerOf(ballot)) break;
      if (events[PROPOSED] !== NO_EVENT) return true;
      if (!isSafe(both, single, node)) break;
      events[PROPOSED] = seq;
      return true;
    case 'accepted':
      if (message.value !== single.value || (single.votes & bit) === 0) break;
      if (events[node * EVENTS + VOTE_SENT] === NO_EVENT) events[node * EVENTS + VOTE_SENT] = seq;
      return true;
  }
  return expandInstance(both, instance);
}

/** Checks BallotsUnique and Phase1a for a prepare. */
function prepare(
  { 0: own, 1: other }: CheckerStates,
  single: SingleBallot,
  seq: number,
  node: NodeId,
  ballot: number,
): boolean {
  const { instance } = single;
  const saved = own.rounds[node];
  if (ballot === NONE || proposerOf(ballot) !== node || saved === undefined || roundOf(ballot) > saved.round)
    return false;
  // The same prepare goes to each acceptor in turn.
  if (single.ballot !== NONE) return single.ballot === ballot;
  if (getBounded(other.instances, instance) !== undefined || conformance.isForgotten(other, instance)) return false;
  conformance.remember(other, instance, single as never);
  single.ballot = ballot;
  single.events[PREPARED] = seq;
  return true;
}

/** ShowsSafeAt and Phase2a: a quorum has promised, and no acceptor has voted yet. */
function isSafe(
  { 0: own, 1: other }: CheckerStates,
  { promisesSaved, promisesSent }: SingleBallot,
  node: NodeId,
): boolean {
  const { config, acceptors } = own.configs[node]!;
  if (!isQuorumMask(config.quorum, 1, acceptors, promisesSent)) return false;
  const { quorum, electorate } = conformance.configAt(other, node);
  return isQuorumMask(quorum, 1, electorate.nodes, promisesSaved);
}

function save(both: CheckerStates, seq: number, node: NodeId, records: readonly Saved[]): boolean {
  const slots = conformance.readSlots(records);
  if (slots.length === 1 && records.length === 1 && saveSlot(both, seq, node, slots[0]!)) return true;
  for (const { instance } of slots) expandInstance(both, instance);
  return false;
}

function savePacked(both: CheckerStates, seq: number, node: NodeId, record: Reader): boolean {
  const instance = numberedKeyIn(record, SLOT_KEY);
  if (instance < 0) {
    const round = roundIn(record);
    if (round >= 0) both[0].rounds[node] = { round, seq };
    return round >= 0;
  }
  const single = singleAt(both, instance);
  const recordKind =
    single === null || single.ballot === NONE ? null : recordKindIn(record, single.ballot, single.value);
  return recordKind !== null && savePromiseOrVote(both, single!, seq, node, recordKind);
}

function saveSlot(
  both: CheckerStates,
  seq: number,
  node: NodeId,
  { instance, promised, accepted, value }: conformance.SavedSlot,
): boolean {
  const single = singleAt(both, instance);
  if (single === null || promised === NONE || promised !== single.ballot) return false;
  if (accepted === NONE) return savePromiseOrVote(both, single, seq, node, 'promise');
  return accepted === promised && value === single.value && savePromiseOrVote(both, single, seq, node, 'vote');
}

function savePromiseOrVote(
  both: CheckerStates,
  single: SingleBallot,
  seq: number,
  node: NodeId,
  recordKind: 'promise' | 'vote',
): boolean {
  const { events } = single;
  const bit = 1 << node;
  const at = node * EVENTS;
  if (recordKind === 'promise') {
    if (((single.promisesSaved | single.votes) & bit) !== 0) return false;
    single.promisesSaved |= bit;
    events[at + PROMISE_SAVED] = seq;
    return true;
  }
  if (events[PROPOSED] === NO_EVENT) return false;
  if ((single.votes & bit) !== 0) {
    events[at + VOTE_SAVED_AGAIN] = seq;
    return true;
  }
  single.votes |= bit;
  events[at + VOTE_SAVED] = seq;
  if (!single.isChosen) {
    const { config, acceptors } = both[0].configs[node]!;
    single.isChosen = isQuorumMask(config.quorum, 2, acceptors, single.votes);
  }
  return true;
}

function learn(both: CheckerStates, node: NodeId, fields: Reader): boolean {
  const single = singleAt(both, fields.uint());
  if (single === null || !single.isChosen || !skipText(fields, single.value)) return false;
  if (numberOf({ round: fields.uint(), node: fields.byte() }) !== single.ballot) return false;
  const counted = nodesIn(fields);
  if ((counted & ~single.votes) !== 0) return false;
  const { config, acceptors } = both[0].configs[node]!;
  return isQuorumMask(config.quorum, 2, acceptors, counted === 0 ? single.votes : counted);
}

/** Expands an instance's compact record for both checkers. Returns false, so that they observe the fact. */
function expandInstance({ 0: own, 1: other }: CheckerStates, instance: number): false {
  const known: object | undefined = getBounded(own.instances, instance);
  if (isSingle(known)) invariants.remember(own, instance, factsOf(own, known));
  const same: object | undefined = getBounded(other.instances, instance);
  if (isSingle(same)) conformance.remember(other, instance, stateOf(other, same));
  return false;
}

function expandAll(both: CheckerStates): void {
  for (const { instances } of [both[0], both[1]]) {
    for (const [instance, known] of [...pagedEntries<object>(instances.records)])
      if (isSingle(known)) expandInstance(both, instance);
  }
}

function factsOf(
  { instances, configs, incarnations }: invariants.PaxosFacts,
  { value, ballot: number, events }: SingleBallot,
): invariants.InstanceFacts {
  const facts = invariants.createInstance(instances.records.owner);
  facts.wanted.push({ value, seq: events[ASKED]! });
  if (number === NONE) return facts;
  const proposer = proposerOf(number);
  const ballot = { round: roundOf(number), node: proposer };
  facts.prepared.push({ ballot, node: proposer, incarnation: incarnations[proposer] ?? 0, seq: events[PREPARED]! });
  const promises = nodesWithEvent(events, PROMISE_SENT);
  for (let i = 0; i < promises.nodes.length; i++) {
    facts.promises.push({
      node: promises.nodes[i]!,
      ballot,
      acceptedBallot: NO_BALLOT,
      acceptedValue: '',
      seq: promises.seqs[i]!,
    });
  }
  const proposed = events[PROPOSED]!;
  if (proposed !== NO_EVENT)
    facts.values.push({ ballot, value, node: proposer, did: 'proposed', seq: proposed, judged: true });
  for (let node = 1; node * EVENTS < events.length; node++) {
    const at = node * EVENTS;
    const promiseSent = events[at + PROMISE_SENT]!;
    const voteSaved = events[at + VOTE_SAVED]!;
    const voteSent = events[at + VOTE_SENT]!;
    const savedSeq = Math.max(events[at + PROMISE_SAVED]!, voteSaved, events[at + VOTE_SAVED_AGAIN]!);
    if (savedSeq === NO_EVENT) continue;
    const toldSeq =
      promiseSent === NO_EVENT || voteSent === NO_EVENT
        ? Math.max(promiseSent, voteSent)
        : Math.min(promiseSent, voteSent);
    const votes = voteSaved === NO_EVENT ? [] : [{ ballot, value, seq: voteSaved, certain: voteSent !== NO_EVENT }];
    facts.acceptors[node] = {
      saved: ballot,
      savedSeq,
      told: toldSeq === NO_EVENT ? NO_BALLOT : ballot,
      toldSeq,
      votes,
    };
  }
  const { nodes: voters, seqs } = nodesWithEvent(events, VOTE_SAVED);
  if (voters.length > 0) facts.tallies.push({ ballot, value, voters, seqs });
  const enough = quorumIn(voters, (voted, last) =>
    isQuorumMask(configs[last]!.config.quorum, 2, configs[last]!.acceptors, voted),
  );
  if (enough > 0) facts.chosen = { ballot, value, by: voters.slice(0, enough), seqs: seqs.slice(0, enough) };
  return facts;
}

function stateOf(
  facts: conformance.PaxosConformance,
  { value, ballot, events }: SingleBallot,
): conformance.InstanceState {
  const state = conformance.createInstance(facts.instances.records.owner);
  const [promises, votes] = [nodesWithEvent(events, PROMISE_SAVED), nodesWithEvent(events, VOTE_SAVED)];
  const idsOf = (nodes: readonly NodeId[]): number[] => nodes.map(conformance.idOf);
  state.phase1.prepared.push({ ballot, seq: events[PREPARED]!, acceptors: idsOf(promises.nodes), seqs: promises.seqs });
  const first = (node: NodeId): number =>
    Math.max(events[node * EVENTS + PROMISE_SAVED]!, 0) || events[node * EVENTS + VOTE_SAVED]!;
  for (const node of [...new Set([...promises.nodes, ...votes.nodes])].sort((a, b) => first(a) - first(b))) {
    state.phase1.maxBal.push({
      acceptor: conformance.idOf(node),
      ballot,
      seq: Math.max(events[node * EVENTS + PROMISE_SAVED]!, events[node * EVENTS + VOTE_SAVED]!),
    });
  }
  if (events[PROPOSED] === NO_EVENT) return state;
  const proposal = { ballot, value, seq: events[PROPOSED]!, acceptors: idsOf(votes.nodes), seqs: votes.seqs };
  state.phase2.proposals.push(proposal);
  const { quorum, electorate } = conformance.configAt(facts, proposerOf(ballot));
  const enough = quorumIn(votes.nodes, (voted) => isQuorumMask(quorum, 2, electorate.nodes, voted));
  if (enough > 0)
    state.phase2.chosen = {
      ...proposal,
      acceptors: proposal.acceptors.slice(0, enough),
      seqs: proposal.seqs.slice(0, enough),
    };
  return state;
}

function nodesWithEvent(
  events: readonly number[],
  kind: number,
): { readonly nodes: NodeId[]; readonly seqs: number[] } {
  const nodes: NodeId[] = [];
  const seqs: number[] = [];
  for (let node = 1; node * EVENTS < events.length; node++) {
    const seq = events[node * EVENTS + kind]!;
    if (seq === NO_EVENT) continue;
    let at = seqs.length;
    for (; at > 0 && seqs[at - 1]! > seq; at--) [seqs[at], nodes[at]] = [seqs[at - 1]!, nodes[at - 1]!];
    [seqs[at], nodes[at]] = [seq, node];
  }
  return { nodes, seqs };
}

/** Returns the length of the shortest prefix of `voters` that is a quorum; 0 if there is none. */
function quorumIn(voters: readonly NodeId[], isQuorum: (voted: number, last: NodeId) => boolean): number {
  let voted = 0;
  return voters.findIndex((node) => isQuorum((voted |= 1 << node), node)) + 1;
}
