import { expect, it } from 'vitest';
import type { Call } from '#cluster/checks/linearizability/history.ts';
import type { RunEvent } from '#cluster/events/events.ts';
import { rulesOf } from '#protocols/program/rules.ts';
import { RecoveryJudge } from '#session/terminal/program/required-recovery.ts';

const S = 1_000_000;
const decided = (node: number, slot: number, seconds: number) => ({ type: 'decided', node, slot, at: seconds * S });

/** Judges a lab of two peers that healed at 10 s, and was asked for one write, which succeeded. */
function failureOf(writtenAt: number, ...events: object[]): string {
  const judge = new RecoveryJudge();
  for (const event of [{ type: 'mend', at: 10 * S }, ...events, { type: 'note', at: 60 * S }])
    judge.take(event as RunEvent);
  const write = { operation: { type: 'put' }, result: { type: 'done' }, at: { invoked: writtenAt * S } } as Call;
  return judge.failure([write], [1, 2], rulesOf('go-lab .')) ?? 'recovered';
}

it('only a write after the last fault is a recovery', () => {
  const both = [decided(1, 1, 12), decided(2, 1, 12)];
  expect(failureOf(11, ...both)).toBe('recovered');
  expect(failureOf(9, ...both)).toMatch(/^no write succeeded/);
});

it('a peer of a lab must catch up in time', () => {
  expect(failureOf(11, decided(1, 1, 12), decided(2, 1, 21))).toBe('recovered');
  expect(failureOf(11, decided(1, 1, 12), decided(2, 1, 22))).toMatch(/^n2 did not reach index 1/);
});

it('a peer of a lab must reach the last index', () => {
  expect(failureOf(11, decided(1, 1, 12), decided(2, 1, 12), decided(1, 2, 13))).toMatch(/^n2 .* the last index/);
});
