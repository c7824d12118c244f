import { expect, test } from 'vitest';
import { ElectionJudge } from '#session/terminal/program/required-service.ts';
import type { RunEvent } from '#cluster/events/events.ts';

const lead = (node: number, seconds: number, on = true) => ({ type: 'lead', node, at: seconds * 1e6, on });

test.each([
  ['no leader', 'unanswered', []],
  ['a replaced leader', 'passed', [lead(1, 1), lead(2, 2), lead(1, 3, false)]],
  ['a leader that never steps down', 'unanswered', [lead(1, 1), lead(2, 2)]],
  ['a crashed leader', 'unanswered', [lead(1, 1), { type: 'crash', node: 1, at: 2e6 }]],
  ['an election at its end', 'passed', [lead(1, 1), lead(1, 19, false)]],
])('without clients, a run with %s is %s', (_, verdict, events) => {
  const judge = new ElectionJudge();
  for (const event of events) judge.take(event as RunEvent);
  expect(judge.verdictAt(20e6).state).toBe(verdict);
});
