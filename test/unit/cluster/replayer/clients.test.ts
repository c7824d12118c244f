import { expect, test } from 'vitest';
import { historyOf } from '#cluster/checks/linearizability/history.ts';
import type { Linearization } from '#cluster/checks/linearizability/linearization.ts';
import { Replayer } from '#cluster/replayer/replayer.ts';
import { PIECE_CALLS, type LinearizeQuery, ClientHistoryChecker } from '#cluster/replayer/clients.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { finish } from '#cluster/inline/replay.ts';
import { protocolOf } from '#protocols/kits.ts';
import { libraryText } from '#scenario/library.ts';
import type { RunEvent } from '#cluster/events/events.ts';
import { eventsOf } from '#test/support/events.ts';
import { runOf } from '#test/support/scenarios.ts';

function loadScenario(name: string) {
  const { header, until } = runOf(libraryText(name));
  const cluster = new InlineCluster(header);
  cluster.runUntil(until!);
  const run = cluster.run();
  const end = { at: cluster.now, seq: cluster.scheduler.log.seq };
  const replayer = new Replayer({ protocolOf });
  finish(replayer.load(run, end, 1, null));
  const ask = (question: Partial<LinearizeQuery> = {}): Linearization => {
    return finish(replayer.linearize({ seq: end.seq, since: 0, states: 1000, ...question }));
  };
  return { run, end, replayer, ask, events: eventsOf(cluster.scheduler.log) };
}

test("linearize returns the run's client history, faults and verdict", () => {
  const { ask, end, events } = loadScenario('stale-read');
  const told = ask();
  expect(told).toMatchObject({
    run: 1,
    seq: end.seq,
    head: end.seq,
    checked: 4,
    verdict: { type: 'violation' },
  });
  expect(told.calls.map(({ call }) => call)).toEqual(historyOf(events).calls);
  expect(told.faults).toMatchObject([{ kind: 'partition', text: 'n1 n2 c1 | n3 n4 n5 c2' }]);
});

test('the verdict is for the requested moment, whatever was requested before', () => {
  const { ask, events } = loadScenario('stale-read');
  const { verdict } = ask();
  if (verdict.type !== 'violation') throw new Error('it is one');
  const { returned } = historyOf(events).calls[verdict.failure.longest[0]!.blocked]!;
  expect(ask({ seq: returned }).verdict.type).toBe('linearizable');
  expect(ask({ seq: returned + 1 }).verdict.type).toBe('violation');
  expect(ask({ seq: 0 })).toMatchObject({ checked: 0, verdict: { type: 'linearizable', order: [] } });
});

test('linearize returns only the calls since a given event, or only the verdict', () => {
  const { ask, events } = loadScenario('stale-read');
  const { calls } = historyOf(events);
  const since = calls[2]!.returned;
  expect(ask({ since }).calls.map(({ index }) => index)).toEqual(
    calls.flatMap(({ returned }, index) => (returned >= since ? [index] : [])),
  );
  expect(ask({ since: null })).toMatchObject({ calls: [], faults: [], checked: 4, verdict: { type: 'violation' } });
});

test('a run loaded at an earlier moment has the client history up to there', () => {
  const { ask, run, replayer, events } = loadScenario('client-retry');
  const before = ask();
  const middle = events[Math.floor(events.length / 2)]!;
  const place = { at: middle.at, seq: middle.seq };
  finish(replayer.load(run, place, 2, null));
  const { seq } = replayer;
  const again = ask({ seq });
  expect(again.run).toBe(2);
  expect(again.calls.map(({ call }) => call)).toEqual(historyOf(events.slice(0, seq)).calls);
  expect(before.calls.length).toBeGreaterThanOrEqual(again.calls.length);
});

test('linearize rejects a moment that has not been executed', () => {
  const { ask, end } = loadScenario('stale-read');
  expect(() => ask({ seq: end.seq + 1 })).toThrow('has not been compared yet');
});

test('a long history is judged whole, and its operations come in pieces', () => {
  const checker = new ClientHistoryChecker(runOf(libraryText('stale-read')).header);
  const count = PIECE_CALLS + 2;
  for (let sequence = 0; sequence < count; sequence++) {
    const [call, seq] = [{ node: 16, session: 1, sequence, at: sequence }, 2 * sequence];
    checker.take({ type: 'invoke', seq, operation: '{"type":"get","key":"x"}', ...call } as RunEvent);
    checker.take({ type: 'return', seq: seq + 1, result: '{"type":"value","value":null}', ...call } as RunEvent);
  }
  const end = { at: count, seq: 2 * count };
  const ask = (since: number) => finish(checker.linearize(1, end, { seq: end.seq, since, states: 1 }));
  const first = ask(0);
  const second = ask(first.head);
  expect([first.checked, first.verdict.type, first.hasMore]).toEqual([count, 'linearizable', true]);
  expect([second.head, second.hasMore]).toEqual([end.seq, undefined]);
  expect([...first.calls, ...second.calls].map(({ index }) => index)).toEqual([...Array(count).keys()]);
});
