/** The exact answers to *Can it still change?*, in random runs whose packets and timers are handled by hand. */
import { describe, expect, it } from 'vitest';
import { breadth } from '#test/support/breadth.ts';
import { auditAgainstSearch, auditRun, emptyAudit } from '#test/support/oracles/exact-audit.ts';
import { SLOW } from '#test/support/tiers.ts';

const SIZES = [3, 5, 4, 3, 2];

it.each(['paxos', 'raft'])('the answers in a short run of %s agree with the run and with the search', (protocol) => {
  const audit = emptyAudit();
  auditRun(protocol, 3, 20, audit);
  auditAgainstSearch(protocol, 3, 20, 200, audit);
  expect(audit.errors).toEqual([]);
  expect(audit.answers).toBeGreaterThan(0);
});

describe.each(['paxos', 'multipaxos', 'raft'])('%s', SLOW, (protocol) => {
  it('an outcome that was ruled out never becomes possible again', () => {
    const audit = emptyAudit();
    for (let seed = 0; seed < breadth(7, 50); seed++) auditRun(protocol, SIZES[seed % SIZES.length]!, seed, audit);
    expect(audit.errors).toEqual([]);
    expect(audit.final).toBeGreaterThan(0);
  });

  it('every question gets a verdict, and the exhaustive search finds no other outcome', () => {
    const audit = emptyAudit();
    for (let seed = 0; seed < breadth(6, 16); seed++) auditAgainstSearch(protocol, 3 + (seed % 2), seed, 2000, audit);
    expect(audit).toMatchObject({ errors: [], unanswered: 0 });
    expect(audit.final).toBeGreaterThan(0);
    expect(audit.exhausted).toBeGreaterThan(0);
  });
});
