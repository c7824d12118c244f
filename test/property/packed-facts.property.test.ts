/** The checks' fast paths over packed event bytes agree with ordinary decoding. */
import { describe, expect, it } from 'vitest';
import { watchHistory } from '#check/linearizability/history-watch.ts';
import { historyOf } from '#check/linearizability/history.ts';
import { SaveJournal } from '#check/save-journal.ts';
import { Disk } from '#engine/cluster/disk/disk.ts';
import { readEvents } from '#engine/cluster/events/event-log.ts';
import { sampleFuzzRun } from '#explore/fuzz/fuzz-run.ts';
import { InlineCluster } from '#simulator/inline.ts';
import { Reader, Writer } from '#util/codec.ts';
import { numberedKeyIn, skipText } from '#util/packed.ts';
import { createRandom, nextInteger, nextItem } from '#util/random.ts';
import { numberOf } from '#protocols/paxos-family/conformance/state.ts';
import { recordKindIn, roundIn } from '#protocols/paxos/checks/packed-records.ts';
import { readRecord, roundRecord, slotRecord } from '#protocols/paxos/machine/state.ts';
import { packedSave } from '../support/packed-save.ts';
import { breadth } from '../support/breadth.ts';

function packed(...texts: string[]): Reader {
  const writer = new Writer();
  for (const text of texts) writer.text(text);
  return new Reader(writer.view());
}

function* neighboursOf(text: string): Generator<string> {
  for (let at = 0; at <= text.length; at++) {
    if (at < text.length) yield text.slice(0, at) + text.slice(at + 1);
    for (const character of '019"\\ ,}é') {
      yield text.slice(0, at) + character + text.slice(at);
      if (character !== text[at]) yield text.slice(0, at) + character + text.slice(at + 1);
    }
  }
}

describe('a journal of saves', () => {
  it.each([0, 40, 1_000])('a journal compacted after %i bytes leaves the same disk as direct saves', (growth) => {
    for (let seed = 1; seed <= breadth(12, 60); seed++) {
      const random = createRandom(seed);
      const [plain, disk] = [new Disk(), new Disk()];
      const journal = new SaveJournal(disk, growth);
      for (let step = 0; step < 400; step++) {
        const records = Array.from({ length: nextInteger(random, 0, 4) }, () => ({
          key: nextItem(random, ['', 'k', 'é', 'long'.repeat(40)]) + nextInteger(random, 0, seed % 12),
          value: nextItem(random, [null, null, step, 'null', 'ü'.repeat(step)]),
        }));
        const lies = nextInteger(random, 0, 40) === 0;
        const save = {
          writes: records.map(({ key, value }) => [key, value === null ? null : JSON.stringify(value)] as const),
          lies,
        };
        plain.applySaves([save], null);
        if (lies) {
          journal.flush();
          disk.applySaves([save], null);
        } else journal.add(...packedSave(records));
        if (nextInteger(random, 0, 30) > 0) continue;
        journal.flush();
        const how = nextItem(random, ['kept', 'last-lost', 'last-torn', 'erased', 'checkpoint'] as const);
        for (const one of [plain, disk]) void (how === 'checkpoint' ? one.save() : one.start(how));
        expect(disk.load(), `seed ${seed}, step ${step}`).toEqual(plain.load());
      }
    }
  });
});

describe('packed texts and keys', () => {
  it('skipText skips only an exact match', () => {
    const texts = ['', 'a', 'ab', 'é', 'Ã©', 'e', '→', 'x'.repeat(200), '😀'];
    for (const written of texts) {
      for (const asked of texts) {
        const reader = packed(written);
        expect(skipText(reader, asked)).toBe(written === asked);
        expect(reader.at).toBe(written === asked ? reader.end : 0);
      }
    }
  });

  it('numberedKeyIn accepts only canonical numbers', () => {
    for (const key of ['log.0', 'log.120', 'log.', `log.${'9'.repeat(17)}`, ...neighboursOf('log.120')]) {
      const usual = /^log\.(0|[1-9]\d{0,14})$/.exec(key);
      // The length byte of the following text is 0x31, the ASCII digit 1, which must not be read as part of the key.
      const reader = packed(key, 'x'.repeat(0x31));
      expect(numberedKeyIn(reader, 'log.'), key).toBe(usual === null ? -1 : Number(usual[1]));
      expect(reader.text()).toBe(usual === null ? key : 'x'.repeat(0x31));
    }
  });
});

describe('a Paxos record matched by its bytes', () => {
  const ballot = { round: 10, node: 3 };

  it.each(['heron', 'a"b', 'a\\b', 'a\nb', 'é'])(
    'a record is recognised as a promise or a vote for %j only if its bytes match exactly',
    (value) => {
      for (const action of ['promise', 'vote']) {
        const slot = {
          promised: ballot,
          acceptedBallot: action === 'vote' ? ballot : { round: 0, node: 0 },
          acceptedValue: action === 'vote' ? value : '',
        };
        const record = slotRecord(7, slot);
        const json = JSON.stringify(record.value);
        expect(readRecord({ key: record.key, value: JSON.parse(json) })).toEqual({ type: 'slot', instance: 7, slot });
        expect(recordKindIn(packed(json), numberOf(ballot), value)).toBe(
          action === 'promise' || value === 'heron' ? action : null,
        );
        for (const other of neighboursOf(json))
          expect(recordKindIn(packed(other), numberOf(ballot), value), other).toBeNull();
      }
    },
  );

  it('a record is recognised as a round only with the round key and a whole number', () => {
    const { key } = roundRecord(0);
    for (const json of ['0', '120', '', '-1', '1.5', '1e3', '01', 'null'])
      expect(roundIn(packed(key, json))).toBe(['0', '120'].includes(json) ? Number(json) : -1);
    for (const other of neighboursOf(key)) expect(roundIn(packed(other, '1'))).toBe(-1);
  });
});

describe('a client history recorded live', () => {
  it.each(['multipaxos', 'raft', 'zab'])(
    'the client history recorded live equals the one computed from the events (%s)',
    (protocol) => {
      let calls = 0;
      for (let seed = 1; seed <= breadth(8, 25); seed++) {
        const { header, until } = sampleFuzzRun({ protocol, mutant: null }, seed);
        const cluster = new InlineCluster(header);
        const { log } = cluster.scheduler;
        const [beginning, recorder] = [log.mark(), watchHistory(log)];
        cluster.runUntil(Math.min(until, 10_000_000));
        expect(recorder.history(), `seed ${seed}`).toEqual(historyOf(readEvents(log.since(beginning)!)));
        calls += recorder.history().calls.length;
      }
      expect(calls).toBeGreaterThan(100);
    },
  );
});
