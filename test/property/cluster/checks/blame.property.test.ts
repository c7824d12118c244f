/** Compares the operation that a violation names with a brute-force search over every prefix of the history. */
import { expect, it } from 'vitest';
import { explainHistorySteps } from '#cluster/checks/linearizability/blame.ts';
import { checkHistory, toEnd } from '#cluster/checks/linearizability/check.ts';
import type { Call, ClientHistory } from '#cluster/checks/linearizability/history.ts';
import { failureText } from '#cluster/checks/linearizability/sentences.ts';
import type { ObservedResult } from '#protocols/log-service/operation.ts';
import { createRandom, nextFloat, nextInteger, nextItem } from '#util/random.ts';
import { breadth } from '#test/support/breadth.ts';
import { applyToModel, createService, isLinearizableByBruteForce } from '#test/support/oracles/brute-force.ts';
import { historyFromNotation } from '#test/support/histories.ts';
import { simulatedHistory } from '#test/support/random/simulated-history.ts';
import { SLOW } from '#test/support/tiers.ts';

const KINDS = {
  registers: { types: ['get', 'get', 'put', 'put', 'cas'], keys: ['x'] },
  'several keys': { types: ['get', 'get', 'put', 'cas'], keys: ['x', 'y'] },
  appends: { types: ['get', 'get', 'append', 'append', 'append', 'put', 'cas'], keys: ['x', 'x', 'x', 'y'] },
  'appends alone': { types: ['get', 'get', 'append', 'append', 'append'], keys: ['x'] },
  'distinct appends': { types: ['get', 'get', 'append', 'append', 'append', 'append', 'put'], keys: ['x'] },
  transactions: { types: ['get', 'get', 'put', 'begin', 'write', 'commit'], keys: ['x', 'y'] },
  'several transactions': {
    types: ['get', 'get', 'cas', 'begin', 'begin', 'write', 'write', 'write', 'commit', 'commit', 'abort'],
    keys: ['x'],
  },
} as const;

/** Executes operations in order, and then blurs their times. Some time out, and some report a failure. */
function drawHistory(seed: number, kind: keyof typeof KINDS): ClientHistory {
  const [random, service, { types, keys }] = [createRandom(seed), createService(), KINDS[kind]];
  const value = () => nextItem(random, ['a', 'b', 'c']);
  const isSeveral = kind === 'several transactions';
  /** Loses, repeats or moves one letter. */
  const garbled = (text: string): ObservedResult => {
    const [letters, place] = [text.split(''), () => nextInteger(random, 0, text.length)];
    const from = place();
    const rest = letters.toSpliced(from, nextInteger(random, 0, 1));
    return {
      type: 'value',
      value: rest.toSpliced(place(), 0, nextItem(random, ['', text[from] ?? ''])).join('') || null,
    };
  };
  const calls = Array.from({ length: nextInteger(random, 3, 7) + (isSeveral ? 2 : 0) }, (_, session): Call => {
    const operation = {
      type: isSeveral && session === 0 ? 'begin' : nextItem<string>(random, types),
      key: nextItem<string>(random, keys),
      value:
        kind === 'distinct appends'
          ? 'abcdefg'[session]
          : kind === 'appends alone'
            ? nextItem(random, ['a', 'b', 'ab'])
            : value(),
      expected: nextItem(random, [null, value()]),
      transaction: isSeveral ? nextItem(random, [1, 1, 2, 3]) : 1,
    };
    const fields = {
      get: ['key'],
      cas: ['key', 'expected', 'value'],
      begin: [],
      write: ['transaction', 'key', 'value'],
      commit: ['transaction'],
      abort: ['transaction'],
    }[operation.type] ?? ['key', 'value'];
    const call = {
      client: isSeveral ? nextItem(random, ['c1', 'c1', 'c1', 'c1', 'c2']) : 'c1',
      operation: Object.fromEntries(['type', ...fields].map((field) => [field, operation[field]])),
    } as Pick<Call, 'client' | 'operation'>;
    const answer = applyToModel(service, call);
    const chance = nextFloat(random);
    const isBlind = chance > 0.6 && answer.type === 'swapped' && !answer.swapped;
    const isGarbled = kind.includes('appends') && answer.type === 'value' && chance > 0.75;
    const given: ObservedResult = isBlind ? { type: 'not-swapped' } : isGarbled ? garbled(answer.value ?? '') : answer;
    const result = chance < 0.12 ? null : chance < 0.22 ? ({ type: 'did-not-happen', why: '' } as const) : given;
    const invoked = session + nextInteger(random, 0, isSeveral ? 3 : 7);
    const returned = result === null ? Infinity : invoked + nextItem(random, [0, 1, 1, 2, 6]);
    return { ...call, session, invoked, returned, result, at: null };
  });
  return { model: kind.includes('transactions') ? 'database' : 'register', calls };
}

/** The history after some of its replies, in which the other operations that have begun are pending. */
function prefixWith(calls: readonly Call[], replied: readonly Call[]): Call[] {
  const end = replied.at(-1)!.returned;
  return calls
    .filter(({ invoked }) => invoked <= end)
    .map((call) => (replied.includes(call) ? call : { ...call, result: null, returned: Infinity }));
}

function failureOf(history: ClientHistory, options = {}) {
  const verdict = toEnd(explainHistorySteps(history, options));
  return verdict.type === 'violation' ? verdict.failure : null;
}

it.each(Object.keys(KINDS) as (keyof typeof KINDS)[])(
  'with %s, a violation names the reply that ends the linearizable part',
  SLOW,
  (kind) => {
    const seeds = breadth(1000, 20_000);
    let [violations, corrected, clashes] = [0, 0, 0];
    for (let seed = 0; seed < seeds; seed++) {
      const history = drawHistory(seed, kind);
      const { calls } = history;
      const replies = calls.filter(({ result }) => result !== null).sort((a, b) => a.returned - b.returned);
      const upTo = (at: number) => prefixWith(calls, replies.slice(0, at + 1));
      const first = replies.findIndex((_, at) => !isLinearizableByBruteForce(upTo(at)));
      const failure = failureOf(history);
      expect(
        failure?.longest.map(({ blocked }) => calls[blocked]),
        `seed ${seed}`,
      ).toEqual(first < 0 ? undefined : [replies[first]]);
      if (failure === null) continue;
      const [{ order, blocked, answer }, clash] = [failure.longest[0]!, failure.clash!];
      expect(failure.calls, `seed ${seed}`).toEqual(expect.arrayContaining([...order, ...clash, blocked]));

      // The order explains the earlier replies in it, and leads to the answer that is told.
      const asThen = (index: number): Call =>
        replies.slice(0, first + 1).includes(calls[index]!)
          ? calls[index]!
          : { ...calls[index]!, result: null, returned: Infinity };
      const inTurn = [...order.map(asThen), { ...calls[blocked]!, result: answer }];
      const serial = inTurn.map((call, at) => ({ ...call, invoked: at, returned: at }));
      if (answer.type !== 'refused') expect(isLinearizableByBruteForce(serial), `seed ${seed}`).toBe(true);
      expect(answer, `seed ${seed}`).not.toEqual(calls[blocked]!.result);

      // The listed operations have no order, although they have one without the wrong reply.
      const pending = { ...calls[blocked]!, result: null, returned: Infinity };
      // Other transactions may have taken any IDs.
      const strangers = [...calls.keys()]
        .filter((index) => ![...clash, blocked].includes(index) && calls[index]!.invoked <= calls[blocked]!.returned)
        .map(asThen)
        .filter((call) => call.operation.type === 'begin' && call.result?.type !== 'did-not-happen')
        .map((call) => ({ ...call, client: 'c9', result: null, returned: Infinity }));
      // The appends that are not listed may have taken effect or not.
      const unlisted = [...calls.keys()]
        .filter((index) => ![...clash, blocked].includes(index) && calls[index]!.invoked <= calls[blocked]!.returned)
        .map(asThen)
        .filter((call) => call.operation.type === 'append' && call.result?.type !== 'did-not-happen');
      const selections = unlisted.reduce<Call[][]>((sets, call) => sets.flatMap((set) => [set, [...set, call]]), [[]]);
      const fitsWith = (last: Call) =>
        selections.some((some) => isLinearizableByBruteForce([...clash.map(asThen), ...strangers, ...some, last]));
      expect(fitsWith(calls[blocked]!), `seed ${seed}`).toBe(false);
      expect(fitsWith(pending), `seed ${seed}`).toBe(true);
      const plain = checkHistory(history);
      violations++;
      clashes += Number(clash.length > 0);
      corrected += Number(plain.type === 'violation' && plain.failure.longest[0]!.blocked !== blocked);
    }
    expect(violations).toBeGreaterThan(seeds / 10);
    expect(clashes).toBeGreaterThan(violations / 4);
    expect(corrected).toBeGreaterThan(0);
  },
);

it.each([
  [
    'a stale read clashes with the last write of its value, and the write after that',
    'c1 1-2 put x = 1: done; c1 3-4 put x = 3: done; c1 5-6 put x = 1: done; c1 7-8 put x = 2: done; c1 9-10 put y = 2: done; c2 11-12 get x: 1',
    5,
    [2, 3],
  ],
  [
    'the earliest wrong reply is named, whatever its key',
    'c1 1-2 put x = 1: done; c1 3-4 get x: 1; c1 5-6 get x: 2; c2 7-8 get y: 1',
    2,
    [],
  ],
  ['a read is wrong by itself if nothing has been written', 'c1 1-2 get x: nothing; c1 3-4 get x: 1', 1, []],
  ['a write of another value does not matter', 'c1 1- put x = 7; c2 2-3 get x: 3; c3 4-5 put x = 3: done', 1, []],
  ['a failure is wrong if the write was read before', 'c1 1-9 put x = 1: did not happen; c2 2-3 get x: 1', 0, [1]],
  ['a read is wrong if its write failed before', 'c1 1-2 put x = 1: did not happen; c2 3-4 get x: 1', 1, [0]],
])('%s', (_, text, blocked, clash) => {
  expect(failureOf(historyFromNotation(text, 'register'))).toMatchObject({ longest: [{ blocked }], clash });
});

const FIRST = 'c1 1-2 begin: #1; c1 3-4 write y = 1 in #1: done; c1 5-6 commit #1: done';
const SECOND = `${FIRST}; c2 7-8 begin: #2; c2 9-10 write x = 1 in #2: done; c2 11-12 write y = 2 in #2: done`;

it.each([
  ['a read that misses a commit', `${SECOND}; c2 13-14 commit #2: done; c3 15-16 get x: nothing`, [3, 4, 6]],
  ['a read of a write that is not committed', `${SECOND}; c3 15-16 get x: 1`, [3, 4]],
  ['a read of a write that was aborted', `${SECOND}; c2 13-14 abort #2: done; c3 15-16 get x: 1`, [3, 4, 6]],
  ['a commit after an abort', `${SECOND}; c2 13-14 abort #2: done; c2 15-16 commit #2: done`, [3, 6]],
  ['an ID that is given twice', `${SECOND}; c3 15-16 begin: #2`, [3]],
  ['an ID that skips one', `${SECOND}; c3 15-16 begin: #4`, [0, 3]],
])('%s clashes with the steps of the transactions concerned', (_, text, clash) => {
  const history = historyFromNotation(text);
  expect(failureOf(history)).toMatchObject({ longest: [{ blocked: history.calls.length - 1 }], clash });
});

it('a correct read of appends is not blamed for a stale one after it', () => {
  const text = 'c1 0-2 put k = a: done; c2 1-7 put k = b: done; c1 3-4 get k: ba; c3 5-6 get k: nothing';
  const calls = historyFromNotation(text).calls.map((call) =>
    call.operation.type === 'put' ? { ...call, operation: { ...call.operation, type: 'append' as const } } : call,
  );
  expect(failureOf({ model: 'register', calls })).toMatchObject({ longest: [{ blocked: 3 }], clash: [0] });
});

it('an operation is not said to fit nowhere if the search for the first wrong reply gave up', () => {
  const history = historyFromNotation('c1 1-2 put x = 1: done; c1 3-4 put x = 2: done; c2 5-6 get x: 1', 'register');
  const { longest, clash } = failureOf(history, { statesMax: 1 })!;
  expect(failureText(history.calls, longest[0]!)).toContain('is where the search got stuck');
  expect(new Set([...clash!, longest[0]!.blocked])).toEqual(new Set([0, 1, 2]));
});

it.each([0, 0.3])(
  'one stale read among 10,000 operations, with a share %d of transactions, clashes with few',
  SLOW,
  (transactions) => {
    const { calls, model } = simulatedHistory(1, {
      operations: 10_000,
      clients: 10,
      keys: 4,
      unanswered: 0.001,
      transactions,
    });
    const reads = [...calls.keys()].filter((index) => calls[index]!.result?.type === 'value');
    const stale = reads.at(-100)!;
    const old = reads.find((index) => index > 9000 && calls[index]!.operation.key === calls[stale]!.operation.key)!;
    const failure = failureOf({ model, calls: calls.with(stale, { ...calls[stale]!, result: calls[old]!.result }) })!;
    expect(failure.longest[0]!.blocked).toBe(stale);
    expect(failure.clash!.length).toBeGreaterThan(1);
    expect(failure.clash!.length).toBeLessThan(9);
  },
);
