/** The check of ZooKeeper's guarantee, and the test of the log's order, against brute force. */
import { expect, it } from 'vitest';
import { explainHistorySteps } from '#cluster/checks/linearizability/blame.ts';
import { checkHistory, judgeHistory, toEnd } from '#cluster/checks/linearizability/check.ts';
import { historyBefore, type Call, type ClientHistory } from '#cluster/checks/linearizability/history.ts';
import { logOrderSteps } from '#cluster/checks/linearizability/log-order.ts';
import type { Operation } from '#protocols/log-service/operation.ts';
import { createRandom, nextFloat, nextInteger, nextItem } from '#util/random.ts';
import { breadth } from '../../../support/breadth.ts';
import { applyToModel, createService, isLinearizableByBruteForce } from '../../../support/oracles/brute-force.ts';

/** Seven operations that take effect in turn. A read returns any earlier value, and some slots and replies are wrong. */
function randomHistory(seed: number): ClientHistory {
  const random = createRandom(seed, 0x05c);
  const chance = (share: number): boolean => nextFloat(random) < share;
  const service = createService();
  const tables = [new Map<string, string>()];
  const [repeats, localShare, keys] = [chance(0.3), nextItem(random, [0, 0.7, 1, 1]), chance(0.5) ? 'x' : 'xy'];
  const steps: Operation[] = chance(0.25)
    ? [{ type: 'begin' }, { type: 'write', transaction: 1, key: 'x', value: '1' }, { type: 'commit', transaction: 1 }]
    : [];
  const drawn = Array.from({ length: 7 }, (_, turn) => {
    const [key, value] = [nextItem(random, [...keys]), `${repeats ? nextInteger(random, 1, 2) : turn + 2}`];
    const old = nextItem(random, tables).get(key) ?? null;
    const step = chance(0.7) ? steps.shift() : undefined;
    const write: Operation = chance(0.7) ? { type: 'put', key, value } : { type: 'cas', key, expected: old, value };
    const operation = step ?? (chance(0.55) ? { type: 'get', key } : write);
    const client = step || chance(0.5) ? 'c1' : 'c2';
    const answer = applyToModel(service, { client, operation });
    tables.push(new Map(service.table));
    const isRead = operation.type === 'get';
    const isAnswered = chance(0.9);
    const call: Call = {
      client,
      session: (chance(0.1) ? 2000 : 1000) + turn,
      operation,
      result: !isAnswered ? null : isRead && chance(0.6) ? { type: 'value', value: old } : answer,
      invoked: 10 + 4 * turn - nextInteger(random, 0, chance(0.3) ? 10 : 1),
      returned: isAnswered ? 10 + 4 * turn + nextInteger(random, -1, chance(0.3) ? 10 : 1) + 1 : Infinity,
      at: null,
      ...(isRead && chance(localShare) && { isLocal: true }),
    };
    return { call, slot: chance(0.05) ? nextItem(random, [0, 3.5, 9, Infinity]) : turn };
  }).sort((a, b) => a.call.invoked - b.call.invoked);
  return { model: 'database', calls: drawn.map(({ call }) => call), slots: drawn.map(({ slot }) => slot) };
}

/** In the first, a commit returns although its write was lost. */
const SEEDS = [13_328, ...Array(breadth(1500, 60_000)).keys()];

it('the verdict on a history with local reads is that of brute force', () => {
  const seen = { linearizable: 0, violation: 0, stale: 0, logged: 0 };
  for (const seed of SEEDS) {
    const history = randomHistory(seed);
    const { model, calls } = history;
    const type = isLinearizableByBruteForce(calls) ? 'linearizable' : 'violation';
    const verdicts = [judgeHistory(history), checkHistory(history).type, checkHistory({ model, calls }).type];
    expect(verdicts, `seed ${seed}`).toEqual([type, type, type]);
    seen[type]++;
    if (type === 'violation') continue;
    if (!isLinearizableByBruteForce(calls.map(({ isLocal: _, ...call }) => call))) seen.stale++;
    if (toEnd(logOrderSteps(history)) !== null) seen.logged++;
  }
  expect(Math.min(...Object.values(seen))).toBeGreaterThan(SEEDS.length / 20);
});

it('the log gives an order that explains every answer', () => {
  for (const seed of SEEDS) {
    const { calls, ...history } = randomHistory(seed);
    const order = toEnd(logOrderSteps({ ...history, calls }));
    if (order === null) continue;
    const service = createService();
    for (const { client, operation, result } of order.map((index) => calls[index]!)) {
      const answer = applyToModel(service, { client, operation });
      if (result !== null) expect(answer, `seed ${seed}`).toEqual(result);
    }
    expect(calls.filter(({ result }, index) => result !== null && !order.includes(index))).toEqual([]);
  }
});

it('a violation names the first wrong reply, and operations that contradict it', () => {
  for (const seed of SEEDS.slice(0, SEEDS.length / 3)) {
    const history = randomHistory(seed);
    const verdict = toEnd(explainHistorySteps(history));
    if (verdict.type !== 'violation') continue;
    const { longest, clash } = verdict.failure;
    const wrong = history.calls[longest[0]!.blocked]!;
    const holds = (seq: number): boolean => isLinearizableByBruteForce(historyBefore(history, seq).calls);
    expect([holds(wrong.returned), holds(wrong.returned + 1)], `seed ${seed}`).toEqual([true, false]);
    expect(isLinearizableByBruteForce([wrong, ...clash!.map((index) => history.calls[index]!)])).toBe(false);
  }
});
