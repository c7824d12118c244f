import { describe, expect, it } from 'vitest';
import { CodecError, Reader, Writer } from '#util/codec.ts';
import { ENTRIES_MAX, messageKinds, refusalReasons, type RaftMessage } from '#protocols/raft/machine/messages.ts';
import { raft } from '#protocols/raft/machine/raft.ts';
import type { LogCommand } from '#protocols/log-service/command.ts';

const members = [
  { node: 1, diskId: 1 },
  { node: 3, diskId: 12 },
];
const old = [{ node: 2, diskId: 1 }];
const commands: readonly LogCommand[] = [
  { type: 'no-op' },
  { type: 'members', members },
  { type: 'members', members, old },
  { type: 'operation', client: 16, session: 1003, sequence: 4, operation: { type: 'put', key: 'x', value: 'é' } },
];
const entries = commands.map((command, i) => ({ term: 300 + i, leader: i + 1, command }));
const candidacy = { term: 300, diskId: 2, lastIndex: 70_000, lastTerm: 299 };

const messages: readonly RaftMessage[] = [
  { type: 'pre-vote', ...candidacy },
  { type: 'pre-voted', term: 4, diskId: 2, granted: true, own: 3 },
  { type: 'pre-voted', term: 4, diskId: 1, granted: false, own: 5 },
  { type: 'request-vote', ...candidacy, transfer: false },
  { type: 'request-vote', ...candidacy, transfer: true },
  { type: 'vote', term: 4, diskId: 2 },
  ...refusalReasons.map((why) => ({ type: 'refuse', term: 5, why }) as const),
  { type: 'append-entries', term: 304, prevIndex: 70_000, prevTerm: 299, entries, commit: 69_999 },
  { type: 'append-entries', term: 1, prevIndex: 0, prevTerm: 0, entries: [], commit: 0 },
  { type: 'appended', term: 4, diskId: 2, upTo: 1_000_000 },
  { type: 'mismatch', term: 4, diskId: 1, prevIndex: 9, hint: 7 },
  { type: 'heartbeat', term: 4, commit: 9, round: 1_000, lease: 4_000_000 },
  { type: 'alive', term: 4, diskId: 2, round: 1_000 },
  {
    type: 'install-snapshot',
    term: 4,
    index: 9,
    entryTerm: 3,
    config: { index: 0, members, old: null },
    database: '{"x":"é"}',
  },
  { type: 'install-snapshot', term: 4, index: 9, entryTerm: 3, config: { index: 7, members, old }, database: 'null' },
  { type: 'timeout-now', term: 4 },
  {
    type: 'request',
    client: 17,
    session: 1,
    sequence: 2,
    operation: { type: 'get', key: 'x' },
    reads: 'lease',
    hops: 2,
  },
  { type: 'response', session: 1, sequence: 2, result: { type: 'value', value: null } },
  { type: 'redirect', session: 1, sequence: 2, leader: 0, why: 'no server leads' },
  { type: 'join', node: 4, diskId: 2, hops: 1 },
  { type: 'change', server: 2, id: 7, add: [4], remove: [1, 2], hops: 0 },
  {
    type: 'answer',
    id: 7,
    ok: true,
    outcome: 'done',
    text: 'members n3 n4, from entry 9 on',
    holds: { slot: 9, members: [3, 4] },
  },
];

function bytesOf(message: RaftMessage): Uint8Array {
  const writer = new Writer();
  raft.encode(message, writer);
  return writer.view().slice();
}

describe('messages', () => {
  it('Raft messages of every kind survive encoding and decoding', () => {
    for (const message of messages) {
      const reader = new Reader(bytesOf(message));
      expect(raft.decode(raft.kindOf(message), reader)).toEqual(message);
      expect(reader.done).toBe(true);
    }
    expect(new Set(messages.map((message) => raft.kindOf(message))).size).toBe(messageKinds.length);
  });

  it('Raft messages have a kind whose name matches their type', () => {
    for (const message of messages) expect(messageKinds[raft.kindOf(message)]!.name).toBe(message.type);
  });

  it('Raft messages that are truncated are refused', () => {
    for (const message of messages) {
      const bytes = bytesOf(message);
      const cut = new Reader(bytes.subarray(0, bytes.length - 1));
      expect(() => raft.decode(raft.kindOf(message), cut), message.type).toThrow(CodecError);
    }
  });

  it('Raft messages with an unknown kind, an unknown reason or too many entries are refused', () => {
    const kind = (name: RaftMessage['type']): number => messageKinds.findIndex((one) => one.name === name);
    expect(() => raft.decode(messageKinds.length, new Reader(new Uint8Array(8)))).toThrow(CodecError);
    expect(() => raft.decode(kind('refuse'), new Reader(Uint8Array.of(1, refusalReasons.length)))).toThrow(CodecError);
    const writer = new Writer();
    for (const number of [1, 0, 0, 0, ENTRIES_MAX + 1]) writer.uint(number);
    expect(() => raft.decode(kind('append-entries'), new Reader(writer.view()))).toThrow(CodecError);
  });

  it('Raft messages have a unique combination of letter and shape', () => {
    expect(new Set(messageKinds.map(({ letter, shape }) => letter + shape)).size).toBe(messageKinds.length);
  });

  it('Raft messages are described in one line', () => {
    const lines = messages.map((message) => raft.describe(message));
    for (const line of lines) expect(line).toMatch(/^[^\n]{5,}$/);
    expect(lines).toContain(
      'asks for a vote in term 300, for the leader hands over; its log ends at entry 70000 of term 299',
    );
    expect(lines).toContain('refused, in term 5: its own log is more up to date');
  });
});
