import { expect, it } from 'vitest';
import type { ServiceRecord } from '#cluster/results/service-log.ts';
import { P99_SAMPLES_MIN, serviceOf } from '#cluster/results/summary.ts';
import { serviceFacts } from '#view/results/service-text.ts';

const END = 1000;

function operation(at: number, until: number, isRead = false, ending: object = { type: 'answered' }): object[] {
  const request = { node: 16, at, isRead };
  return [
    { type: 'asked', at, request },
    { ...ending, at: until, request },
  ];
}
const serviceIn = (...records: object[]) =>
  serviceOf(
    (records.flat() as ServiceRecord[]).toSorted((a, b) => a.at - b.at),
    END,
  );
const leader = (at: number, node: number | null) => ({ type: 'leader', at, leader: node });

it('only writes have a latency', () => {
  expect(serviceIn(operation(0, 10), operation(20, 90, true)).latency).toMatchObject({ samples: 1, max: 10 });
});

it('a write that still waits counts as longer than it has waited', () => {
  const waiting = [400, 500].map((at) => operation(at, END)[0]!);
  const service = serviceIn(operation(0, 10), waiting);
  expect(service.latency).toEqual({ samples: 1, median: 500, p99: null, max: 600, bounds: ['median', 'max'] });
  expect(serviceFacts(service, 0)[2]!.text).toContain('median over 500 µs, slowest over 600 µs');
  const fresh = () => operation(END, END)[0]!;
  expect(serviceIn(fresh()).latency).toBeNull();
  expect(serviceIn(waiting, fresh(), fresh()).latency).toMatchObject({ median: 0, max: 600 });
});

it('a write that was given up has a bound, and a refused or aborted one has no time', () => {
  const medianWith = (type: string) =>
    serviceIn(operation(0, 10), operation(0, 30), operation(0, 20, false, { type })).latency!.median;
  expect(['abandoned', 'refused', 'rejected'].map(medianWith)).toEqual([30, 10, 10]);
});

it('a 99th percentile needs 100 writes', () => {
  const p99Of = (length: number) => serviceIn(...Array.from({ length }, (_, i) => operation(i, i + 1))).latency!.p99;
  expect([p99Of(P99_SAMPLES_MIN - 1), p99Of(P99_SAMPLES_MIN)]).toEqual([null, 1]);
});

it('start-up is no outage, and ends with the first write or fault', () => {
  expect(serviceIn(operation(0, 100), operation(200, 210)).outage).toEqual({ from: 200, us: 10, open: false });
  expect(serviceIn(operation(0, 100), { type: 'fault', at: 40 }).outage).toEqual({ from: 40, us: 60, open: false });
});

it('an answered read does not end an outage while a write waits', () => {
  const { outage } = serviceIn(operation(0, 1), operation(10, 110), operation(20, 60, true));
  expect(outage).toEqual({ from: 10, us: 100, open: false });
});

it('a failed request does not end an outage', () => {
  const failed = operation(10, 20, false, { type: 'abandoned', hasFailed: true });
  expect(serviceIn(operation(0, 1), failed).outage).toEqual({ from: 10, us: END - 10, open: true });
});

it.each([
  ['its quorum is back', [leader(210, 1)], null],
  ['it still waits for its quorum', [], null],
  ['it is elected again', [{ type: 'resigned', at: 205, node: 1 }, leader(210, 1)], { from: 200, us: 10, open: false }],
  ['it has crashed', [{ type: 'act', at: 205, crashed: 1 }], { from: 200, us: END - 200, open: true }],
])('a failover needs the loss of the leader: %s', (_, records, failover) => {
  expect(serviceIn(leader(100, 1), leader(200, null), records).failover).toEqual(failover);
});

it('the first election is no failover', () => {
  const { failover } = serviceIn(leader(100, 1), leader(200, null), leader(210, 2));
  expect(failover).toEqual({ from: 200, us: 10, open: false });
});
