import { expect, it } from 'vitest';
import type { RunEvent } from '#cluster/events/events.ts';
import { noServiceIn } from '#cluster/checks/incident/no-service.ts';
import { Trail } from '#cluster/checks/incident/trail.ts';
import type { Call } from '#cluster/checks/linearizability/history.ts';

const SECOND = 1_000_000;

/** Returns operations at these times, µs, which also serve as event numbers. They succeed at once, or never. */
function calls(type: 'get' | 'put', succeeds: boolean, ...times: number[]): Call[] {
  return times.map((at) => ({
    client: 'c1',
    session: at,
    operation: { type, key: '1', value: '1' },
    result: succeeds ? { type: 'done' } : null,
    invoked: at,
    returned: succeeds ? at : Infinity,
    at: { invoked: at, returned: succeeds ? at : null },
  }));
}

const headlineAt = (at: number, history: Call[], trail = new Trail()) =>
  noServiceIn(history, trail, { at, seq: at })?.headline;
const fiveFrom = (at: number) => [1, 2, 3, 4, 5].map((us) => at + us);

it('five seconds without a success are a lack of service, and less is not', () => {
  const history = [...calls('put', true, SECOND), ...calls('put', false, ...fiveFrom(SECOND))];
  expect([6 * SECOND - 1, 6 * SECOND].map((end) => headlineAt(end, history))).toEqual([
    undefined,
    'Service stopped at 1.000 s',
  ]);
});

it('an incident has the format of moments that its trail was given', () => {
  const history = [...calls('put', true, SECOND), ...calls('put', false, ...fiveFrom(SECOND))];
  const { headline, steps } = noServiceIn(history, new Trail((us) => `<${us / SECOND}>`), {
    at: 6 * SECOND,
    seq: 6 * SECOND,
  })!;
  expect([headline, ...steps.map(({ text }) => text)].join().match(/<\d>|\d s\b/g)).toEqual([
    '<1>',
    '<1>',
    '<1>',
    '<6>',
  ]);
});

it('a silence counts only from the end of the last fault', () => {
  const trail = new Trail();
  trail.take({ type: 'crash', node: 1, point: 'now', error: '', at: 1, seq: 1 } satisfies RunEvent);
  trail.take({ type: 'start', node: 1, incarnation: 2, disk: 'kept', at: 9 * SECOND, seq: 9 * SECOND });
  const history = calls('put', false, ...fiveFrom(9 * SECOND));
  expect([13, 14].map((end) => headlineAt(end * SECOND, history, trail))).toEqual([
    undefined,
    'No operation succeeded',
  ]);
});

it('a kind of request that never succeeds while others do is a lack of service', () => {
  const history = [...calls('put', true, 1), ...calls('get', false, ...fiveFrom(1)), ...calls('put', true, 9)];
  expect(headlineAt(10, history)).toBe('No read ever succeeded');
});
