import { describe, expect, it } from 'vitest';
import { readEvents } from '#cluster/events/event-log.ts';
import type { RunEvent } from '#cluster/events/events.ts';
import { sampleFuzzRun } from '#features/fuzz/fuzz-run.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import type { AnyChecker } from '#protocols/kit/proofs/checker.ts';
import { Reader } from '#util/codec.ts';
import { recordedEffects } from '#protocols/kit/effects.ts';
import type { AnyProtocol, Effect } from '#protocols/kit/protocol.ts';
import { protocols } from '#protocols/kits.ts';
import { checkersOf } from '#protocols/proofs.ts';
import { slowUnless } from '#test/support/tiers.ts';

const RUNS = 25;
/** Virtual µs per run. */
const UNTIL_MAX = 10_000_000;

const { proxy: untouchable, revoke } = Proxy.revocable({}, {});
revoke();

function withheld(protocol: AnyProtocol, { reads, sees }: AnyChecker, event: RunEvent): Effect<unknown> | null {
  if (event.type === 'send') {
    if (reads?.includes(protocol.messages[event.kind]!.name) ?? true) return null;
    return { type: 'send', to: event.to, message: protocol.decode(event.kind, new Reader(event.body)) };
  }
  const effect = event as Effect<unknown>;
  return event.type in recordedEffects && sees?.includes(effect.type) === false ? effect : null;
}

describe.each(protocols)('the checkers of $name', (protocol) => {
  it('checkers subscribe only to existing message kinds', () => {
    const asked = checkersOf(protocol.name).flatMap(({ reads = [], hears = [] }) => [...reads, ...hears]);
    expect(protocol.messages.map(({ name }) => name)).toEqual(expect.arrayContaining(asked));
  });

  it('checkers ignore effects that they do not subscribe to', slowUnless(!protocol.leaders), () => {
    const verdicts = new Set<unknown>();
    for (let seed = 1; seed <= RUNS; seed++) {
      const { header, until } = sampleFuzzRun({ protocol: protocol.name, mutant: null }, seed);
      const cluster = new InlineCluster(header, { checks: false });
      const beginning = cluster.scheduler.log.mark();
      cluster.runUntil(Math.min(until, UNTIL_MAX));
      for (const event of readEvents(cluster.scheduler.log.since(beginning)!)) {
        for (const checker of checkersOf(protocol.name)) {
          const effect = withheld(protocol, checker, event);
          if (effect !== null && 'node' in event)
            verdicts.add(checker.observe(untouchable, { seq: event.seq, node: event.node, effect }));
        }
      }
    }
    expect([...verdicts]).toEqual([null]);
  });
});
