/**
 * Infers the promises and votes of a node that calls its own acceptor, and sends itself no message. Such a node may also
 * never vote for its own proposals, so a label is inferred only once the node relies on it. The rules then judge it like
 * any other, so an inference cannot make an unsafe history pass.
 */
import { ENGINE_FORGETS_NOTHING, ENGINE_PROGRAM_SHAPES } from '#protocols/kit/engine.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { getSorted, withSorted } from '#util/sorted-map.ts';
import type { PuppetTurn } from '../turn.ts';
import { ballotKey, type OwnBallot } from './ballot.ts';
import { skipsPhaseOne, type BallotLabel, type LabelKind, type LearnedLabel } from './label.ts';
import { allowing } from './rules.ts';
import { ballotId, type OwnAcceptor } from './state.ts';
import { sizesOf } from './stated-quorums.ts';

/** Number of labels in the lists of an instance that are searched by ballot, which is slow. */
const KEPT_MAX = 64;
const NOTHING: OwnAcceptor = { said: [], heard: [], possible: [] };

const keyOf = (own: OwnBallot | undefined): string => (own ? ballotKey(own.ballot) : '');
const byBallot = (a: OwnBallot, b: OwnBallot): number => (keyOf(a) < keyOf(b) ? -1 : 1);
const isSameVote = (a: Partial<BallotLabel>, b: Partial<BallotLabel>) => a.ballot === b.ballot && a.value === b.value;
const appended = <T>(list: readonly T[], one: T): T[] => [...list.slice(1 - KEPT_MAX), one];

const forgets = ({ state }: PuppetTurn): boolean => state.setup.engine < ENGINE_FORGETS_NOTHING;

/** Appends a promise or vote. The last vote stays however many promises follow, because each of them reports it. */
function withSaid(turn: PuppetTurn, said: readonly BallotLabel[], label: BallotLabel): BallotLabel[] {
  const latest = appended(said, label);
  const vote = forgets(turn) ? undefined : said.findLast(({ is }) => is === 'accepted');
  return vote === undefined || latest.includes(vote) ? latest : [vote, ...latest];
}

function tellsItself({ port }: PuppetTurn, is: LabelKind): boolean {
  return port.shared.paxos.toItself.includes(is);
}

function infers(turn: PuppetTurn): boolean {
  const isExplicit = (['promise', 'accept', 'accepted'] as const).every((is) => tellsItself(turn, is));
  return turn.state.setup.engine >= ENGINE_PROGRAM_SHAPES && !isExplicit;
}

function acceptorOf({ state, port }: PuppetTurn, instance: string): OwnAcceptor {
  return getSorted(port.shared.paxos.acceptors, `${state.setup.node} ${instance}`) ?? NOTHING;
}

function change(turn: PuppetTurn, instance: string, changes: Partial<OwnAcceptor>): void {
  const { paxos } = turn.port.shared;
  const key = `${turn.state.setup.node} ${instance}`;
  paxos.acceptors = withSorted(paxos.acceptors, key, { ...acceptorOf(turn, instance), ...changes });
}

/**
 * Notes what a step has heard, and which kinds of message the program sends to itself.
 * @param from the sender of the step's message, if any
 */
export function beginStep(turn: PuppetTurn, from: NodeId | null, labels: readonly BallotLabel[]): void {
  if (!infers(turn)) return;
  const { state, port, out, cause } = turn;
  const { paxos } = port.shared;
  const sent = out.flatMap((one) => (one.type === 'send' && one.to === state.setup.node && one.message.labels) || []);
  const own = labels.filter(({ how }) => how === 'own').map(({ is }) => is);
  // A program that labels its own votes needs no inference for its proposals either.
  const kinds = [...sent.map(({ is }) => is), ...own, ...(own.includes('accepted') ? (['accept'] as const) : [])];
  paxos.toItself = [...new Set([...paxos.toItself, ...kinds])];
  for (const label of cause?.labels ?? []) {
    const { is, instance, ballot } = label;
    const [{ heard }, news] = [acceptorOf(turn, instance), { node: from!, label }];
    change(turn, instance, { heard: forgets(turn) ? appended(heard, news) : [...heard, news] });
    const isAnswered = labels.some(
      (one) => one.instance === instance && one.ballot === ballot && (one.is === 'accepted' || one.is === 'nack'),
    );
    // Its vote may have gone straight to its own learner.
    if (is === 'accept' && !isAnswered && !tellsItself(turn, 'accepted')) mayVote(turn, label);
  }
}

/** Whether the label is a proposal of a program that sends its proposals only to the other nodes. */
export function skipsItself(turn: PuppetTurn, { is, how }: BallotLabel): boolean {
  return is === 'accept' && how !== 'saved' && infers(turn) && !tellsItself(turn, 'accept');
}

function mayVote(turn: PuppetTurn, { instance, slot, ballot, rank, value }: BallotLabel): void {
  const { said, possible } = acceptorOf(turn, instance);
  const inferred = said.some((one) => one.is === 'promise' && keyOf(one) > ballotKey(ballot)) ? 'late' : 'in time';
  const vote = { is: 'accepted', instance, slot, ballot, rank, how: 'own', value: value!, inferred } as const;
  if (![...said, ...possible].some((one) => isSameVote(one, vote)))
    change(turn, instance, { possible: appended(possible, vote) });
}

/** Takes a label of the node itself. */
export function noteSaid(turn: PuppetTurn, label: BallotLabel): void {
  const { is, instance, vote } = label;
  if (label.skipsItself && label.how !== 'saved') mayVote(turn, label);
  if ((is !== 'promise' && is !== 'accepted') || !infers(turn)) return;
  const { said, possible } = acceptorOf(turn, instance);
  // A promise denies the votes between the one that it reports and its own ballot.
  const isSettled = (one: BallotLabel): boolean =>
    is === 'accepted'
      ? isSameVote(one, label)
      : !label.inferred && keyOf(vote) < keyOf(one) && keyOf(one) < keyOf(label);
  change(turn, instance, { said: withSaid(turn, said, label), possible: possible.filter((one) => !isSettled(one)) });
}

/** Takes back a label that a crash may have kept from leaving. */
export function unsay(turn: PuppetTurn, label: BallotLabel): void {
  if (!infers(turn)) return;
  change(turn, label.instance, { said: acceptorOf(turn, label.instance).said.filter((one) => one !== label) });
  if (label.is === 'accepted') mayVote(turn, label);
}

/** Returns the vote without a message that a promise reports, if the node can have cast it. */
export function voteReported(turn: PuppetTurn, { instance, vote }: BallotLabel): BallotLabel[] {
  return vote ? acceptorOf(turn, instance).possible.filter((one) => isSameVote(one, vote)) : [];
}

/** Returns the node's own promise, if a proposal needs it. */
export function promiseCounted(turn: PuppetTurn, proposal: BallotLabel): BallotLabel[] {
  const { is, how, instance, slot, ballot, rank, value, register } = proposal;
  if (is !== 'accept' || how === 'saved' || skipsPhaseOne(proposal) || !infers(turn) || tellsItself(turn, 'promise'))
    return [];
  const { node } = turn.state.setup;
  const { said, heard, possible } = acceptorOf(turn, instance);
  const inBallot = heard.filter(({ label }) => label.ballot === ballot);
  if (said.some((one) => one.is === 'promise' && one.ballot === ballot)) return [];
  if (tellsItself(turn, 'prepare') && !inBallot.some((one) => one.node === node)) return [];
  const { phase1 } = sizesOf(turn);
  const others = inBallot.filter(({ label }) => label.is === 'promise');
  const count = new Set(others.map((one) => one.node)).size;
  if (count < phase1 - 1 || (register ? count : allowing(others, value!)) >= phase1) return [];

  const highestOf = (votes: readonly BallotLabel[]) =>
    votes
      .filter((one) => keyOf(one) < keyOf(proposal))
      .sort(byBallot)
      .at(-1);
  const reporting = (last: BallotLabel | undefined): BallotLabel => {
    const vote = last && { ballot: last.ballot, rank: last.rank, value: last.value! };
    return { is: 'promise', instance, slot, ballot, rank, how: 'own', inferred: 'in time', ...(vote && { vote }) };
  };
  const votes = said.filter((one) => one.is === 'accepted');
  const fitting = possible.filter((one) => one.value === value && one.inferred === 'in time');
  const promises = [votes, [...votes, ...fitting]].map((all) => reporting(highestOf(all)));
  const promise = register
    ? promises[0]
    : promises.find((label) => allowing([...others, { node, label }], value!) >= phase1);
  if (promise === undefined) return count < phase1 ? [promises[0]!] : [];
  // The proposal shows that the node has cast no vote that would have forced another value.
  const reports = [promise, ...others.map(({ label }) => label)].flatMap(({ vote }) => vote ?? []);
  const forcing = keyOf(
    reports
      .filter((vote) => vote.value === value)
      .sort(byBallot)
      .at(-1),
  );
  const isDenied = (one: BallotLabel) => one.value !== value && forcing < keyOf(one) && keyOf(one) < keyOf(proposal);
  if (!register) change(turn, instance, { possible: possible.filter((one) => !isDenied(one)) });
  return [promise];
}

/** Returns the possible votes that would complete a quorum of those that the node has heard of. */
function lastOfQuorum(turn: PuppetTurn, instance: string): BallotLabel[] {
  const { heard, possible } = acceptorOf(turn, instance);
  const votersFor = (vote: BallotLabel) =>
    new Set(heard.flatMap(({ node, label }) => (showsVote(label, vote) ? node : [])));
  return possible.filter((vote) => vote.inferred === 'in time' && votersFor(vote).size === sizesOf(turn).phase2 - 1);
}

function showsVote(label: BallotLabel, vote: BallotLabel): boolean {
  return label.instance === vote.instance && isSameVote(label.is === 'accepted' ? label : (label.vote ?? {}), vote);
}

/** Returns the node's own vote, if it needs that to learn a value. */
export function voteCounted(turn: PuppetTurn, { instance, slot, value }: LearnedLabel): BallotLabel[] {
  const { state, port, cause } = turn;
  const votes = lastOfQuorum(turn, instance).filter((one) => one.value === value);
  const completed = votes.filter((vote) => cause?.labels?.some((one) => one.is === 'accepted' && showsVote(one, vote)));
  const mayBeTold =
    state.setup.config.instances === undefined
      ? cause !== null && cause.labels === undefined
      : getSorted(port.shared.paxos.choices, `${slot} ${value}`)?.isChosen;
  return (mayBeTold ? completed : [...lastOfCast(turn, instance, value), ...votes, ...completed]).slice(-1);
}

/**
 * Returns the possible votes that would complete a quorum of those cast, heard of or not. A node that counts wrongly may
 * be right by luck, and the value is then chosen. Only a node that was its own acceptor in phase 1 is taken to have voted.
 */
function lastOfCast(turn: PuppetTurn, instance: string, value: string): BallotLabel[] {
  const { state, port } = turn;
  const { said, possible } = acceptorOf(turn, instance);
  const votersFor = (vote: BallotLabel) =>
    state.setup.nodes.filter((node) => getSorted(port.shared.paxos.ballots, ballotId(vote, node))?.value === value);
  return possible
    .filter((vote) => vote.value === value && vote.inferred === 'in time')
    .filter(({ ballot }) => said.some((one) => one.is === 'promise' && one.ballot === ballot))
    .filter(
      (vote) => state.setup.config.instances !== undefined && votersFor(vote).length === sizesOf(turn).phase2 - 1,
    );
}

/**
 * Returns the node's own vote, if it completes a quorum in this step. Call before a message without labels leaves for a
 * third party: that may announce the value, and only the node's own steps can label its vote.
 */
export function voteAnnounced(turn: PuppetTurn, labels: readonly BallotLabel[]): BallotLabel[] {
  if (!infers(turn)) return [];
  const causes =
    sizesOf(turn).phase2 === 1
      ? labels.filter(({ is }) => is === 'accept')
      : (turn.cause?.labels ?? []).filter(({ is }) => is === 'accepted');
  return causes.flatMap((cause) => lastOfQuorum(turn, cause.instance).filter((vote) => isSameVote(vote, cause)));
}
