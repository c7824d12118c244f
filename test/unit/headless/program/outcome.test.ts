/** The verdict of `run --program`. */
import { expect, it, onTestFinished, vi } from 'vitest';
import { programVerdict } from '#check/linearizability/answered.ts';
import { HistoryRecorder } from '#check/linearizability/history.ts';
import type { RunEvent } from '#engine/cluster/events/events.ts';
import { ProgramJudge } from '#headless/program/outcome.ts';
import { programRun, proxyTo, type MemoryProgram } from '#test/support/memory-programs.ts';

function judged(program: MemoryProgram, seconds: number) {
  const run = programRun('lock-step', program);
  run.cluster.runUntil(seconds * 1e6);
  const judge = new ProgramJudge();
  for (const event of run.events()) judge.take(event);
  return { judge, outcome: judge.outcome(run.cluster.run(), []) };
}

it('a history without a success is no pass, although it is linearizable', () => {
  const { outcome } = judged((io) => (message) => io.reply(message, { type: 'error', code: 20 }), 1);
  expect(outcome.verdict).toBe('unanswered');
});

it('an undecided or cut history is no pass', () => {
  const { outcome } = judged(proxyTo('lin-kv'), 1);
  expect([outcome.verdict, programVerdict('unknown', outcome.operations).state]).toEqual(['passed', 'unknown']);
  const { judge } = judged(proxyTo('lin-kv'), 1);
  const full = vi.spyOn(HistoryRecorder.prototype, 'full', 'get').mockReturnValue(true);
  onTestFinished(() => full.mockRestore());
  expect(judge.outcome(programRun('lock-step', proxyTo('lin-kv')).cluster.run(), []).verdict).toBe('unknown');
});

it('the demands for service and recovery fail a linearizable run that has stopped serving', () => {
  const { judge, outcome } = judged((io, init) => {
    const handle = proxyTo('lin-kv')(io, init);
    return (message) => void (message.now! > 1000 || handle(message));
  }, 8);
  expect([outcome.verdict, judge.requiringService(outcome, true, 8e6).verdict]).toEqual(['passed', 'unanswered']);
  judge.take({ type: 'partition', groups: [[1, 2, 3]], at: 8e6, seq: 1e6 });
  expect(judge.requiringRecovery(outcome, [1, 2, 3]).verdict).toBe('unanswered');
});

it('a process that ends is a failure, and a crash by command is none', () => {
  const { cluster } = programRun('lock-step', proxyTo('lin-kv'));
  const judge = new ProgramJudge();
  for (const [node, error] of [
    [1, ''],
    [2, 'exited'],
  ] as const)
    judge.take({ type: 'crash', node, error, point: 'now', at: 0, seq: node } as RunEvent);
  expect(judge.outcome(cluster.run(), []).failures).toEqual([{ node: 2, at: 0, error: 'exited' }]);
});
