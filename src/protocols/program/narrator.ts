/** The log of a user's program, from its messages, saves and reports. Only labels say what they mean. */
import { activity, type Activity } from '../kit/face/activity.ts';
import { listText } from '../kit/face/listing.ts';
import {
  alike,
  effectsOf,
  hasFired,
  slotsText,
  type Narrator,
  type NodeStep,
  type Wording,
} from '../kit/face/narrator.ts';
import { excerpt } from './json-text.ts';
import { messageKinds, type ProgramMessage } from './messages.ts';
import { OUTPUT_TIMER, OWN_TIMER } from './server-state.ts';
import { labelClauses, labelTopic, settledTopics } from './labels/narration.ts';

const FIELDS_SHOWN_MAX = 4;
const KEYS_SHOWN_MAX = 3;
const VALUE_SHOWN_MAX = 24;
const ENVELOPE = /^(type|msg_id|in_reply_to|synod_opaque)$/;
/** A wall-clock program prints its response some time after the input. */
const UNANSWERED = 'unanswered ';

function fieldsOf({ body }: ProgramMessage): [string, unknown][] {
  return Object.entries(JSON.parse(body) as object).filter(([name]) => !ENVELOPE.test(name));
}

/** Words a message by its type and first fields: `request_vote (term 2, last_index 5)`. */
function messageText(message: ProgramMessage): string {
  const fields = fieldsOf(message).map(([name, value]) => {
    const text = Array.isArray(value) && value.length > 0 ? `[${value.length}]` : JSON.stringify(value);
    return `${excerpt(name, VALUE_SHOWN_MAX)} ${excerpt(text, VALUE_SHOWN_MAX)}`;
  });
  const shown = fields.length > FIELDS_SHOWN_MAX ? [...fields.slice(0, FIELDS_SHOWN_MAX), '…'] : fields;
  return shown.length === 0 ? message.type : `${message.type} (${shown.join(', ')})`;
}

/** Heartbeats, and the replies to them. A reply that makes the program decide something still gets a line. */
function isGossip(message: ProgramMessage): boolean {
  if (message.labels) return false;
  if (/heartbeat|^p[io]ng/i.test(message.type)) return true;
  const { name } = messageKinds[message.kind]!;
  if (name === 'replication-reply') return /append|^msgapp/i.test(message.type) && !/:\s*false\b/.test(message.body);
  return name === 'replication' && /"entries":\s*(\[\s*\]|null)/i.test(message.body);
}

const unlabelledText = (message: ProgramMessage): string => (message.labels ? '' : messageText(message));

/** @param instance for a program that decides values: the instance under which the line is listed, or 0 */
export function programClauses(step: NodeStep<ProgramMessage>, wording: Wording, instance?: number): string[] {
  const { who, notes, laterNotes } = wording;
  const { heard, said } = labelClauses(step, wording, instance ?? 0);
  const { input } = step;
  const isOwnTimer = input.type === 'timer' && input.name !== OUTPUT_TIMER && !input.name.startsWith(OWN_TIMER);
  const keys = step.saved.map(({ key }) => excerpt(key, VALUE_SHOWN_MAX));
  const slots = instance === undefined ? effectsOf(step, 'decided').map(({ slot }) => slot) : [];
  return [
    isOwnTimer ? `its timer ${JSON.stringify(input.name)} fires` : '',
    ...alike(step.heard, unlabelledText, (text, from) => `gets ${text} from ${who(from)}`),
    ...heard,
    ...notes,
    ...laterNotes,
    keys.length === 0 ? '' : `saves ${keys.length > KEYS_SHOWN_MAX ? `${keys.length} records` : listText(keys)}`,
    ...effectsOf(step, 'lead').map(
      ({ on, rank }) => `reports that it ${on ? 'leads' : 'no longer leads'} term ${rank.round}`,
    ),
    slots.length === 0 ? '' : `reports ${slotsText(slots, ['entry', 'entries'])} as committed`,
    ...said,
    ...alike(step.sent, unlabelledText, (text, to) => `sends ${text} to ${who(to)}`),
  ];
}

/** Names what a program reports, and the types of its messages that have no label. */
export function programActivities(step: NodeStep<ProgramMessage>): Activity[] {
  const types = step.sent.flatMap(({ message }) => (message.labels || isGossip(message) ? [] : message.type));
  return [
    ...effectsOf(step, 'lead').map(({ on, rank }) =>
      activity(on ? 'become' : 'step', [on ? 'leader' : 'down'], rank.round > 0 ? { rank } : {}),
    ),
    ...[...new Set(types)].map((type) => activity('send', [excerpt(type, VALUE_SHOWN_MAX)])),
  ];
}

export const programNarrator: Narrator<ProgramMessage> = {
  recall(step, before) {
    const led = effectsOf(step, 'lead').at(-1);
    if (led !== undefined) return { role: led.on ? 'leader' : 'server' };
    return { role: step.input.type === 'start' ? 'server' : before.role || 'server' };
  },
  tell: programClauses,
  activities: programActivities,
  isGossip,
  topicOf: (message) =>
    isGossip(message) ? null : (labelTopic(message) ?? `${UNANSWERED}${message.src} ${message.body}`),
  settles: (step) => (hasFired(step, OUTPUT_TIMER) ? [UNANSWERED] : settledTopics(step)),
};
