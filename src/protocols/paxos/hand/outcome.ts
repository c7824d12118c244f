/** Says in a line what the nodes made of a step. */
import { listText } from '#kit/face/listing.ts';
import type { NodeId } from '#kit/protocol.ts';
import { STEP_SLOT_DEFAULT, valueText, type OutcomeView, type Reaction, type TraceStep } from '#kit/trace.ts';
import { compareBallots, formatBallot, isBallot, type Ballot } from '../../paxos-family/ballot.ts';
import type { PaxosConfig } from '../machine/config.ts';
import type { Accept, PaxosMessage, Prepare } from '../machine/messages.ts';
import { NO_VALUE } from '../machine/proposer.ts';
import {
  ballotIn,
  ballotsIn,
  countText,
  defaultValue,
  isEnough,
  learningIn,
  namesText,
  neededText,
  ofType,
  tooFewPromises,
} from './ballots.ts';

type View = OutcomeView<PaxosConfig>;

/** What a node did. The verb gets an `s` if one node did it. */
type Deed = readonly [verb: string, rest: string];

const voteText = (value: string, ballot: Ballot): string => `${valueText(value)} in ${formatBallot(ballot)}`;

export function outcome(view: View, step: TraceStep, reactions: readonly Reaction[]): readonly string[] | null {
  const deeds = new Map<string, { readonly deed: Deed; readonly nodes: NodeId[] }>();
  // What a proposer or learner has is said once, as it stands after the step.
  const standings = new Map<string, string>();
  const proposerHas = (node: NodeId, instance: number, round: number) =>
    standings.set(`proposer ${node} ${round}`, proposerText(view, node, instance, round));
  for (const reaction of reactions) {
    const { node } = reaction;
    const message = reaction.input?.message as PaxosMessage | null | undefined;
    if (message?.type === 'prepare' || message?.type === 'accept') {
      const deed = acceptorDeed(view, reaction, message, step.type === 'prepare');
      const key = deed?.join() ?? '';
      if (deed !== null) deeds.set(key, { deed, nodes: [...(deeds.get(key)?.nodes ?? []), node] });
      if (deed?.[0] === 'accept') standings.set(`votes ${key}`, votesText(view, message));
    } else if (message?.type === 'promise') proposerHas(node, message.instance, message.ballot.round);
    else if (message?.type === 'accepted' || message?.type === 'learned')
      standings.set(`learner ${node}`, learnerText(view, node, message.instance));
    else if (message?.type === 'nack' && step.type !== 'prepare')
      standings.set(`nack ${node}`, `${view.name(node)} hears of the higher ballot ${formatBallot(message.promised)}.`);
    else if (message == null && step.type !== 'prepare') {
      const begun = reaction.sent.find(({ label }) => label === 'prepare')?.message as Prepare | undefined;
      if (begun) standings.set(`begun ${node}`, `${view.name(node)} begins ballot ${formatBallot(begun.ballot)}.`);
    }
  }
  const instance = ('slot' in step ? step.slot : undefined) ?? STEP_SLOT_DEFAULT;
  if (step.type === 'prepare' && view.isUp(step.node)) proposerHas(step.node, instance, step.round);
  if (step.type === 'learn')
    for (const node of step.nodes) standings.set(`learner ${node}`, learnerText(view, node, instance));
  if (step.type === 'accept' && step.to.length === 0) {
    const [first] = ofType(
      reactions.flatMap(({ sent }) => sent),
      'accept',
      instance,
    );
    if (first) standings.set('sent', `The accepts for ${voteText(first.message.value, first.message.ballot)} wait.`);
  }
  const sentences = [
    inventedText(view, step, reactions),
    ...[...deeds.values()].map(({ deed: [verb, rest], nodes }) => {
      return `${namesText(view, nodes)} ${verb}${nodes.length === 1 ? 's' : ''}${rest}.`;
    }),
    ...standings.values(),
  ].filter((sentence) => sentence !== '');
  return sentences.length === 0 ? null : sentences;
}

/** A first accept without a value is preceded by a request that sends nothing. */
function inventedText(view: View, step: TraceStep, [first, second]: readonly Reaction[]): string {
  if (step.type !== 'accept' || step.value !== undefined || first?.input !== null || first.sent.length > 0) return '';
  const value = defaultValue(step.node);
  const isSent = (second?.sent[0]?.message as Accept | undefined)?.value === value;
  return isSent ? `No step names a value for ${view.name(step.node)}, so it sends ${value}.` : '';
}

/** @param isHeard whether the proposer's own sentence covers a promise */
function acceptorDeed(view: View, { node, sent }: Reaction, message: Prepare | Accept, isHeard: boolean): Deed | null {
  const { instance, ballot } = message;
  const [vote] = ofType(sent, 'accepted', instance);
  if (vote !== undefined) return ['accept', ` ${voteText(vote.message.value, ballot)}`];
  const [promise] = ofType(sent, 'promise', instance);
  if (promise !== undefined) {
    if (isHeard && view.isUp(ballot.node)) return null;
    const { acceptedBallot, acceptedValue } = promise.message;
    const report = isBallot(acceptedBallot) ? `, reporting ${voteText(acceptedValue, acceptedBallot)}` : '';
    return ['promise', ` ${formatBallot(ballot)}${report}`];
  }
  const promised =
    ofType(sent, 'nack', instance)[0]?.message.promised ??
    view.voters(instance).find((voter) => voter.node === node)?.promised;
  if (promised == null) return ['ignore', ' it'];
  return compareBallots(promised, ballot) > 0
    ? ['refuse', `, having promised ${formatBallot(promised)}`]
    : ['ignore', ` it, having promised ${formatBallot(promised)} already`];
}

function votesText(view: View, { instance, ballot }: Prepare | Accept): string {
  const voters = view.votedIn(instance, ballot);
  if (voters.length === 0 || isEnough(view, 2, voters)) return '';
  return `That ballot has ${countText(voters.length, 'vote')}, and needs ${neededText(view, 2)}.`;
}

function proposerText(view: View, node: NodeId, instance: number, round: number): string {
  const held = ballotIn(view.standing(node), instance, round);
  const [name, ballot] = [view.name(node), formatBallot({ round, node })];
  if (held === undefined) return `${name} no longer works on ballot ${ballot}.`;
  if (held.value !== null) return `${name} has sent ${valueText(held.value)} in ${ballot}, and keeps to it.`;
  const place = ballotsIn(view.standing(node), instance).at(-1) === held ? '' : `In its earlier ballot ${ballot}, `;
  if (!isEnough(view, 1, held.promises)) return `${place}${tooFewPromises(view, node, held)}.`;
  const { highest, wanted } = held;
  if (highest === null)
    return `${place}${name} hears of no vote, and may send ${wanted === NO_VALUE ? 'any value' : valueText(wanted)}.`;
  const heard = [...held.reports, highest]
    .sort((a, b) => compareBallots(a.ballot, b.ballot))
    .map((report) => voteText(report.value, report.ballot));
  return `${place}${name} hears of ${listText([...new Set(heard)])}, and must send ${valueText(highest.value)}.`;
}

function learnerText(view: View, node: NodeId, instance: number): string {
  const { chosen, tallies } = learningIn(view.standing(node), instance);
  const name = view.name(node);
  if (chosen !== null) return `${name} knows that ${valueText(chosen)} is chosen.`;
  if (tallies.length === 0) return `${name} counts no vote.`;
  const counts = tallies.map(({ ballot, voters }) => `${countText(voters.length, 'vote')} in ${formatBallot(ballot)}`);
  return `${name} learns nothing yet: it has ${listText(counts)}, and needs ${neededText(view, 2)} in one ballot.`;
}
