// @module-tag slow
/**
 * *Paxos Made Simple*, section 2.4: two proposers that keep preempting each other make no progress; random backoff ends
 * the duel.
 */
import { describe, expect, it } from 'vitest';
import { Conversation } from '#test/interaction/conversation.ts';
import { paxosDialect } from '#test/interaction/paxos-dialect.ts';

const LATENCIES_MS = [1, 20, 150, 500, 900];
const DELAYS = [0, 0.25, 0.5, 0.99];
const cases = LATENCIES_MS.flatMap((latency) =>
  DELAYS.map((delay) => [latency, Math.round(1000 * latency * delay) / 1000]),
);

/** Returns the log of a duel in which n2 starts `delay` ms after n1. */
function duel(backoff: string, latency: number, delay: number, span: string): string {
  const cluster = new Conversation(paxosDialect);
  cluster.execute(`cluster 5 backoff=${backoff}`);
  cluster.execute('propose n1 1 red');
  cluster.execute(`run ${delay}ms ${latency}ms`);
  cluster.execute('propose n2 1 blue');
  return cluster.execute(`run ${span} ${latency}ms`);
}

describe('two proposers', () => {
  it.each(cases)(
    'two proposers duel forever without backoff (%f ms per hop, second starts after %f ms)',
    (latency, delay) => {
      const log = duel('off', latency, delay, `${latency * 100}ms`);
      expect(log).not.toContain('learns');
      expect(log.match(/retries at once/g)!.length).toBeGreaterThan(50);
    },
  );

  it.each(cases)('two proposers agree with backoff (%f ms per hop, second starts after %f ms)', (latency, delay) => {
    const log = duel('on', latency, delay, '60s');
    expect(log.match(/learns/g)).toHaveLength(5);
    expect(log.match(/replies yes/g)).toHaveLength(2);
    expect(log).not.toContain('VIOLATION');
  });
});
