/** The verdict of `run --program`. */
import { expect, it } from 'vitest';
import { programVerdict } from '#cluster/checks/linearizability/answered.ts';
import type { RunEvent } from '#cluster/events/events.ts';
import { ProgramJudge } from '#session/terminal/program/outcome.ts';
import { programRun, proxyTo, type MemoryProgram } from '#test/support/programs/memory-programs.ts';
import { HistoryJudge } from '#scenario/judge/history-verdict.ts';
import { RunJudge } from '#scenario/judge/run-judge.ts';
import { readExpectation } from '#scenario/expectations/expectations.ts';
import { expectedOf } from '#scenario/expectations/expect.ts';
import { protocolOf } from '#protocols/kits.ts';

function judged(program: MemoryProgram, seconds: number) {
  const run = programRun('lock-step', program);
  run.cluster.runUntil(seconds * 1e6);
  const history = new HistoryJudge(run.cluster.run().header, true);
  const judge = new ProgramJudge(history);
  for (const event of run.events()) for (const one of [history, judge]) one.take(event);
  return { judge, history, outcome: judge.outcome(run.cluster.run(), []) };
}

it('a history without a success is no pass, although it is linearizable', () => {
  const { outcome } = judged((io) => (message) => io.reply(message, { type: 'error', code: 20 }), 1);
  expect(outcome.verdict).toBe('unanswered');
});

it('an undecided history is no pass', () => {
  const { outcome, history } = judged(proxyTo('lin-kv'), 1);
  expect(outcome.verdict).toBe('passed');
  expect(programVerdict({ ...history.evidence(), verdict: { type: 'unknown' } }).state).toBe('unknown');
});

it('a linearizable run that has stopped serving is no pass', () => {
  const { outcome } = judged((io, init) => {
    const handle = proxyTo('lin-kv')(io, init);
    return (message) => void (message.now! > 1000 || handle(message));
  }, 8);
  expect(outcome).toMatchObject({ verdict: 'unanswered', gaps: [{ requirement: 'requireService' }] });
});

it('the demand for recovery fails a run without a write after its last fault', () => {
  const { judge, outcome } = judged(proxyTo('lin-kv'), 1);
  expect(judge.requiringRecovery(outcome, [1, 2, 3])).toMatchObject({ verdict: 'passed', gaps: [] });
  judge.take({ type: 'partition', groups: [[1, 2, 3]], at: 8e6, seq: 1e6 });
  expect(judge.requiringRecovery(outcome, [1, 2, 3]).verdict).toBe('unanswered');
});

it('a process that ends is a failure, and a crash by command is none', () => {
  const { cluster } = programRun('lock-step', proxyTo('lin-kv'));
  const judge = new ProgramJudge(new HistoryJudge());
  for (const [node, error] of [
    [1, ''],
    [2, 'exited'],
  ] as const)
    judge.take({ type: 'crash', node, error, point: 'now', at: 0, seq: node } as RunEvent);
  expect(judge.outcome(cluster.run(), []).failures).toEqual([{ node: 2, at: 0, error: 'exited' }]);
});

it.each([
  ['Agreement violated', ['violation']],
  ['Linearizability violated', []],
  ['a check violated', []],
])('a program that expects "%s" and answers wrongly fails with %j', (text, kinds) => {
  const run = programRun(
    'lock-step',
    (io) => (message) => io.reply(message, { type: `${message.body.type}_ok`, value: 99 }),
  );
  run.cluster.runUntil(2e6);
  const list = [readExpectation(text, { protocol: protocolOf(run.header), nodes: 3, saved: true })];
  const judge = new RunJudge(run.header, expectedOf(list, 2e6, run.header));
  for (const event of run.events()) judge.take(event);
  judge.expectations.end(2e6);
  const found = judge.findings([]).failures.filter(({ kind }) => kind !== 'broken');
  expect([judge.history.verdict().verdict, found.map(({ kind }) => kind)]).toEqual(['violation', kinds]);
});
