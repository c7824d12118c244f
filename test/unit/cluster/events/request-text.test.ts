import { expect, test } from 'vitest';
import { requestText } from '#cluster/events/request-text.ts';
import { createHeader } from '#cluster/setup/run.ts';
import { readEvents } from '#cluster/events/packed-events.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { protocolNamed } from '#protocols/kits.ts';

test('requestText replaces a lone surrogate with U+FFFD since engine 4', () => {
  const body = { type: 'propose', slot: 1, value: 'a\ud800b\\ud800 🌱' };
  expect(JSON.parse(requestText(4, body))).toEqual({ ...body, value: 'a\ufffdb\\ud800 🌱' });
  expect(requestText(3, body)).toBe(JSON.stringify(body));
});

test('a proposed value with a lone surrogate is chosen without a violation', () => {
  const cluster = new InlineCluster(
    createHeader(protocolNamed('paxos'), { nodes: 3, seed: 1, client: { enabled: false } }),
  );
  const { log } = cluster.scheduler;
  const mark = log.mark();
  cluster.command({ type: 'propose', node: 1, value: 'heron \ud800' });
  cluster.runUntil(5_000_000);
  const events = [...readEvents(log.since(mark)!)];
  expect(events.filter(({ type }) => type === 'violation')).toEqual([]);
  expect(events.find(({ type }) => type === 'chosen')).toMatchObject({ value: 'heron \ufffd' });
});
