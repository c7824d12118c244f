/** The clauses that the logs of all log protocols share: clients, membership and decisions. */
import { activity, noted, verb, type Activity, type Word } from '../kit/face/activity.ts';
import { nodeList } from '../kit/face/listing.ts';
import {
  alike,
  effectsOf,
  messageIn,
  slotsText,
  type NodeStep,
  type Recall,
  type Wording,
} from '../kit/face/narrator.ts';
import { plainText } from '../kit/plain-text.ts';
import { nameOf, type NodeId } from '../kit/protocol.ts';
import type { Rank } from '../kit/votes/rank.ts';
import { describeCommand, textOf, type LogCommand } from './command.ts';
import { describeChange } from './log-request.ts';
import type { MemberMessage } from './members/messages.ts';
import type { ClientMessage } from './messages/client-messages.ts';
import { describeOperation, describeResult, isUserSession } from './operation.ts';
import { sentenceText } from '../kit/sentences/notes.ts';
import { PRESENT } from '../kit/sentences/table.ts';
import { redirectReasons } from './sentences.ts';

type ServiceMessage = ClientMessage | MemberMessage;
type Typed = { readonly type: string };
export type SlotNouns = readonly [one: string, several: string];

const serviceTypes: readonly string[] = ['request', 'response', 'redirect', 'join', 'change', 'answer'];

function isService(message: Typed): message is ServiceMessage {
  return serviceTypes.includes(message.type);
}

/** Words slots, and the command of a single one: `entry 4 (c1: put x = 1)`, `entries 4 to 7`. */
export function entriesText(
  entries: readonly { readonly slot: number; readonly command: LogCommand }[],
  nouns: SlotNouns,
): string {
  const slots = slotsText(
    entries.map(({ slot }) => slot),
    nouns,
  );
  return entries.length === 1 ? `${slots} (${describeCommand(entries[0]!.command)})` : slots;
}

/** @param isLogged whether the line goes on to name the entry that the request became */
export function serviceInput(step: NodeStep<Typed>, isLogged: boolean): string {
  const { input, sent } = step;
  if (input.type !== 'message' || !isService(input.message)) return '';
  const { from, message } = input;
  const isPassedOn = sent.some((one) => one.message.type === message.type);
  switch (message.type) {
    case 'request': {
      const via = from === message.client ? '' : `, by way of ${nameOf(from)}`;
      if (isLogged || isPassedOn) return '';
      return `is asked by ${nameOf(message.client)}${via}: ${describeOperation(message.operation)}`;
    }
    case 'join':
      return isPassedOn ? '' : `hears that ${nameOf(message.node)} wants to join`;
    case 'change':
      return isPassedOn ? '' : `is asked to ${describeChange(message.add, message.remove, '')}`;
    case 'answer':
      return `hears from ${nameOf(from)} about the change of members`;
    default:
      return `gets a ${message.type} from ${nameOf(from)}`;
  }
}

const ANSWERS_NAMED_MAX = 2;

/** A follower answers on a commit only if it took the request itself, in an earlier role. It forwards all others. */
function answersLate(step: NodeStep<Typed>, { role }: Recall): boolean {
  const isAsked = step.heard.some(({ message }) => message.type === 'request');
  return (role === 'follower' || role === 'following') && !isAsked && effectsOf(step, 'apply').length > 0;
}

export function serviceSends(step: NodeStep<Typed>, { who, before }: Wording): string[] {
  const { node, sent } = step;
  const why = answersLate(step, before) ? ', which had asked it before it stepped down' : '';
  const answers = sent.filter(({ message }) => message.type === 'response');
  const isBatch = answers.length > ANSWERS_NAMED_MAX;
  const clients = [...new Set(answers.flatMap(({ to }) => to))].sort((a, b) => a - b);
  return [
    isBatch ? `sends ${answers.length} answers to ${nodeList(clients)}` : '',
    ...sent.map(({ to, message }) =>
      isService(message) && !(isBatch && message.type === 'response') ? sendText(node, who(to), message, why) : '',
    ),
  ];
}

function sendText(node: NodeId, to: string, message: ServiceMessage, whyAnswered: string): string {
  switch (message.type) {
    case 'request':
      return `forwards ${nameOf(message.client)}'s request to ${to}: ${describeOperation(message.operation)}`;
    case 'response':
      return `answers ${to}${whyAnswered}: ${resultText(message.result)}`;
    case 'redirect':
      return `turns ${to} away: ${whyText(message.why)}${message.leader === 0 ? '' : `, try ${nameOf(message.leader)}`}`;
    case 'join':
      return message.node === node
        ? `asks ${to} to make it a member`
        : `tells ${to} that ${nameOf(message.node)} wants to join`;
    case 'change':
      return `asks ${to} to ${describeChange(message.add, message.remove, '')}`;
    case 'answer':
      return `answers ${to}: ${plainText(message.text)}`;
  }
}

const whyText = (why: string): string => sentenceText(redirectReasons, why, PRESENT);

function resultText(result: Parameters<typeof describeResult>[0]): string {
  if (result.type === 'refused') return `refused: ${plainText(result.why)}`;
  if (result.type === 'value')
    return result.value === null ? 'the key has no value' : `the value is ${describeResult(result)}`;
  return result.type === 'begun' ? `transaction ID ${result.transaction}` : describeResult(result);
}

/**
 * Words what a server has learned to be decided.
 * @param decided the protocol's participle: `committed`
 * @param quorumText words the quorum that the server has counted itself
 */
export function decisionClauses(
  step: NodeStep<unknown>,
  nouns: SlotNouns,
  decided: string,
  quorumText: (slots: string, quorum: readonly NodeId[], isOne: boolean) => string,
): string[] {
  const byQuorum = new Map<string, { slots: number[]; quorum: readonly NodeId[] }>();
  for (const { slot, quorum } of effectsOf(step, 'chosen')) {
    if (!byQuorum.has(quorum.join())) byQuorum.set(quorum.join(), { slots: [], quorum });
    byQuorum.get(quorum.join())!.slots.push(slot);
  }
  const source = step.input.type === 'message' ? ` from ${nameOf(step.input.from)}` : '';
  return [
    ...[...byQuorum.values()].map(({ slots, quorum }) => {
      const [text, isOne] = [slotsText(slots, nouns), slots.length === 1];
      if (quorum.length > 0) return quorumText(text, quorum, isOne);
      return `learns${source} that ${text} ${isOne ? 'is' : 'are'} ${decided}`;
    }),
    ...effectsOf(step, 'members').map(({ members }) => `the members are now ${nodeList(members)}`),
  ];
}

/** Words the heartbeats by which a leader confirms that it may answer a read. */
export function readClauses(step: NodeStep<Typed>, heartbeat: string, { who }: Wording): string[] {
  return alike(
    messageIn(step)?.type === 'request' ? step.sent : [],
    ({ type }) => (type === heartbeat ? type : ''),
    (_, to) => `asks ${who(to)} to confirm that it leads`,
  );
}

/** A prompt By hand and a change of settings are always answered, which is no news. */
export function replyClauses({ input, replies }: NodeStep<unknown>): string[] {
  return replies.map(({ ok, text }) => (ok && input.type === 'request' ? '' : `answers: ${plainText(text)}`));
}

/** Words entries in short, and the command of a single one: `4: x = 1`, `4 to 7`. */
export function entryWords(
  entries: readonly { readonly slot: number; readonly command: LogCommand }[],
  nouns: SlotNouns,
  rank?: Rank,
): Word[] {
  const [{ slot, command }] = entries as [(typeof entries)[0]];
  const slots = slotsText(
    entries.map((one) => one.slot),
    nouns,
    true,
  );
  return entries.length === 1 && rank ? [slots, ':', { slot, value: textOf(command), rank }] : [slots];
}

/** The tries and answers of an election in which a server asks the others. */
export const campaignActivities = {
  polls: (hasTimedOut: boolean): Activity =>
    activity(hasTimedOut ? 'time' : 'ask', [...(hasTimedOut ? ['out,', verb('ask')] : []), 'for pre-votes'], {
      tries: 'again',
      retried: [verb('ask'), 'for pre-votes'],
    }),
  answers: (node: NodeId, granted: boolean): Activity =>
    activity(granted ? 'grant' : 'refuse', [{ node }, 'a pre-vote'], { tryOf: node }),
};

/**
 * Returns the activities that all logs share, around a protocol's own.
 * @param stepsDown whether the server stops leading or campaigning, of which its note gives only the reason
 */
export function serviceActivities(
  step: NodeStep<Typed>,
  { notes }: Wording,
  [nouns, decided]: readonly [nouns: SlotNouns, decided: string],
  own: readonly Activity[],
  stepsDown: boolean,
): Activity[] {
  const leads = effectsOf(step, 'lead');
  const installed = step.input.type === 'message' ? effectsOf(step, 'apply').filter(({ by }) => by === 'snapshot') : [];
  const slots = effectsOf(step, 'chosen').map(({ slot }) => slot);
  const hasCounted = effectsOf(step, 'chosen').every(({ quorum }) => quorum.length > 0);
  const learns = ['that', slotsText(slots, nouns, true), slots.length === 1 ? 'is' : 'are', decided];
  const served = { request: 'forward', response: 'answer', redirect: 'redirect' } as Record<string, string>;
  return [
    ...leads.map(({ on, rank }) =>
      on ? activity('become', ['leader'], { rank }) : activity('step', ['down'], { rank }),
    ),
    ...(stepsDown || leads.some(({ on }) => !on) || installed.length > 0 ? [] : notes.map((note) => noted(note))),
    ...installed.map(({ to }) => activity('install', [`a snapshot up to ${to}`])),
    ...own,
    ...(slots.length > 0
      ? [
          activity(hasCounted ? 'count' : 'learn', hasCounted ? ['a quorum for', learns[1]!] : learns, {
            isMinor: true,
          }),
        ]
      : []),
    ...effectsOf(step, 'members').map(({ members }) =>
      activity('learn', ['the members:', ...members.map((node) => ({ node }))]),
    ),
    ...step.sent.flatMap(({ to: [node], message: { type } }) =>
      type in served
        ? activity(served[type]!, [...(type === 'request' ? ['a request to'] : []), { node: node! }], { isMinor: true })
        : [],
    ),
  ];
}

/** The short lines of a client. Of the built-in load, the log of all nodes tells only the waits. */
export function clientActivities(step: NodeStep<Typed>): Activity[] {
  const [invoked, [sent]] = [effectsOf(step, 'invoke'), step.sent];
  const minor = (session: number) => (isUserSession(session) ? {} : ({ isMinor: true } as const));
  const server = sent ? [{ node: sent.to[0]! }] : [];
  const isRetry = step.input.type === 'timer' && invoked.length === 0 && sent !== undefined;
  return [
    ...effectsOf(step, 'return').map(({ session, result }) =>
      activity('get', ['a reply:', describeResult(JSON.parse(result))], { ...minor(session), endsTries: true }),
    ),
    ...effectsOf(step, 'abandon').map(({ session }) => activity('give', ['up a request'], minor(session))),
    ...invoked.map(({ operation }) =>
      activity('ask', [...server, ':', describeOperation(JSON.parse(operation))], { isMinor: true }),
    ),
    ...(isRetry
      ? [
          activity('get', ['no answer,', verb('ask'), ...server], {
            tries: 'again',
            retried: [verb('get'), 'no answer'],
          }),
        ]
      : []),
  ];
}

/** The log of a client. A program's clients send other messages, but report the same effects. */
export function clientClauses(step: NodeStep<Typed>, { who, notes }: Wording): string[] {
  const { input, sent } = step;
  const from = input.type === 'message' ? nameOf(input.from) : '';
  const message = input.type === 'message' ? input.message : null;
  const results = effectsOf(step, 'return');
  const invoked = effectsOf(step, 'invoke');
  const redirect = message !== null && isService(message) && message.type === 'redirect' ? message : null;
  const asks = sent.map(({ to, message: request }, at) => {
    const operation =
      isService(request) && request.type === 'request'
        ? request.operation
        : JSON.parse(invoked[at]?.operation ?? 'null');
    const again = invoked.length === 0 ? ' again' : '';
    return `asks ${who(to)}${again}${operation === null ? '' : `: ${describeOperation(operation)}`}`;
  });
  // A retry's note only repeats the line, with the numbers of the session.
  const remarks = sent.length > 0 && invoked.length === 0 ? [] : notes;
  return [
    input.type === 'timer' && invoked.length === 0 && sent.length > 0 ? 'still has no result' : '',
    redirect === null ? '' : `is turned away by ${from}: ${whyText(redirect.why)}`,
    message !== null && redirect === null && results.length === 0 && step.effects.every(isCancelledTimer)
      ? `ignores a late answer from ${from}`
      : '',
    ...results.map(({ result }) => `is answered${from && ` by ${from}`}: ${resultText(JSON.parse(result))}`),
    ...remarks,
    ...effectsOf(step, 'abandon').map(({ why }) => `gives up: ${plainText(why)}`),
    ...asks,
    ...step.replies.map(({ ok, text }) => (ok || results.length > 0 ? '' : `refuses: ${plainText(text)}`)),
  ];
}

const isCancelledTimer = ({ type }: Typed): boolean => type === 'cancelTimer';
