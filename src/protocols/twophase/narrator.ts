/** The log of a coordinator or participant of two-phase commit. */
import { activity, verb, type Activity } from '../kit/face/activity.ts';
import {
  alike,
  effectsOf,
  heardOf,
  messageIn,
  sentOf,
  type Narrator,
  type NodeStep,
  type Wording,
} from '../kit/face/narrator.ts';
import { namedText } from '../kit/named-text.ts';
import type { TwoPhaseMessage, TwoPhaseTransaction } from './machine.ts';
import { decision } from './sentences.ts';

type Step = NodeStep<TwoPhaseMessage>;

const TO_COORDINATOR: readonly string[] = ['yes', 'no', 'done', 'ask'];

function roleOf(step: Step, before: string): string {
  const [heard, sent] = [messageIn(step)?.type, step.sent[0]?.message.type];
  if (heard !== undefined) return TO_COORDINATOR.includes(heard) ? 'coordinator' : 'participant';
  if (sent !== undefined) return TO_COORDINATOR.includes(sent) ? 'participant' : 'coordinator';
  return step.input.type === 'request' && step.saved.length > 0 ? 'coordinator' : before;
}

function slotOf(step: Step): number {
  const slots = [...step.heard, ...step.sent].map(({ message }) => message.slot);
  const all = new Set([...slots, ...step.saved.map(({ key }) => Number(key))]);
  return all.size === 1 ? [...all][0]! : 0;
}

function sendText(step: Step, to: string, { type, value }: TwoPhaseMessage): string {
  const again = step.saved.length === 0 && step.input.type !== 'message' ? ' again' : '';
  return {
    prepare: `asks ${to} to prepare ${JSON.stringify(value)}`,
    yes: `votes yes on ${JSON.stringify(value)}, and must wait for the outcome`,
    no: `votes no on ${JSON.stringify(value)}`,
    commit: `tells ${to}${again} to commit`,
    abort: `tells ${to}${again} to abort`,
    done: `confirms the outcome to ${to}`,
    ask: `still waits; asks ${to} for the outcome`,
  }[type];
}

function tell(step: Step, { who }: Wording): string[] {
  const { input } = step;
  const counted = (type: TwoPhaseMessage['type'], words: (from: string) => string) =>
    alike(
      heardOf(step, type),
      () => type,
      (_, from) => words(who(from)),
    );
  const decided = effectsOf(step, 'decided').map(({ slot, value }) => {
    const { outcome, value: proposed } = decision.read(value)!;
    return input.type === 'start'
      ? `recalls that it ${outcome === 'commit' ? 'committed' : 'aborted'} transaction ${slot}`
      : `${outcome}s ${JSON.stringify(proposed)}`;
  });
  const [saved] = step.saved.map(({ value }) => value as unknown as TwoPhaseTransaction);
  const isUntold =
    saved !== undefined && step.sent.length === 0 && decided.length === 0 && heardOf(step, 'done').length === 0;
  const isTimeout = input.type === 'timer' && saved?.stage === 'abort';
  const unsent = { asked: 'that it begins', ready: 'its yes to', commit: 'the commit of', abort: 'the abort of' };
  return [
    ...counted('yes', (from) => `has a yes from ${isTimeout ? 'only ' : ''}${from}`),
    ...counted('no', (from) => `has a no from ${from}`),
    ...counted('done', (from) => `has a confirmation from ${from}`),
    ...counted(
      'ask',
      (from) => `is asked by ${from} for the outcome${step.sent.length === 0 ? ', which it does not know' : ''}`,
    ),
    ...counted('commit', (from) => `is told by ${from} to commit`),
    ...counted('abort', (from) => `is told by ${from} to abort`),
    ...(step.saved.length > 0 ? [] : counted('prepare', (from) => `is asked by ${from} to prepare again`)),
    isTimeout ? 'times out' : '',
    isUntold ? `saves ${unsent[saved.stage]} ${JSON.stringify(saved.value)}` : '',
    ...decided,
    ...step.sent.map(({ to, message }) => sendText(step, who(to), message)),
    ...step.replies.map(({ ok, text }) => (ok ? '' : `refuses the request: ${namedText(text)}`)),
  ];
}

function activities(step: Step): Activity[] {
  const isRepeat = step.saved.length === 0;
  const sent = step.sent.flatMap(({ to, message: { type, slot, value } }): Activity | [] => {
    if (type === 'prepare') return activity('ask', ['to prepare', { slot, value }], { slot });
    if (type === 'yes' || type === 'no') return activity('vote', [type], { slot });
    if (type === 'ask') return activity('wait', [', and', verb('ask'), { node: to[0]! }], { slot });
    if (type === 'done') return [];
    if (isRepeat) return activity('repeat', [`its ${type}`], { slot });
    return step.input.type === 'timer'
      ? activity('time', ['out,', verb('decide'), `to ${type}`], { slot })
      : activity('decide', [`to ${type}`], { slot });
  });
  if (sent.length > 0 || step.input.type === 'start') return sent;
  return effectsOf(step, 'decided').map(({ slot, value }) =>
    activity(decision.read(value)!.outcome, [{ slot, value, rank: null }], { slot }),
  );
}

export const twophaseNarrator: Narrator<TwoPhaseMessage> = {
  recall: (step, before) => ({ role: roleOf(step, before.role) }),
  tell,
  activities,
  isGossip: () => false,
  topicOf: ({ type, slot }) =>
    type === 'yes' || type === 'no' ? `votes ${slot}` : type === 'done' ? `done ${slot}` : null,
  settles(step) {
    if (step.saved.length === 0 || sentOf(step, 'prepare').length > 0) return [];
    return step.saved.map(({ key }) => `${messageIn(step)?.type === 'done' ? 'done' : 'votes'} ${key}`);
  },
  slotOf,
};
