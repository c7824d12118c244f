import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { NOT_LINEARIZABLE } from '#scenario/judge/run-judge.ts';
import { libraryText } from '#scenario/library.ts';
import { runScenario } from '../../../src/index.ts';

const ask = (at: string, node: string, operation: string, server: string) => ({
  at,
  type: 'request',
  node,
  request: { type: 'operate', operation, server },
});
/** n3 answers a stale read. Only later does a disk lose what it had saved. */
const stale = (forgetful: readonly string[]) => ({
  protocol: 'raft',
  nodes: 3,
  seed: 1,
  network: { latency: '50 ms' },
  config: { load: { sessions: 0 }, reads: 'local' },
  until: '20 s',
  commands: [
    { at: '0 s', type: 'request', node: 'n1', request: { type: 'campaign' } },
    { at: '2 s', type: 'cut', links: [{ from: 'n1', to: 'n3' }] },
    ask('2 s', 'c1', 'put x = 3', 'n1'),
    ask('3 s', 'c2', 'get x', 'n3'),
    ...forgetful.flatMap((node) => [
      { at: '4 s', type: 'crash', node },
      { at: '4 s', type: 'restart', node, disk: 'last-lost' },
    ]),
  ],
});
const hurry = parse(libraryText('broken-hurry')) as object;

it('an expected wrong reply does not excuse two decided values', async () => {
  const fields = { ...stale(['n1', 'n2']), expect: ['Linearizability violated'] };
  expect(await runScenario(fields)).toMatchObject({ exitCode: 6, expectations: [{ state: 'met' }] });
  expect((await runScenario({ ...fields, expect: [...fields.expect, 'two values'] })).exitCode).toBe(0);
});

it.each<[string, boolean, object]>([
  ['EntriesDurable violated', false, stale(['n2'])],
  ['a check violated', true, stale(['n2'])],
  ['two values', false, stale(['n1', 'n2'])],
  ['Linearizability violated', true, stale(['n2'])],
  ['OnceInEffect violated', true, hurry],
  ['a check violated', true, hurry],
])('expecting "%s" excuses a wrong reply only if it explains it: %s', async (text, isExcused, fields) => {
  expect(await runScenario({ ...fields, expect: [text] })).toMatchObject({
    exitCode: isExcused ? 0 : 6,
    linearizability: 'violation',
    warnings: isExcused ? [] : [NOT_LINEARIZABLE],
  });
});
