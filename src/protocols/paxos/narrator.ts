/** The log of a Paxos node, in the words of *Paxos Made Simple*. */
import { listText, nodeList } from '../kit/face/listing.ts';
import {
  alike,
  effectsOf,
  has,
  heardOf,
  messageIn,
  sentOf,
  slotsText,
  type Narrator,
  type NodeStep,
  type Wording,
} from '../kit/face/narrator.ts';
import { namedText } from '../kit/named-text.ts';
import type { NodeView } from '../kit/protocol.ts';
import { formatBallot, isBallot, type Ballot } from '../paxos-family/ballot.ts';
import { promisesHeard, refusalsHeard } from '../paxos-family/narration.ts';
import type { PaxosRole, PaxosSlot } from '../paxos-family/view.ts';
import { quote, type PaxosMessage } from './machine/messages.ts';
import { RETRY } from './machine/proposer.ts';
import { readRecord } from './machine/state.ts';

type Step = NodeStep<PaxosMessage>;

const INSTANCES = ['instance', 'instances'] as const;
const VALUES_NAMED_MAX = 3;

const receivers: Readonly<Record<PaxosMessage['type'], PaxosRole>> = {
  prepare: 'acceptor',
  accept: 'acceptor',
  promise: 'proposer',
  nack: 'proposer',
  accepted: 'learner',
  learned: 'learner',
  query: 'learner',
};

const topic = (what: string, instance: number, { round, node }: Ballot) => `${what} ${instance} ${round} ${node}`;

function roleOf(step: Step): PaxosRole | '' {
  const { input, replies } = step;
  const learns = effectsOf(step, 'chosen').length > 0;
  if (input.type === 'timer') return input.name.startsWith(RETRY) ? 'proposer' : 'learner';
  if (input.type === 'request') return 'proposer';
  if (input.type !== 'message') return learns ? 'learner' : '';
  // A proposer that is no learner is told of a decision, too.
  return input.message.type === 'learned' && !learns && replies.length > 0 ? 'proposer' : receivers[input.message.type];
}

function retriedInstance({ input }: Step): number {
  return input.type === 'timer' && input.name.startsWith(RETRY) ? Number(input.name.slice(RETRY.length)) : 0;
}

function slotOf(step: Step): number {
  const learned = effectsOf(step, 'chosen');
  if (learned.length > 0) return learned.length === 1 ? learned[0]!.slot : 0;
  if (step.input.type === 'request') return (step.input.request as { instance?: number }).instance ?? 0;
  const message = messageIn(step);
  if (message?.type === 'learned') return step.replies.length === 1 ? (step.replies[0]!.slot ?? 0) : 0;
  return message === undefined || message.type === 'query' ? retriedInstance(step) : message.instance;
}

function settles(step: Step): string[] {
  const timedOut = retriedInstance(step) > 0 && effectsOf(step, 'note').some(({ text }) => text.includes('promises'));
  return [
    ...(timedOut ? [`promises ${retriedInstance(step)} `] : []),
    ...sentOf(step, 'accept').map(({ message }) => topic('promises', message.instance, message.ballot)),
    ...effectsOf(step, 'chosen').map(({ slot, rank }) => topic('votes', slot, rank)),
    ...heardOf(step, 'nack').map(({ message }) => topic('refusals', message.instance, message.ballot)),
  ];
}

function ends(step: Step): string[] {
  const instance = slotOf(step);
  // A proposer that is overtaken notes it, and sends nothing.
  const givesUp = messageIn(step)?.type === 'nack' || (roleOf(step) === 'acceptor' && step.saved.length > 0);
  return [
    ...(messageIn(step)?.type === 'learned' ? step.replies.map(({ slot }) => `promises ${slot} `) : []),
    ...(givesUp && effectsOf(step, 'note').length > 0 ? [`promises ${instance} `, `refusals ${instance} `] : []),
    ...effectsOf(step, 'chosen').flatMap(({ slot }) =>
      ['promises', 'votes', 'refusals'].map((what) => `${what} ${slot} `),
    ),
  ];
}

function received(step: Step, { who }: Wording): string[] {
  const { input } = step;
  const request = input.type === 'request' ? (input.request as { type: string; value?: string }) : null;
  const isSilent = step.sent.length === 0 && step.saved.length === 0 && step.effects.length === 0;
  const only = input.type === 'timer' ? 'only ' : '';
  return [
    request?.type === 'propose' ? `wants ${quote(request.value!)}` : '',
    ...promisesHeard(heardOf(step, 'promise'), (nodes) => only + who(nodes)),
    ...refusalsHeard(heardOf(step, 'nack'), who),
    // The decision names its own voters.
    ...(effectsOf(step, 'chosen').some(({ quorum }) => quorum.length > 0)
      ? []
      : alike(
          heardOf(step, 'accepted'),
          ({ ballot, value }) => `for ${quote(value)} in ${formatBallot(ballot)}`,
          (about, from) => has('vote', about, from, who),
        )),
    ...(isSilent ? [...heardOf(step, 'prepare'), ...heardOf(step, 'accept')] : []).map(
      ({ from, message }) => `gets ${message.type} ${formatBallot(message.ballot)} from ${who([from])}`,
    ),
  ];
}

/** Words a save whose reply has not left: the disk is slow, or the node crashed. */
function savedOnly(step: Step): string[] {
  if (step.sent.length > 0) return [];
  return step.saved.map(readRecord).map((fact) => {
    if (fact.type === 'round') return `saves its round ${fact.round}`;
    const { promised, acceptedBallot, acceptedValue } = fact.slot;
    return messageIn(step)?.type === 'accept' && isBallot(acceptedBallot)
      ? `saves its vote for ${quote(acceptedValue)} in ${formatBallot(acceptedBallot)}`
      : `saves its promise of ${formatBallot(promised)}`;
  });
}

function sends(step: Step, { who }: Wording): string[] {
  const input = messageIn(step);
  return step.sent.map(({ to, message }) => {
    if (message.type === 'learned' || message.type === 'query') return '';
    const ballot = formatBallot(message.ballot);
    switch (message.type) {
      case 'prepare':
        return who(to) === 'all' ? `prepares ${ballot}` : `sends prepare ${ballot} to ${who(to)}`;
      case 'promise': {
        const { acceptedBallot, acceptedValue } = message;
        const vote = `, reporting its vote for ${quote(acceptedValue)} in ${formatBallot(acceptedBallot)}`;
        return `promises ${ballot} to ${who(to)}${isBallot(acceptedBallot) ? vote : ''}`;
      }
      case 'accept':
        return `asks ${who(to)} to accept ${quote(message.value)} in ${ballot}`;
      case 'accepted':
        return `accepts ${quote(message.value)} in ${ballot}${who(to) === 'all' ? '' : `, and tells ${who(to)}`}`;
      case 'nack': {
        const what = input?.type === 'accept' ? `to accept ${quote(input.value)} in ${ballot}` : ballot;
        return `refuses ${what}: it has promised ${formatBallot(message.promised)}`;
      }
    }
  });
}

function decisions(step: Step, { who }: Wording): string[] {
  const learned = effectsOf(step, 'chosen');
  const [first] = learned;
  if (first === undefined) return heardOf(step, 'learned').map(({ from }) => `hears from ${who([from])} of a decision`);
  if (learned.length === 1 && first.quorum.length > 0)
    return [`${has('vote', `in ${formatBallot(first.rank)}`, first.quorum, who)}: ${quote(first.value)} is chosen`];
  const source = step.input.type === 'message' ? `learns from ${who([step.input.from])}` : 'learns from its disk';
  if (learned.length === 1) return [`${source} that ${quote(first.value)} is chosen`];
  const values = learned.slice(0, VALUES_NAMED_MAX).map(({ value }) => quote(value));
  if (learned.length > VALUES_NAMED_MAX) values.push(`${learned.length - VALUES_NAMED_MAX} more`);
  const slots = learned.map(({ slot }) => slot);
  return [`${source} that ${listText(values)} are chosen in ${slotsText(slots, INSTANCES)}`];
}

function answers(step: Step): string[] {
  const [learned] = effectsOf(step, 'chosen');
  return step.replies.map(({ ok, text, value }) => {
    if (!ok) return `refuses the request: ${namedText(text)}`;
    if (value === undefined) return '';
    if (value === learned?.value && text.startsWith(quote(value))) return 'answers the client';
    return `answers the client: ${namedText(text).replace(/ in instance \d+(?=, not |$)/, '')}`;
  });
}

function tell(step: Step, wording: Wording): string[] {
  const isTimeout = step.input.type === 'timer' && heardOf(step, 'promise').length > 0;
  const notes = wording.notes.map((note) => note.replace(/ \(instance \d+\)$/, ''));
  // An acceptor's promise can end a ballot of its own node.
  const isOvertaken = roleOf(step) === 'acceptor' && step.saved.length > 0;
  return [
    ...received(step, wording),
    ...(isTimeout ? ['times out'] : isOvertaken ? [] : notes),
    ...savedOnly(step),
    ...sends(step, wording),
    ...(isOvertaken ? notes.map((note) => `as proposer, ${note}`) : []),
    ...decisions(step, wording),
    ...answers(step),
  ];
}

function proposerState(slots: readonly PaxosSlot[]): string {
  const busy = slots.findLast(({ proposing, chosen }) => proposing !== null && chosen === null);
  if (busy === undefined) return 'idle';
  const { ballot, phase, wanted, value, promises } = busy.proposing!;
  const [rank, where] = [formatBallot(ballot), ` (instance ${busy.slot})`];
  if (phase === 'waiting') return `gave up ${rank}, and will retry ${quote(wanted)}${where}`;
  if (phase === 'accept') return `waits for votes for ${quote(value ?? wanted)} in ${rank}${where}`;
  return `prepares ${rank}, promised by ${nodeList(promises.toSorted((a, b) => a - b)) || 'nobody yet'}${where}`;
}

function acceptorState(slots: readonly PaxosSlot[]): string {
  const latest = slots.findLast(({ promised }) => promised !== null);
  if (latest === undefined) return slots.length === 0 ? 'has promised nothing' : 'has promised nothing lately';
  const { promised, accepted, slot } = latest;
  const vote = accepted === null ? 'nothing' : `${quote(accepted.value)} in ${formatBallot(accepted.ballot)}`;
  return `promised ${formatBallot(promised!)}, accepted ${vote} (instance ${slot})`;
}

function learnerState({ slots, firstUnknown = 1 }: NodeView): string {
  const later = slots.filter(({ slot, chosen }) => slot > firstUnknown && chosen !== null);
  const known = firstUnknown - 1;
  const prefix = known === 1 ? 'instance 1' : `instances 1 ${known === 2 ? 'and' : 'to'} ${known}`;
  if (later.length === 0) return known === 0 ? 'knows of no decision' : `knows ${prefix}`;
  return `knows instance ${later.at(-1)!.slot}, but not instance ${firstUnknown}`;
}

export const paxosNarrator: Narrator<PaxosMessage> = {
  recall: (step, before) => ({ role: roleOf(step) || (step.input.type === 'other' ? before.role : '') }),
  tell,
  // An acceptor answers a query by repeating its votes.
  isGossip: ({ type }, input) =>
    type === 'learned' || type === 'query' || (input.type === 'message' && input.message.type === 'query'),
  topicOf(message) {
    if (message.type === 'promise') return topic('promises', message.instance, message.ballot);
    if (message.type === 'accepted') return topic('votes', message.instance, message.ballot);
    return message.type === 'nack' ? topic('refusals', message.instance, message.ballot) : null;
  },
  opens: (message) => (message.type === 'prepare' ? topic('promises', message.instance, message.ballot) : null),
  settles,
  ends,
  slotOf,
  state(view, up) {
    const slots = view.slots as readonly PaxosSlot[];
    const texts: Readonly<Record<string, string>> = {
      proposer: up ? proposerState(slots) : 'lost its memory',
      acceptor: acceptorState(slots),
      learner: up ? learnerState(view) : 'lost its memory',
    };
    return view.roles.map((role) => ({ role, text: texts[role]! }));
  },
};
