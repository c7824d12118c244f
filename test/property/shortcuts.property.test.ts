/** The checkers' fast path (shortcut) must not change the violations, their events or the final facts. */
import { describe, expect, it } from 'vitest';
import { createMonitor } from '#check/monitor.ts';
import type { Monitor } from '#engine/cluster/scheduler/monitor.ts';
import type { RunHeader } from '#engine/cluster/run.ts';
import { sampleFuzzRun } from '#explore/fuzz/fuzz-run.ts';
import { InlineCluster } from '#simulator/inline.ts';
import type { AnyShortcut } from '#kit/proofs/checker.ts';
import { mutantsOf, protocolOf } from '#protocols/kits.ts';
import { shortcutOf } from '#protocols/proofs.ts';
import { runWithBrokenDisks } from '../support/broken-disks.ts';

const RUNS = 40;
const RUNS_OF_MUTANT = 2;
/** Virtual µs per run. */
const UNTIL_MAX = 20_000_000;
/** The monitor is saved and restored each time after this many events. */
const SAVE_EVERY = 4_999;

interface ShortcutCounts {
  shown: number;
  accepted: number;
  records: number;
  chosen: number;
  found: number;
}

function compare(name: string, shortcut: AnyShortcut, header: RunHeader, until: number, outcome: ShortcutCounts): void {
  const protocol = protocolOf(header);
  const counted = (accepted: boolean, as: 'accepted' | 'records' | 'chosen'): boolean => {
    outcome.shown++;
    if (accepted) outcome[as]++;
    return accepted;
  };
  const counting: AnyShortcut = {
    accepts: (...given) => counted(shortcut.accepts(...given), 'accepted'),
    acceptsRecord: (...given) => counted(shortcut.acceptsRecord(...given), 'records'),
    acceptsChosen: (...given) => counted(shortcut.acceptsChosen(...given), 'chosen'),
    expand: (facts) => shortcut.expand(facts),
  };
  const make = (own: AnyShortcut | null, saved?: unknown): Monitor => createMonitor(header, protocol, saved, own)!;
  let quick = make(counting);
  const thorough = make(null);
  let seq = 0;
  const cluster = new InlineCluster(header, { checks: false });
  cluster.scheduler.log.reader = {
    take(bytes, from, to) {
      if (++seq % SAVE_EVERY === 0) {
        const saved = quick.save();
        const before = JSON.stringify(saved, plain);
        const next = make(counting, saved);
        // Later events must not mutate the saved state.
        quick.take(bytes, from, to);
        quick.found();
        expect(JSON.stringify(saved, plain), `${name}, saved before event ${seq}`).toBe(before);
        quick = next;
      }
      quick.take(bytes, from, to);
      thorough.take(bytes, from, to);
      const found = thorough.found();
      outcome.found += found.length;
      if (found.length > 0) expect(quick.found(), `${name}, event ${seq}`).toEqual(found);
    },
  };
  cluster.runUntil(Math.min(until, UNTIL_MAX));
  expect(quick.found(), name).toEqual([]);
  const [short, whole] = [quick, thorough].map(
    (monitor) => (monitor.save() as { readonly facts: readonly unknown[] }).facts,
  );
  shortcut.expand(short!);
  expect(JSON.stringify(short, plain), name).toBe(JSON.stringify(whole, plain));
}

/**
 * A JSON replacer that drops the copy-on-write `owner` fields, whose content is irrelevant: they are compared only by
 * identity.
 */
function plain(key: string, value: unknown): unknown {
  if (key === 'owner') return null;
  return value instanceof Map ? [...(value as Map<unknown, unknown>)].sort(([a], [b]) => Number(a) - Number(b)) : value;
}

describe('the shortcut of Paxos', () => {
  const protocol = 'paxos';
  const shortcut = shortcutOf(protocol)!;
  const outcome: ShortcutCounts = { shown: 0, accepted: 0, records: 0, chosen: 0, found: 0 };

  it('the fast path reports the same violations as the full checkers under any fault', () => {
    for (let seed = 1; seed <= RUNS; seed++) {
      const { header, until } = sampleFuzzRun({ protocol, mutant: null }, seed);
      compare(`fuzz seed ${seed}`, shortcut, header, until, outcome);
      const broken = runWithBrokenDisks(seed, 5, protocol);
      compare(`broken disks, seed ${seed}`, shortcut, broken.header, broken.until, outcome);
    }
    expect(outcome.found).toBeGreaterThan(RUNS / 2);
    expect(outcome.accepted).toBeGreaterThan(outcome.shown / 10);
    expect(Math.min(outcome.records, outcome.chosen)).toBeGreaterThan(outcome.shown / 200);
  });

  it('the fast path reports the same violations as the full checkers for every mutant', () => {
    for (const { name: mutant } of mutantsOf(protocol)) {
      for (let seed = 1; seed <= RUNS_OF_MUTANT; seed++) {
        const { header, until } = sampleFuzzRun({ protocol, mutant }, seed);
        compare(`${mutant}, seed ${seed}`, shortcut, header, until, outcome);
      }
    }
  });
});
