import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { outcome } from '#test/support/scenarios.ts';
import { isClient } from '#protocols/kit/protocol.ts';
import { ComparedCluster, type ComparedStart } from '#features/experiments/compare/run/cluster.ts';
import { comparisonStartOf } from '#features/experiments/compare/run/start.ts';
import { repeatPlan, repeatSeed } from '#features/experiments/compare/run/repeat.ts';
import { spreadsOf } from '#features/experiments/compare/spread.ts';
import { parseComparison } from '#scenario/comparisons/comparison.ts';
import { eventsOf } from '#test/support/events.ts';

const comparison = comparisonStartOf(
  parseComparison(readFileSync(join(import.meta.dirname, 'leader-cut-off.yaml'), 'utf8'), 'leader-cut-off.yaml'),
  null,
  0,
);

function played(start: ComparedStart, until: number, step = until): ComparedCluster {
  const one = new ComparedCluster(start);
  for (let at = 0; at < until;) one.runUntil((at = Math.min(until, at + step)));
  return one;
}

describe.each(comparison.starts)('$title', (start) => {
  const whole = played(start, comparison.until!);
  const measured = whole.measured();

  test('a comparison counts messages between servers, and bytes', () => {
    const sent = eventsOf(whole.cluster.scheduler.log).filter((event) => event.type === 'send');
    const between = sent.filter(({ node, to }) => node !== to && !isClient(node) && !isClient(to));
    expect(measured.messages).toBe(between.length);
    expect(measured.bytes).toBe(between.reduce((sum, { body }) => sum + body.length, 0));
  });

  test('a compared cluster is leaderless from the cut until the next leader is elected', () => {
    const events = eventsOf(whole.cluster.scheduler.log);
    const leads = events.filter((event) => event.type === 'lead' && event.on);
    const next = leads.find(({ at }) => at > 20_000_000)!;
    expect(measured.elections).toBe(leads.length);
    expect(measured.leaderless).toBe(leads[0]!.at + next.at - 20_000_000);
  });

  test('a comparison gives the same measures however the run is split into steps', () => {
    expect(played(start, comparison.until!, 333_333).measured()).toEqual(measured);
  });

  test('a compared cluster meets its expectations', () => {
    expect(outcome(start, whole.cluster).map(({ state }) => state)).toEqual(['met', 'met']);
  });
});

test('an unanswered request counts with its latency so far', () => {
  const text = `synod: 1
title: Nobody answers
compare: [{ protocol: raft }, { protocol: twophase }, { protocol: paxos }]
nodes: 3
clients: 1
seed: 3
commands:
  - { at: 10 s, type: partition, groups: [[n1], [n2], [n3]] }
  - { at: 12 s, type: propose, node: n1, value: red }
`;
  const { starts } = comparisonStartOf(parseComparison(text, 'a.yaml'), null, 0);
  for (const { title, header } of starts) {
    const config =
      title === 'Raft'
        ? { ...(header.config as object), load: { ...(header.config as { load: object }).load, sessions: 0 } }
        : header.config;
    const { median, decisions } = played(
      { title, header: { ...header, config }, expected: null },
      30_000_000,
    ).measured();
    // Two-phase commit aborts, which has no latency; the others wait.
    if (title === 'Two-phase commit') expect([median, decisions]).toEqual([null, 0]);
    else expect([median, decisions]).toEqual([{ us: 18_000_000, open: true }, 0]);
  }
});

test('the same seed gives the same measures, and another seed different ones', () => {
  const { starts } = comparison;
  const plan = repeatPlan(starts, 30_000_000, 11, { from: 0, to: 2 });
  const [one, other] = [plan.next()!, plan.next()!];
  const results = [one, other].map(repeatSeed);
  expect(repeatSeed(other)).toEqual(results[1]);
  expect(results[0]!.measured[0]).toMatchObject(played(starts[0]!, 30_000_000).measured());
  expect(results[0]!.measured[0]!.median).not.toEqual(results[1]!.measured[0]!.median);
  // Results are reported in seed order, whichever thread finishes first.
  expect([plan.next(), plan.end(other, results[1]!), plan.result()]).toEqual([null, [], false]);
  expect(plan.end(one, results[0]!).map(({ result }) => result)).toEqual(results);
  const [first] = spreadsOf(results, starts.length);
  const values = results.map(({ measured }) => measured[0]!.decisions).sort((a, b) => a - b);
  expect(first!.decisions).toMatchObject({ of: 2, min: values[0], max: values[1], median: values[0] });
});
