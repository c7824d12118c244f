import { expect, test } from 'vitest';
import { readHandText } from '#scenario/hand/text.ts';
import { parseScenario } from '#scenario/parse.ts';
import { scenarioRun } from '#scenario/start.ts';

const DOUBT = '"1" was read as R0, because a bare number counts the nodes from 1. Write R0 or R1';
const read = (fields: string, names = 'R0, R1, R2') =>
  parseScenario(`synod: 1\ntitle: Names\nprotocol: raft\nnames: [${names}]\n${fields}`, 'a.yaml');

test.each([
  'trace: [1 crashes]',
  'trace: [R2 is elected by 1]',
  'trace: [cut 1-R2]',
  'trace: [1 and R2 cannot reach each other]',
  'commands: [{ at: 1 s, type: crash, node: 1 }]',
  'commands: [{ at: 1 s, type: partition, groups: [[1], [R2]] }]',
  'links: [{ from: 1, to: R2, settings: { loss: 10 % } }]',
  'given: { 1: { term: 2 } }',
  'given: { R2: { term: 2, vote: 1 } }',
  'steps: [{ say: Crash it., done: a node crashes, do: [{ type: crash, node: 1 }] }]',
])('%s warns only if the number could be two nodes', (fields) => {
  const doubts = (names?: string) => read(fields, names).remarks.filter((remark) => remark.includes('bare number'));
  expect(doubts()).toEqual([expect.stringMatching(`line 5: .*${DOUBT}`)]);
  expect([...doubts('R1, R2, P1'), ...doubts('A, R2, C')]).toEqual([]);
});

test('a count, a label and a number after a role are no bare nodes', () => {
  expect(
    read('clients: 1\ntrace: [server 1 crashes, 1 R1 restarts, 2. R0 is elected in term 2 by R1]').remarks,
  ).toEqual([]);
});

test('text that is typed in the window warns too, and keeps its meaning', () => {
  const { lines, warnings } = readHandText('1 crashes\n{ type: restart, node: 1 }', scenarioRun(read(''), 1).header);
  expect(lines).toMatchObject([{ command: { step: { nodes: [1] } } }, { command: { node: 1 } }]);
  expect(warnings).toEqual([1, 2].map((line) => ({ line, message: DOUBT })));
});
