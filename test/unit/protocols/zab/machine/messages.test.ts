import { describe, expect, it } from 'vitest';
import { CodecError, Reader, Writer } from '#util/codec.ts';
import { ProtocolError } from '#protocols/kit/protocol.ts';
import { ENTRIES_MAX, messageKinds, modes, type ZabMessage } from '#protocols/zab/machine/messages.ts';
import { zab } from '#protocols/zab/machine/zab.ts';

const last = { epoch: 300, counter: 70_000 };
const entry = {
  epoch: 300,
  counter: 1,
  leader: 3,
  command: {
    type: 'operation',
    client: 16,
    session: 1003,
    sequence: 4,
    operation: { type: 'put', key: 'x', value: 'é' },
  },
} as const;

const config = {
  index: 12,
  members: [
    { node: 1, diskId: 1 },
    { node: 3, diskId: 4 },
  ],
};

const messages: readonly ZabMessage[] = [
  ...modes.map(
    (mode) => ({ type: 'vote', round: 400, mode, choice: { leader: 3, current: 300, last }, disk: 2, config }) as const,
  ),
  { type: 'follower-info', round: 400, accepted: 301, disk: 3, joins: true },
  { type: 'new-epoch', round: 400, epoch: 302 },
  { type: 'ack-epoch', epoch: 302, current: 300, last: { index: 100_000, ...last }, counts: true },
  { type: 'ack-epoch', epoch: 302, current: 0, last: { index: 0, epoch: 0, counter: 0 }, counts: false },
  { type: 'trunc', epoch: 302, to: { index: 99_999, epoch: 300, counter: 69_999 } },
  { type: 'diff', epoch: 302, entries: [entry, { ...entry, counter: 2, command: { type: 'no-op' } }] },
  { type: 'snap', epoch: 302, to: { index: 9, epoch: 3, counter: 4 }, config, database: '{"x":"é"}' },
  { type: 'new-leader', epoch: 302, base: 100_000 },
  { type: 'ack', epoch: 302, upTo: 100_001 },
  { type: 'up-to-date', epoch: 302, upTo: 100_001 },
  { type: 'propose', index: 100_001, entry },
  { type: 'commit', epoch: 302, upTo: 100_001 },
  { type: 'close', round: 400 },
  { type: 'ping', epoch: 302, round: 1_000 },
  { type: 'pong', epoch: 302, round: 1_000 },
  {
    type: 'request',
    client: 17,
    session: 1,
    sequence: 2,
    operation: { type: 'get', key: 'x' },
    reads: 'quorum',
    hops: 2,
  },
  { type: 'response', session: 1, sequence: 2, result: { type: 'value', value: null } },
  { type: 'change', server: 2, id: 7, add: [4], remove: [1, 3], hops: 1 },
  { type: 'answer', id: 7, ok: true, outcome: 'done', text: 'members n2 n4', holds: { slot: 12, members: [2, 4] } },
  { type: 'redirect', session: 1, sequence: 2, leader: 0, why: 'this server looks for a leader' },
];

function bytesOf(message: ZabMessage): Uint8Array {
  const writer = new Writer();
  zab.encode(message, writer);
  return writer.view().slice();
}

describe('messages', () => {
  it('ZAB messages of every kind survive encoding and decoding', () => {
    for (const message of messages) {
      const reader = new Reader(bytesOf(message));
      expect(zab.decode(zab.kindOf(message), reader)).toEqual(message);
      expect(reader.done).toBe(true);
    }
    expect(new Set(messages.map((message) => zab.kindOf(message))).size).toBe(messageKinds.length);
  });

  it('ZAB messages that are malformed are refused', () => {
    expect(() => zab.decode(99, new Reader(new Uint8Array(0)))).toThrow(
      new CodecError('no message of ZAB has kind 99'),
    );
    expect(() => zab.decode(0, new Reader(new Uint8Array([1, 9])))).toThrow('unknown server mode');
    const many = { type: 'diff', epoch: 1, entries: Array.from({ length: ENTRIES_MAX + 1 }, () => entry) } as const;
    expect(() => zab.decode(zab.kindOf(many), new Reader(bytesOf(many)))).toThrow(`a list of ${ENTRIES_MAX + 1}`);
  });
});

describe('the configuration', () => {
  it('the ZAB configuration is completed with defaults, and survives JSON', () => {
    const config = zab.config({ reads: 'quorum', load: { sessions: 0 } }, [1, 2, 3]);
    expect(config).toMatchObject({
      reads: 'quorum',
      followers: 'forward',
      snapshotEvery: 200,
      load: { sessions: 0, keys: 8 },
    });
    expect(zab.config(JSON.parse(JSON.stringify(config)), [1, 2, 3])).toEqual(config);
  });

  it.each<[object, string]>([
    [{ reads: 'lease' }, 'config.reads'],
    [{ syncLimit: 1 }, 'config.syncLimit'],
    [{ followers: 'ignore' }, 'config.followers'],
    [{ snapshotKeep: -1 }, 'config.snapshotKeep'],
    [{ load: { sessions: 1000 } }, 'config.load.sessions'],
  ])("the ZAB configuration %j is refused with the field's name", (given, field) => {
    expect(() => zab.config(given, [1, 2, 3])).toThrow(expect.objectContaining({ field }));
    expect(() => zab.config(given, [1, 2, 3])).toThrow(ProtocolError);
  });
});
