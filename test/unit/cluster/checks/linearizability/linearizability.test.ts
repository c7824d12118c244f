import { describe, expect, it } from 'vitest';
import { checkHistory, ModelError } from '#cluster/checks/linearizability/check.ts';
import { historyOf } from '#cluster/checks/linearizability/history.ts';
import type { RunEvent } from '#cluster/events/events.ts';
import { isLinearizableByBruteForce } from '#test/support/oracles/brute-force.ts';
import { historyFromNotation } from '#test/support/histories.ts';
import { simulatedHistory } from '#test/support/random/simulated-history.ts';
import { databaseVerdicts, registerVerdicts } from './verdicts.ts';
import { SLOW } from '#test/support/tiers.ts';

const all = [
  ...registerVerdicts.linearizable.map((text) => ['register', true, text] as const),
  ...registerVerdicts.not.map((text) => ['register', false, text] as const),
  ...databaseVerdicts.linearizable.map((text) => ['database', true, text] as const),
  ...databaseVerdicts.not.map((text) => ['database', false, text] as const),
];

describe('histories with known verdicts', () => {
  it('the reference histories number over a hundred and are all distinct', () => {
    expect(all.length).toBeGreaterThan(100);
    expect(new Set(all.map(([, , text]) => text)).size).toBe(all.length);
  });

  it.each(all)('the checker gives the known verdict for model %s, linearizable %s: %s', (model, expected, text) => {
    const history = historyFromNotation(text, model);
    expect(checkHistory(history).type).toBe(expected ? 'linearizable' : 'violation');
    expect(isLinearizableByBruteForce(history.calls)).toBe(expected);
  });

  it('the reference histories get the same verdict from the database model as from the register model', () => {
    for (const [model, expected, text] of all) {
      if (model === 'register')
        expect([text, checkHistory(historyFromNotation(text)).type === 'linearizable']).toEqual([text, expected]);
    }
  });
});

/** Forty overlapping puts; each value is written twice. */
const overlapping = Array.from({ length: 40 }, (_, i) => `c${i} ${i}-1000 put x = ${i % 20}: done`);
/** Each value is written twice but read three times, alternating. Only a search can find this violation. */
const searched = [
  ...overlapping,
  ...['1', '2', '1', '2', '1', '2'].map((value, i) => `r ${100 + 2 * i}-${101 + 2 * i} get x: ${value}`),
];

describe('violations among many overlapping operations', () => {
  const once = overlapping.map((line, i) => line.replace(/= \d+/, `= v${i}`));
  it.each([
    ['a value that nobody wrote', [...overlapping, 'r 1001-1002 get x: other']],
    ['a value that was written later', [...overlapping, 'r 1001-1002 get x: late', 'w 1003-1004 put x = late: done']],
    ['a value that a swap found, and nobody wrote', [...overlapping, 'r 1001-1002 cas x: other -> 1: swapped']],
    ['no value, after there was one', [...once, 'r 1001-1002 get x: nothing']],
    [
      'a value that was there, was replaced, and is there again',
      [...once, 'r 100-101 get x: v1', 'r 102-103 get x: v2', 'r 104-105 get x: v1'],
    ],
    [
      'a value that was committed by nobody',
      [...overlapping, 't 1-2 begin: #1', 't 3-4 write x = other in #1: done', 'r 1001-1002 get x: other'],
    ],
  ])('the checker finds within 100 states: %s', (_, lines) => {
    const verdict = checkHistory(historyFromNotation(lines.join('\n')), { statesMax: 100 });
    expect(verdict.type).toBe('violation');
    if (verdict.type === 'violation') expect(verdict.failure.longest.length).toBeGreaterThan(0);
  });
});

describe('the linearizability checker', () => {
  it('the linearizability checker returns an order of all operations that must have taken effect', () => {
    const verdict = checkHistory(
      historyFromNotation('c1 1-9 put x = 1: done; c2 2- put x = 2; c3 3-4 get x: 2; c3 5-6 get x: 1; c4 7- put x = 3'),
    );
    expect(verdict).toMatchObject({ type: 'linearizable', order: [1, 2, 0, 3] });
  });

  it('the linearizability checker names the operation that fits no order and its expected result, leaving out unrelated keys', () => {
    const verdict = checkHistory(
      historyFromNotation('c1 1-2 put x = 1: done; c1 3-4 put x = 2: done; c2 5-6 get x: 1; c3 1-2 put y = 1: done'),
    );
    expect(verdict).toMatchObject({
      type: 'violation',
      failure: {
        objects: ['key x'],
        calls: [0, 1, 2],
        longest: [{ order: [0, 1], blocked: 2, answer: { type: 'value', value: '2' } }],
      },
    });
  });

  it('the linearizability checker returns unknown at the state, memory or time limit', () => {
    const history = historyFromNotation(searched.join('\n'));
    expect(checkHistory(history, { statesMax: 1000 })).toMatchObject({
      type: 'unknown',
      states: 1000,
      limit: 'states',
    });
    expect(checkHistory(history, { statesMax: Infinity, bytesMax: 50_000 })).toMatchObject({
      type: 'unknown',
      limit: 'memory',
    });
    let asked = 0;
    const verdict = checkHistory(history, { statesMax: Infinity, late: () => ++asked === 3 });
    expect(verdict).toMatchObject({ type: 'unknown', limit: 'time' });
  });

  it('the linearizability checker rejects operations that the model does not have', () => {
    expect(() => checkHistory(historyFromNotation('c1 1-2 begin: #1', 'register'))).toThrow(ModelError);
    expect(() => checkHistory(historyFromNotation('c1 1-2 get x: 1', 'transactions'))).toThrow('has no operation get');
  });

  it.each([
    { operations: 3000, clients: 20, keys: 8, unanswered: 0.002, transactions: 0 },
    { operations: 600, clients: 5, keys: 8, unanswered: 0.002, transactions: 0.3 },
  ])('the linearizability checker visits under two states per operation of a long history: %j', SLOW, (given) => {
    for (const seed of [1, 2, 3]) {
      const verdict = checkHistory(simulatedHistory(seed, given));
      expect(verdict.type).toBe('linearizable');
      expect(verdict.states).toBeLessThan(2 * given.operations);
    }
  });
});

it('historyOf builds the client history from the events of a run', () => {
  const invoke = (seq: number, node: number, session: number, operation: string): RunEvent => ({
    type: 'invoke',
    seq,
    at: 10 * seq,
    node,
    session,
    sequence: 1,
    operation,
  });
  const events: RunEvent[] = [
    invoke(1, 16, 1000, '{"type":"begin"}'),
    invoke(2, 17, 1000, '{"type":"get","key":"x"}'),
    { type: 'crash', seq: 3, at: 30, node: 16, point: 'now', error: '' },
    { type: 'return', seq: 4, at: 40, node: 16, session: 1000, sequence: 1, result: '{"type":"done"}' },
    { type: 'return', seq: 5, at: 50, node: 17, session: 1000, sequence: 1, result: '{"type":"value","value":null}' },
  ];
  expect(historyOf(events).calls).toEqual([
    {
      client: 'c1',
      session: 1000,
      operation: { type: 'begin' },
      result: null,
      invoked: 1,
      returned: Infinity,
      at: { invoked: 10, returned: null },
    },
    {
      client: 'c2',
      session: 1000,
      operation: { type: 'get', key: 'x' },
      result: { type: 'value', value: null },
      invoked: 2,
      returned: 5,
      at: { invoked: 20, returned: 50 },
    },
  ]);
});

it('the checker orders the operations of every key', () => {
  const calls = ['x', 'y', 'y'].map(
    (key, at) =>
      ({
        client: 'c1',
        session: 1,
        operation: { type: 'put', key, value: `${at}` },
        result: { type: 'done' },
        invoked: 2 * at,
        returned: 2 * at + 1,
        at: null,
      }) as const,
  );
  expect(checkHistory({ model: 'register', calls })).toMatchObject({ type: 'linearizable', order: [0, 1, 2] });
});
