import type { Effect, MessageKind } from '#kit/protocol.ts';
import type { Reader, Writer } from '#util/codec.ts';

export interface ProgramMessage {
  /** The index into `messageKinds`. */
  readonly kind: number;
  /** Whether the message may carry a client's request, which a program would execute again if it were duplicated. */
  readonly isOnce: boolean;
  /** The body's type, sanitised for display. */
  readonly type: string;
  readonly src: string;
  readonly dest: string;
  /** JSON, as it was printed. */
  readonly body: string;
}

export type ProgramEffects = Effect<ProgramMessage>[];

const ofClients = { family: 'other', ofClients: true } as const;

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

function isOperation(type: string): type is 'read' | 'write' | 'cas' {
  return type === 'read' || type === 'write' || type === 'cas';
}

/** Whether a server's message looks like a forwarded client request, bare or wrapped. */
export function looksForwarded({ kind, type, src, body }: Omit<ProgramMessage, 'isOnce'>): boolean {
  if (isOperation(type) || src.startsWith('c')) return true;
  if (!messageKinds[kind]!.name.startsWith('message')) return false;
  return /forward|fwd|proxy|relay|client|prop/i.test(type) || /"(read|write|cas)\\?"/i.test(body);
}

export function encode({ isOnce, type, src, dest, body }: ProgramMessage, writer: Writer): void {
  writer.byte(isOnce ? 1 : 0);
  for (const text of [type, src, dest, body]) writer.text(text);
}

export function decode(kind: number, reader: Reader): ProgramMessage {
  const isOnce = reader.byte() === 1;
  return { kind, isOnce, type: reader.text(), src: reader.text(), dest: reader.text(), body: reader.text() };
}

export function labelOf(reader: Reader): string {
  reader.byte();
  return reader.text();
}
