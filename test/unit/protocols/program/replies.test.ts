/** What a program is given, and what a client makes of its replies. */
import { expect, it } from 'vitest';
import { answerOf } from '#protocols/program/lin-kv.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { memoryPrograms, programRun, proxyTo, type Line } from '#test/support/programs/memory-programs.ts';

const operations = {
  get: { type: 'get', key: '1' },
  put: { type: 'put', key: '1', value: '2' },
  cas: { type: 'cas', key: '1', expected: '2', value: '3' },
} as const;

it.each([
  ['put', { type: 'error', code: 11 }, 'did-not-happen'],
  ['put', { type: 'error', code: 0 }, 'indefinite'],
  ['put', { type: 'error', code: 13 }, 'indefinite'],
  ['put', { type: 'read_ok' }, 'malformed'],
  ['get', { type: 'error', code: 20 }, 'value'],
  ['cas', { type: 'error', code: 20 }, 'not-swapped'],
  ['cas', { type: 'error', code: 22 }, 'not-swapped'],
] as const)('the reply to a %s, %j, counts as %s', (type, body, answer) => {
  expect(answerOf(operations[type], body, JSON.stringify(body)).type).toBe(answer);
});

it('a late reply does not answer a later request', () => {
  const run = programRun(
    'lock-step',
    (io) => {
      let earlier: Line | undefined;
      return (message) => {
        if (earlier !== undefined) io.reply(earlier, { type: 'write_ok' });
        earlier = message;
      };
    },
    { nodes: 1, clients: 1, config: { load: { reads: 0, swaps: 0 } } },
  );
  run.play(4);
  expect(run.eventsOf('invoke').length).toBeGreaterThan(1);
  expect(run.eventsOf('return')).toEqual([]);
});

it('no value is written twice, by any client', () => {
  const run = programRun('lock-step', proxyTo('lin-kv'), { config: { load: { reads: 0, swaps: 0 } } });
  run.play(1);
  const values = run.eventsOf('invoke').map(({ operation }) => JSON.parse(operation).value);
  expect(values.length).toBeGreaterThan(5);
  expect(new Set(values).size).toBe(values.length);
});

it('after a fork, a new process first gets the inputs of the old one', () => {
  const { cluster, started } = programRun('lock-step', proxyTo('lin-kv'), { nodes: 1 });
  cluster.runUntil(500_000);
  const programs = memoryPrograms('lock-step', proxyTo('lin-kv'));
  const fork = InlineCluster.resume(cluster.run(), cluster.checkpoint(), { programs });
  expect(started[0]!.lines.length).toBeGreaterThan(2);
  for (const one of [cluster, fork]) one.runUntil(1_000_000);
  expect(programs.started[0]!.lines).toEqual(started[0]!.lines);
});
