/**
 * Says in a line what the nodes made of a step.
 *
 * A new sentence needs a rule that checks it, in test/property/protocols/paxos/traces/sentences.ts. Update the
 * recorded outcomes that it changes with Vitest's `-u`.
 */
import { refusalReasonsText, type Chance } from '#protocols/kit/face/chance.ts';
import { listText } from '#protocols/kit/face/listing.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { stepValueText, type OutcomeView, type Reaction, type TraceStep } from '#protocols/kit/trace.ts';
import type { Phase } from '#protocols/kit/votes/quorum.ts';
import { compareBallots, formatBallot, isBallot, sameBallot, type Ballot } from '../../paxos-family/ballot.ts';
import { words } from '../../paxos-family/face/words.ts';
import type { PaxosConfig } from '../machine/config.ts';
import type { Accept, PaxosMessage, Prepare } from '../machine/messages.ts';
import { NO_VALUE } from '../machine/state.ts';
import {
  ballotIn,
  latestBallot,
  countWithNoun,
  defaultValue,
  isEnough,
  learningIn,
  namesText,
  neededText,
  ofType,
  phaseQuorumsOf,
  shareText,
  voteText,
} from './ballots.ts';
import { answerText } from './obstacles.ts';
import { answerMeant, reportsTo } from './stated.ts';
import { choicesOf } from './tallies.ts';

type View = OutcomeView<PaxosConfig>;

/** A learner that catches up can hear of many instances in one message. */
const ITEMS_TOLD_MAX = 3;

/** What a node did. The verb gets an `s` if one node did it. */
type Predicate = readonly [verb: string, rest: string];

/** A sentence about a node that others may share: what follows the name of one, and of several. */
type Shared = { readonly node: NodeId; readonly one: string; readonly several: string };

const shared = (node: NodeId, [verb, rest]: Predicate): Shared => ({
  node,
  one: `${verb}s${rest}`,
  several: verb + rest,
});

export function outcome(view: View, step: TraceStep, instance: number, reactions: readonly Reaction[]) {
  const inInstance = (own: number, sentence: string): string =>
    own === instance || sentence === '' ? sentence : `In instance ${own}: ${sentence}`;
  const requests = reactions.flatMap((reaction) => {
    const message = reaction.input?.message as PaxosMessage | null | undefined;
    return message?.type === 'prepare' || message?.type === 'accept' ? [{ reaction, message }] : [];
  });
  // With several ballots or phases in one step, as on a connection, each sentence names its own.
  const isMixed = new Set(requests.map(({ message }) => requestText(message) + message.instance)).size > 1;
  const answers: { key: string; predicate: Predicate; instance: number; nodes: Set<NodeId> }[] = [];
  // What a ballot, proposer or learner has is said once, as it stands after the step.
  const standings = new Map<string, { instance: number; sentence: string | Shared }>();
  const tell = (key: string, own: number, sentence: string | Shared) =>
    standings.set(`${key} ${own}`, { instance: own, sentence });
  for (const { reaction, message } of requests) {
    const isHeard = step.type === 'prepare' && message.instance === instance && sameBallot(message.ballot, step);
    const predicate = answerOf(view, reaction, message, isHeard, isMixed || step.type === 'talk');
    if (predicate === null) continue;
    const key = `${predicate.join()} ${message.instance}`;
    // Nodes share a sentence only if each one's answers stay in their order.
    const latest = answers.findLastIndex(({ nodes }) => nodes.has(reaction.node));
    const same = answers.slice(Math.max(0, latest)).find((one) => one.key === key);
    if (same) same.nodes.add(reaction.node);
    else answers.push({ key, predicate, instance: message.instance, nodes: new Set([reaction.node]) });
    const isBeaten = () => view.chance({ rank: message.ballot, slot: message.instance })?.state === 'beaten';
    if (predicate[0] === 'accept' || (message.type === 'accept' && isBeaten()))
      tell(requestText(message), message.instance, votesText(view, message));
  }
  const proposerHas = (node: NodeId, own: number, round: number) =>
    tell(`proposer ${node} ${round}`, own, proposerText(view, node, own, round));
  for (const { node, input, sent } of reactions) {
    const message = input?.message as PaxosMessage | null | undefined;
    if (message?.type === 'promise') proposerHas(node, message.instance, message.ballot.round);
    else if (message?.type === 'accepted' || message?.type === 'learned')
      for (const { instance: own } of message.type === 'learned' ? message.items.slice(0, ITEMS_TOLD_MAX) : [message])
        tell(`learner ${node}`, own, learnerText(view, node, own));
    else if (message?.type === 'nack' && step.type !== 'prepare')
      tell(
        `nack ${node}`,
        message.instance,
        shared(node, ['hear', ` of the higher ballot ${formatBallot(message.promised)}`]),
      );
    else if (message == null && step.type !== 'prepare') {
      const begun = sent.find(({ label }) => label === 'prepare')?.message as Prepare | undefined;
      if (begun)
        tell(`begun ${node}`, begun.instance, `${view.name(node)} begins ballot ${formatBallot(begun.ballot)}.`);
    }
  }
  if (step.type === 'prepare' && view.isUp(step.node)) proposerHas(step.node, instance, step.round);
  if (step.type === 'learn')
    for (const node of step.nodes) tell(`learner ${node}`, instance, learnerText(view, node, instance));
  if (step.type === 'accept' && step.to.length === 0) {
    const sent = reactions.flatMap((one) => one.sent);
    const [first] = ofType(sent, 'accept', instance);
    if (first) tell('sent', instance, `The accepts for ${voteText(first.message.value, first.message.ballot)} wait.`);
  }
  const sentences = [
    inventedText(view, step, reactions),
    statedText(view, step, instance),
    ...answers.map(({ predicate: [verb, rest], instance: own, nodes }) =>
      inInstance(own, `${namesText(view, [...nodes])} ${verb}${nodes.size === 1 ? 's' : ''}${rest}.`),
    ),
    ...merged(view, [...standings.values()]).map(({ instance: own, text }) => inInstance(own, text)),
  ].filter((sentence) => sentence !== '');
  return sentences.length === 0 ? null : sentences;
}

const requestText = ({ type, ballot }: Prepare | Accept): string => `${type} ${formatBallot(ballot)}`;

/** Confirms a stated outcome with what it rests on. */
function statedText(view: View, step: TraceStep, instance: number): string {
  if (step.type === 'chosen') {
    const tally = choicesOf(view, instance, step.rank).find(({ value }) => value === step.value);
    if (tally === undefined) return `True: no ${step.rank ? 'such ' : ''}ballot has a quorum of votes.`;
    return `True: ${namesText(view, tally.voters)} accepted ${voteText(tally.value, tally.ballot)}.`;
  }
  if (step.type !== 'replied') return '';
  const texts = step.nodes.map((node) => answerText(answerMeant(view, step, node, instance)!));
  const parts = [...new Set(texts)].map((text) => {
    const nodes = step.nodes.filter((_, at) => texts[at] === text);
    return `${namesText(view, nodes)} ${text}`;
  });
  return `True: ${parts.join('; ')}.`;
}

/** A first accept without a value is preceded by a request that sends nothing. */
function inventedText(view: View, step: TraceStep, [first, second]: readonly Reaction[]): string {
  if (('value' in step && step.value !== undefined) || first?.input !== null || first.sent.length > 0) return '';
  const value = defaultValue(first.node);
  const isSent = (second?.sent[0]?.message as Accept | undefined)?.value === value;
  return isSent ? `No step names a value for ${view.name(first.node)}, so it sends ${value}.` : '';
}

/**
 * @param isHeard whether the proposer's own sentence covers a promise
 * @param isNamed whether a refusal names its request
 */
function answerOf(
  view: View,
  { sent, promised: before, isCutShort }: Reaction,
  message: Prepare | Accept,
  isHeard: boolean,
  isNamed: boolean,
): Predicate | null {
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
  if (isCutShort) return null;
  const promised = ofType(sent, 'nack', instance)[0]?.message.promised ?? before;
  const request = isNamed ? ` ${requestText(message)}` : '';
  if (promised == null) return ['ignore', request || ' it'];
  return compareBallots(promised, ballot) > 0
    ? ['refuse', `${request}, having promised ${formatBallot(promised)}`]
    : ['ignore', `${request || ' it'}, having promised ${formatBallot(promised)} already`];
}

function votesText(view: View, { instance, ballot }: Prepare | Accept): string {
  const voters = view.votedIn(instance, ballot);
  const chance = view.chance({ rank: ballot, slot: instance });
  if ((voters.length === 0 && chance?.state !== 'beaten') || isEnough(view, 2, voters)) return '';
  return `Ballot ${formatBallot(ballot)} has ${lackText(view, 2, voters.length, chance, '')}.`;
}

/** Says what a ballot has in a phase, and what it needs, unless it cannot win anyway. */
function lackText(view: View, phase: Phase, count: number, chance: Chance | null, subject: string): string {
  if (chance?.state !== 'beaten') return shareText(count, phaseQuorumsOf(view), phase);
  const why = refusalReasonsText(chance, { words }, view.name);
  return `${countWithNoun(count, phase === 1 ? 'promise' : 'vote')}, and ${subject}can no longer win: ${why}`;
}

export function miscounted(
  view: View,
  node: NodeId,
  { slot, rank, node: from }: { slot: number; rank: Ballot; node: NodeId },
): string {
  const held = ballotIn(view.standing(node), slot, rank.round);
  const [name, ballot] = [view.name(node), formatBallot(rank)];
  if (held === undefined) return `${name} no longer works on ballot ${ballot}.`;
  if (!isEnough(view, 1, held.promises))
    return `So ${name} wrongly believes that it has ${shareText(held.promises.length, phaseQuorumsOf(view), 1)}.`;
  const value = held.value ?? held.highest?.value ?? held.wanted;
  const next = `may send ${value === NO_VALUE ? 'any value' : stepValueText(value)}`;
  // The other promises may be a quorum by themselves.
  const isSound = isEnough(
    view,
    1,
    held.promises.filter((one) => one !== from),
  );
  return isSound
    ? `${name} has a quorum even without it, and ${next}.`
    : `So ${name} wrongly believes that it has a quorum, and ${next}.`;
}

function proposerText(view: View, node: NodeId, instance: number, round: number): string {
  const held = ballotIn(view.standing(node), instance, round);
  const [name, ballot] = [view.name(node), formatBallot({ round, node })];
  if (held === undefined) return `${name} no longer works on ballot ${ballot}.`;
  if (held.value !== null) return `${name} has sent ${stepValueText(held.value)} in ${ballot}, and keeps to it.`;
  const place = latestBallot(view.standing(node), instance) === held ? '' : `In its earlier ballot ${ballot}, `;
  if (!isEnough(view, 1, held.promises)) {
    const chance = view.chance({ rank: { round, node }, slot: instance, supporters: held.promises });
    return `${place}${name} has ${lackText(view, 1, held.promises.length, chance, `ballot ${ballot} `)}.`;
  }
  const { highest, wanted } = held;
  const own = wanted === NO_VALUE ? 'any value' : stepValueText(wanted);
  const reported = reportsTo(view, { round, node }, held.promises, instance).sort((a, b) =>
    compareBallots(a.rank, b.rank),
  );
  const due = reported.at(-1);
  // Only a mutant overlooks a reported vote.
  if (due !== undefined && (highest === null || compareBallots(highest.ballot, due.rank) < 0)) {
    const votes = listText([...new Set(reported.map(({ value, rank }) => voteText(value, rank)))]);
    const overlooked = highest === null ? 'that' : 'the highest';
    return `${place}${name} hears of ${votes}, but overlooks ${overlooked}, and is ready to send ${highest ? stepValueText(highest.value) : own}.`;
  }
  if (highest === null) return `${place}${name} hears of no vote, and may send ${own}.`;
  const heard = [...held.reports, highest]
    .sort((a, b) => compareBallots(a.ballot, b.ballot))
    .map((report) => voteText(report.value, report.ballot));
  return `${place}${name} hears of ${listText([...new Set(heard)])}, and must send ${stepValueText(highest.value)}.`;
}

function learnerText(view: View, node: NodeId, instance: number): Shared {
  const { chosen: reported, tallies } = learningIn(view.standing(node), instance);
  // In engine 8, a node reports only on its latest instances.
  const chosen = reported ?? view.learned(node, instance);
  if (chosen !== null)
    return shared(node, [
      view.isMistaken(instance, chosen) ? 'believe' : 'know',
      ` that ${stepValueText(chosen)} is chosen`,
    ]);
  if (tallies.length === 0) return shared(node, ['count', ' no vote']);
  const counts = tallies.map(
    ({ ballot, voters }) => `${countWithNoun(voters.length, 'vote')} in ${formatBallot(ballot)}`,
  );
  const lack =
    tallies.length === 1
      ? `has ${shareText(tallies[0]!.voters.length, phaseQuorumsOf(view), 2)} in ballot ${formatBallot(tallies[0]!.ballot)}`
      : `has ${listText(counts)}, but needs ${neededText(phaseQuorumsOf(view), 2)} in the same ballot`;
  return { node, one: `learns nothing yet: it ${lack}`, several: `learn nothing yet: each ${lack}` };
}

/** Says once what holds for several nodes in an instance. */
function merged(view: View, all: readonly { instance: number; sentence: string | Shared }[]) {
  return all.flatMap(({ instance, sentence }) => {
    if (typeof sentence === 'string') return { instance, text: sentence };
    const nodes = all.flatMap(({ instance: own, sentence: other }) =>
      own === instance && typeof other !== 'string' && other.one === sentence.one ? other.node : [],
    );
    if (nodes[0] !== sentence.node) return [];
    const names = namesText(
      view,
      nodes.toSorted((a, b) => a - b),
    );
    return { instance, text: `${names} ${nodes.length === 1 ? sentence.one : sentence.several}.` };
  });
}
