import { describe, expect, it } from 'vitest';
import { countAnswers, programVerdict } from '#cluster/checks/linearizability/answered.ts';
import { checkHistory } from '#cluster/checks/linearizability/check.ts';
import { historyOf } from '#cluster/checks/linearizability/history.ts';
import { layOut } from '#view/history/layout.ts';
import { leaderFault } from '#cluster/script/leader-faults.ts';
import {
  primaryCopy,
  programRun,
  proxyTo,
  type Line,
  type MemoryProgram,
} from '#test/support/programs/memory-programs.ts';
import { SLOW } from '#test/support/tiers.ts';

type Run = ReturnType<typeof programRun>;

const idle = { config: { load: { sessions: 0 } } };
const silent: MemoryProgram = () => () => {};
const replying =
  (body: object): MemoryProgram =>
  (io) =>
  (message) =>
    io.reply(message, body);

function verdictOf(run: Run) {
  const history = historyOf(run.events());
  return programVerdict({
    verdict: checkHistory(history),
    answered: countAnswers(history.calls),
    isProgram: true,
  });
}

function operate({ cluster }: Run, operation: string): void {
  cluster.command({ type: 'request', node: 16, request: { type: 'operate', operation } });
}

describe.each(['wall-clock', 'lock-step'] as const)('the clients of a %s program', (mode) => {
  it.each([
    [false, 'passed'],
    [true, 'violation'],
  ])("a program's clients send requests to both sides of a partition (local reads: %s)", (readsLocally, state) => {
    const run = programRun(mode, primaryCopy(readsLocally));
    run.play(1);
    run.cluster.command({ type: 'partition', groups: [[1, 2], [3]] });
    run.play(6);
    expect(run.cluster.scheduler.router.groups[1]).toEqual([3, 18]);
    expect(verdictOf(run).state).toBe(state);
    expect(run.cluster.warnings).toEqual([]);
  });

  it("a program's clients never have a request duplicated, even a forwarded one", () => {
    const run = programRun(mode, primaryCopy());
    run.cluster.command({ type: 'network', settings: { duplication: { probability: 1 } } });
    run.play(3);
    const requests = run.started[0]!.lines.map((line) => JSON.parse(line) as Line).map(
      ({ src, body }) => `${src} ${body.msg_id}`,
    );
    expect(requests).toContain('c3 1');
    expect(new Set(requests).size).toBe(requests.length);
    expect(run.eventsOf('duplicate').length).toBeGreaterThan(20);
    expect(verdictOf(run).state).toBe('passed');
  });

  it.each([
    ['lin-kv', 'passed'],
    ['seq-kv', 'violation'],
    ['lww-kv', 'violation'],
  ])("a program's clients give a proxy to %s the verdict %s", (service, state) => {
    const run = programRun(mode, proxyTo(service));
    run.play(8);
    expect(verdictOf(run).state).toBe(state);
  });

  it("a program's clients get the answer from a service that their request was forwarded to", () => {
    const run = programRun(
      mode,
      (io) =>
        ({ src, body }) =>
          io.send('lin-kv', body, src),
    );
    run.play(2);
    expect(verdictOf(run).state).toBe('passed');
  });
});

describe('a lin-kv client', () => {
  it('a lin-kv client sends numbers, counts from 1, names servers from n0 if asked, and never resends', () => {
    const run = programRun('wall-clock', silent, { ...idle, firstName: 0 });
    operate(run, 'put 1 = 3');
    run.play(2);
    operate(run, 'cas 1: 3 → 4');
    run.play(2);
    expect(run.started[0]!.lines.map((line) => JSON.parse(line))).toMatchObject([
      { dest: 'n0', body: { type: 'init', node_id: 'n0', node_ids: ['n0', 'n1', 'n2'] } },
      { dest: 'n0', body: { type: 'write', msg_id: 1, key: 1, value: 3 } },
      { dest: 'n0', body: { type: 'cas', msg_id: 2, key: 1, from: 3, to: 4 } },
    ]);
    expect(run.eventsOf('abandon').map(({ session }) => session)).toEqual([1500, 2500]);
    expect(layOut(historyOf(run.events()), [], 4e6).lanes).toHaveLength(1);
  });

  it.each<[string, object, string]>([
    ['get 1', { type: 'read_ok', value: 7 }, '7 (answered'],
    ['get 1', { type: 'read_ok', value: null }, 'nothing'],
    ['get 1', { type: 'error', code: 20 }, 'nothing'],
    ['get 1', { type: 'read_ok' }, 'outcome unknown, n1 sent a read_ok without a value'],
    ['cas 1: 2 → 3', { type: 'error', code: 22 }, 'not swapped'],
    ['cas 1: 2 → 3', { type: 'cas_ok' }, 'swapped'],
    ['put 1 = 2', { type: 'cas_ok' }, 'outcome unknown'],
    ...[1, 10, 11, 12, 14, 20, 21, 22, 30].map((code): [string, object, string] => [
      'put 1 = 2',
      { type: 'error', code },
      'did not happen',
    ]),
    ...[0, 13, 1000, undefined].map((code): [string, object, string] => [
      'put 1 = 2',
      { type: 'error', code },
      'outcome unknown',
    ]),
  ])('a lin-kv client reads the reply to %s, %j, as: %s', (operation, body, text) => {
    const run = programRun('lock-step', replying(body), idle);
    operate(run, operation);
    run.play(0.1);
    expect(run.eventsOf('reply')[0]!.reply.text).toContain(`${operation}: ${text}`);
  });

  it.each([
    ['nothing', silent],
    ['only "unavailable"', replying({ type: 'error', code: 11 })],
    ['only "key missing"', replying({ type: 'error', code: 20 })],
  ])('the verdict is "Not passed" for a cluster that answers a lin-kv client with %s', (_, program) => {
    const run = programRun('wall-clock', program);
    run.play(3);
    expect(verdictOf(run)).toEqual({ state: 'unanswered', text: expect.stringMatching(/^Not passed: \d+ of \d+/) });
  });

  it('a lin-kv client gets a verdict despite hundreds of timeouts among failed swaps', SLOW, () => {
    const run = programRun('lock-step', proxyTo('lin-kv'), { nodes: 5 });
    run.cluster.command({ type: 'network', settings: { loss: { probability: 0.2 } } });
    run.cluster.runUntil(120e6);
    expect(verdictOf(run).state).toBe('passed');
  });

  it('a lin-kv client waits longer on a slow network', () => {
    const run = programRun('lock-step', primaryCopy());
    run.cluster.command({ type: 'network', settings: { latency: { min: 600_000, max: 700_000 } } });
    run.play(8);
    expect(run.eventsOf('abandon')).toEqual([]);
    expect(verdictOf(run).state).toBe('passed');
  });

  it('a lin-kv client takes another name after a restart, so that no msg_id repeats', () => {
    const run = programRun('lock-step', silent);
    run.play(0.5);
    run.cluster.command({ type: 'crash', node: 16, point: 'now' });
    run.cluster.command({ type: 'restart', node: 16, disk: 'kept' });
    run.play(0.5);
    expect(run.started[0]!.lines.map((line) => JSON.parse(line).src)).toEqual(['c0', 'c1', 'c8001']);
  });

  it('a lin-kv client follows an isolated leader unless the partition places it explicitly', () => {
    const { cluster } = programRun('lock-step', silent);
    const { router } = cluster.scheduler;
    cluster.command(leaderFault('partition', 1, router.groups));
    expect(router.groups[0]).toEqual([1, 16]);
    cluster.command({ type: 'partition', groups: [[1], [2, 3, 16]] });
    expect(router.groups[0]).toEqual([1]);
  });

  it('a lin-kv client refuses operations that lin-kv lacks', () => {
    const run = programRun('lock-step', silent);
    expect(() => operate(run, 'put x = 1')).toThrow('key: must be a whole number');
    expect(() => operate(run, 'begin')).toThrow('no transactions');
  });
});
