import { describe, expect, it } from 'vitest';
import { explainHistorySteps } from '#cluster/checks/linearizability/blame.ts';
import { CLASH_SHOWN, toEnd } from '#cluster/checks/linearizability/check.ts';
import type { ClientHistory } from '#cluster/checks/linearizability/history.ts';
import { describeOperation } from '#protocols/log-service/operation.ts';
import { historySvg } from '#view/history/history-svg.ts';
import { historyFromNotation } from '#test/support/histories.ts';

/** In these lines, `add` stands for an append. */
function appendHistory(lines: readonly string[]): ClientHistory {
  const { calls } = historyFromNotation(lines.join(';').replaceAll(' add ', ' put '));
  const isAdd = (at: number) => lines[at]!.includes(' add ');
  return {
    model: 'register',
    calls: calls.map((call, at) => (isAdd(at) ? { ...call, operation: { ...call.operation, type: 'append' } } : call)),
  } as ClientHistory;
}

function shownIn(history: ClientHistory): string[] {
  const verdict = toEnd(explainHistorySteps(history));
  if (verdict.type !== 'violation') throw new Error(verdict.type);
  return verdict.failure.clash!.slice(0, CLASH_SHOWN).map((at) => describeOperation(history.calls[at]!.operation));
}

const numbers = (count: number) => Array.from({ length: count }, (_, at) => at);
const appendsOf = (values: readonly string[]) =>
  values.map((value, at) => `c1 ${10 * at + 10}-${10 * at + 11} add x = ${value}: done`);
const readOf = (values: readonly string[], at = 90_000) => `c2 ${at}-${at + 1} get x: ${values.join('')}`;

describe.each([
  ['40 appends', numbers(40).map((at) => `${at}_`)],
  ['more appends than a search takes', numbers(2100).map((at) => `${at}_`)],
  ['appends whose text can be split in several ways', numbers(40).map(String)],
])('among %s', (_, values) => {
  const lines = appendsOf(values);
  const named = (...places: number[]) => places.map((at) => `append x += ${values[at]}`);
  const plain = (history: ClientHistory) => shownIn(history).map((text) => text.replaceAll('"', ''));
  const swapped = values.with(20, values[21]!).with(21, values[20]!);

  it.each([
    ['a lost one', values.toSpliced(20, 1), [20]],
    ['a lost one whose text is part of another', values.toSpliced(2, 1), [2]],
    ['a repeated one', values.toSpliced(30, 0, values[20]!), [20]],
  ])('%s is listed alone', (_what, seen, places) => {
    expect(plain(appendHistory([...lines, readOf(seen)]))).toEqual(named(...places));
  });

  it('a misordered one is listed, with at most the one that it passed', () => {
    const shown = plain(appendHistory([...lines, readOf(swapped)]));
    expect([named(20, 21), named(20), named(21)]).toContainEqual(shown);
  });

  it('a failed one that was read is listed alone', () => {
    const failed = lines.with(20, lines[20]!.replace('done', 'did not happen'));
    expect(plain(appendHistory([...failed, readOf(values)]))).toEqual(named(20));
  });

  it('an unanswered one that was read and then lost is listed with that read', () => {
    const open = lines.with(20, `c3 210- add x = ${values[20]}`);
    const reads = [readOf(values, 80_000), readOf(values.toSpliced(20, 1))];
    expect(plain(appendHistory([...open, ...reads]))).toEqual([...named(20), 'get x']);
  });

  it('two concurrent ones that were read in both orders are listed with the other read', () => {
    const both = lines.with(20, lines[20]!.replace('-211', '-225'));
    const reads = [readOf(values, 80_000), readOf(swapped)];
    expect(plain(appendHistory([...both, ...reads]))).toEqual([...named(20, 21), 'get x']);
  });
});

it('an append that was overwritten is not called lost', () => {
  const lines = ['c1 1-2 add x = a: done', 'c1 3-4 put x = p: done', ...appendsOf(['b', 'c']), readOf(['p', 'c'])];
  expect(shownIn(appendHistory(lines))).toEqual(['put x = p', 'append x += b']);
});

it('an unanswered commit is shown, however many unanswered writes may explain the other read', () => {
  const noise = numbers(12).map((at) => `c${at + 3} 8- put y = old`);
  const text = `c1 0-1 put y = old: done; c1 2-3 begin: #1; c1 4-5 write x = a in #1: done; c1 6-7 write z = b in #1: done;
    c1 8- commit #1; ${noise.join(';')}; c2 9-10 get x: a; c2 11-12 get z: nothing`;
  expect(shownIn(historyFromNotation(text))).toContain('commit #1');
});

it('of many unanswered writes of the value that was read, the contradicted replies come first', () => {
  const noise = numbers(12).map((at) => `c${at + 3} ${at + 10}- cas x: 7 -> 1`);
  const text = `c1 0-1 put x = 1: done; c1 2-3 put x = 2: done; ${noise.join(';')}; c2 30-31 get x: 1`;
  expect(shownIn(historyFromNotation(text)).slice(0, 2)).toEqual(['put x = 1', 'put x = 2']);
});

it.each([250, 20])('the picture of 600 appends names the lost one, number %i', (lost) => {
  const values = numbers(600).map((at) => `v${at}w`);
  const later = numbers(200).map((at) => `c1 ${91_000 + 2 * at}-${91_001 + 2 * at} add y = z: done`);
  const history = appendHistory([...appendsOf(values), readOf(values.toSpliced(lost, 1)), ...later]);
  const svg = historySvg(history, [], toEnd(explainHistorySteps(history)), String);
  expect(svg.match(/(?<=>It clashes with )[^:]+/g)).toEqual([`c1  append x += v${lost}w`]);
});
