import type { Effect, MessageKind } from '../kit/protocol.ts';
import type { Reader, Writer } from '#util/codec.ts';
import type { BallotLabel } from './labels/label.ts';

export interface ProgramMessage {
  /** The index into `messageKinds` or, for a program that decides values, into `decidingKinds`. */
  readonly kind: number;
  /** Whether the message may carry a client's request, which a program would execute again if it were duplicated. */
  readonly isOnce: boolean;
  /** The body's type, sanitised for display. */
  readonly type: string;
  readonly src: string;
  readonly dest: string;
  /** JSON, as it was printed. */
  readonly body: string;
  /** Absent if there are none. */
  readonly labels?: readonly BallotLabel[];
}

export type ProgramEffects = Effect<ProgramMessage>[];

const ofClients = { family: 'other', ofClients: true } as const;

// prettier-ignore
const paxosKinds = [
  { name: 'prepare', within: 'election', letter: 'P', shape: 'circle', family: 'phase1', meaning: 'Phase 1a: a proposer asks an acceptor to promise its ballot.' },
  { name: 'promise', within: 'election-reply', letter: 'p', shape: 'diamond', family: 'phase1', meaning: 'Phase 1b: the acceptor promises to refuse lower ballots, and reports its last vote.' },
  { name: 'accept', within: 'replication', letter: 'A', shape: 'square', family: 'phase2', meaning: 'Phase 2a: a proposer asks an acceptor to vote for a value.' },
  { name: 'accepted', within: 'replication-reply', letter: 'a', shape: 'hexagon', family: 'phase2', meaning: 'Phase 2b: the acceptor has voted for the value in this ballot.' },
  { name: 'nack', within: 'message-reply', letter: '×', shape: 'cross', family: 'refuse', meaning: 'The acceptor refuses a ballot.' },
] as const satisfies readonly MessageKind[];

export const decidingKinds: readonly MessageKind[] = [
  ...paxosKinds,
  { name: 'message', letter: 'M', shape: 'triangle', family: 'other', meaning: 'Any other message of the program.' },
];

// prettier-ignore
export const messageKinds = [
  { name: 'read', letter: 'R', shape: 'circle', ...ofClients, meaning: 'A client reads a key.' },
  { name: 'write', letter: 'W', shape: 'circle', ...ofClients, meaning: 'A client writes a key.' },
  { name: 'cas', letter: 'C', shape: 'circle', ...ofClients, meaning: 'A client compares and swaps a key.' },
  { name: 'ok', letter: 'k', shape: 'diamond', ...ofClients, meaning: 'The reply to a read, write or cas.' },
  { name: 'error', letter: '!', shape: 'cross', family: 'refuse', ofClients: true, meaning: 'An error, with its code.' },
  { name: 'election', letter: 'E', shape: 'circle', family: 'phase1', meaning: 'A request whose type mentions vote, elect or prepare.' },
  { name: 'election-reply', letter: 'e', shape: 'diamond', family: 'phase1', meaning: 'A reply whose type mentions vote, elect, prepare or promise.' },
  { name: 'replication', letter: 'A', shape: 'square', family: 'phase2', meaning: 'A request whose type mentions append, accept or heartbeat.' },
  { name: 'replication-reply', letter: 'a', shape: 'hexagon', family: 'phase2', meaning: 'A reply whose type mentions append, accept or heartbeat.' },
  { name: 'message', letter: 'M', shape: 'square', family: 'other', meaning: 'Any other message of the program.' },
  { name: 'message-reply', letter: 'm', shape: 'hexagon', family: 'other', meaning: 'Any other reply of the program.' },
  ...paxosKinds,
] as const satisfies readonly MessageKind[];

type KindName = (typeof messageKinds)[number]['name'];

function kindNameOf(type: string, hasReplyId: boolean): KindName {
  if (isOperation(type) || type === 'error') return type;
  if (/^(read|write|cas)_ok$/.test(type)) return 'ok';
  const isReply = hasReplyId || /(ok|res|resp|response|result|reply|ack|ed|promise|^vote)$/i.test(type);
  if (/vote|elect|prepare|promise/i.test(type)) return isReply ? 'election-reply' : 'election';
  if (/append|^msgapp|accept|heartbeat/i.test(type)) return isReply ? 'replication-reply' : 'replication';
  return isReply ? 'message-reply' : 'message';
}

/** @param hasReplyId whether the body has `in_reply_to` */
export function kindFor(type: string, hasReplyId: boolean): number {
  const wanted = kindNameOf(type, hasReplyId);
  return messageKinds.findIndex(({ name }) => name === wanted);
}

/** Returns the kind that a label, or a type of the same name, stands for; otherwise that of any other message. */
export function paxosKindFor(kinds: readonly MessageKind[], is: string): number {
  const wanted = paxosKinds.some(({ name }) => name === is) ? is : 'message';
  return kinds.findIndex(({ name }) => name === wanted);
}

/** Narrows the kind of an unlabelled message of a store that reports Paxos, if its type uses a word of Paxos. */
export function guessedPaxosKind({ kind, type }: Pick<ProgramMessage, 'kind' | 'type'>): number {
  const { name } = messageKinds[kind]!;
  const telling = name === 'message-reply' ? /^nack$/i : /^(?!.*(nack|reject|refus|fail)).*(prepare|promise|accept)/i;
  const narrower = telling.test(type) && paxosKinds.find(({ within }) => within === name);
  return narrower ? paxosKindFor(messageKinds, narrower.name) : kind;
}

function isOperation(type: string): type is 'read' | 'write' | 'cas' {
  return type === 'read' || type === 'write' || type === 'cas';
}

/** Whether a server's message looks like a forwarded client request, bare or wrapped. */
export function looksForwarded({ kind, type, src, body }: Omit<ProgramMessage, 'isOnce'>): boolean {
  if (isOperation(type) || src.startsWith('c')) return true;
  if (!messageKinds[kind]!.name.startsWith('message')) return false;
  return /forward|fwd|proxy|relay|client|prop/i.test(type) || /"(read|write|cas)\\?"/i.test(body);
}

/** The flags in a message's first byte. */
const ONCE = 1;
const LABELLED = 2;

export function isOnceAt(bytes: Uint8Array, start: number): boolean {
  return (bytes[start]! & ONCE) !== 0;
}

export function encode({ isOnce, type, src, dest, body, labels }: ProgramMessage, writer: Writer): void {
  writer.byte((isOnce ? ONCE : 0) | (labels ? LABELLED : 0));
  for (const text of [type, src, dest, body]) writer.text(text);
  if (labels) writer.text(JSON.stringify(labels));
}

export function decode(kind: number, reader: Reader): ProgramMessage {
  const flags = reader.byte();
  const isOnce = (flags & ONCE) !== 0;
  const message = { kind, isOnce, type: reader.text(), src: reader.text(), dest: reader.text(), body: reader.text() };
  return flags & LABELLED ? { ...message, labels: JSON.parse(reader.text()) as BallotLabel[] } : message;
}

export function labelOf(reader: Reader): string {
  reader.byte();
  return reader.text();
}
