// @module-tag slow
/** The checks' fast paths over packed event bytes agree with ordinary decoding. */
import { describe, expect, it } from 'vitest';
import { watchHistory } from '#cluster/checks/linearizability/history-watch.ts';
import { historyOf } from '#cluster/checks/linearizability/history.ts';
import { SaveJournal } from '#cluster/checks/save-journal.ts';
import { Disk } from '#cluster/disk/disk.ts';
import { readEvents } from '#cluster/events/event-log.ts';
import { sampleFuzzRun } from '#features/fuzz/fuzz-run.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { Reader, Writer } from '#util/codec.ts';
import { skipText } from '#util/packed.ts';
import { createRandom, nextInteger, nextItem } from '#util/random.ts';
import { packedSave } from '#test/support/disks/packed-save.ts';
import { breadth } from '#test/support/breadth.ts';

function packed(...texts: string[]): Reader {
  const writer = new Writer();
  for (const text of texts) writer.text(text);
  return new Reader(writer.view());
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

describe('packed texts', () => {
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
