import { expect, it } from 'vitest';
import type { RunEvent } from '#cluster/events/events.ts';
import { HistoryJudge } from '#scenario/judge/history-verdict.ts';

/** Judges reads of a key that nobody wrote. A read without a value is never answered. */
function verdictOn(values: readonly (string | null | undefined)[]): string {
  const judge = new HistoryJudge();
  for (const [sequence, value] of values.entries()) {
    const [call, seq] = [{ node: 16, session: 1, sequence, at: sequence }, 2 * sequence];
    judge.take({ type: 'invoke', seq, operation: '{"type":"get","key":"x"}', ...call } as RunEvent);
    const result = JSON.stringify({ type: 'value', value });
    if (value !== undefined) judge.take({ type: 'return', seq: seq + 1, result, ...call } as RunEvent);
  }
  return judge.verdict().verdict;
}

it('the summary calls a history linearizable only if it has an answer, and no wrong one', () => {
  expect([[null], [undefined], ['1']].map(verdictOn)).toEqual(['linearizable', 'none', 'violation']);
});

it('the summary judges the last operation of a long history', () => {
  const reads = Array.from({ length: 100_000 }, () => null);
  expect([verdictOn(reads), verdictOn([...reads, '1'])]).toEqual(['linearizable', 'violation']);
});
