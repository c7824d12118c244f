import { expect, it } from 'vitest';
import { isByHandOnly } from '#scenario/teaching/by-hand-only.ts';
import { parseScenario } from '#scenario/parse.ts';
import { scenarioRun } from '#scenario/start.ts';

const SLOW_NETWORK = 'network: { latency: 2 s }';

it.each([
  [true, 'has a trace and no time limit', 'trace: []', 'red chosen', ''],
  [true, 'ends before a packet arrives', `trace: []\nuntil: 1 s\n${SLOW_NETWORK}`, 'red chosen', ''],
  [false, 'leaves packets time to arrive', `trace: []\nuntil: 3 s\n${SLOW_NETWORK}`, 'red chosen', ''],
  [false, 'lets the network be made faster', `trace: []\nuntil: 1 s\n${SLOW_NETWORK}`, 'red chosen', ', network'],
  [false, 'has a goal that needs time', 'trace: []', 'red chosen, never blue chosen', ''],
  [false, 'opens running', `until: 1 s\n${SLOW_NETWORK}`, 'red chosen', ''],
])('only By hand is %s of a challenge that %s', (expected, _what, fields, goal, moves) => {
  const challenge = `challenge: { goal: [${goal}], moves: [propose, deliver${moves}], par: 2 }`;
  const text = `synod: 1\ntitle: Mine\nprotocol: paxos\n${fields}\n${challenge}`;
  expect(isByHandOnly(scenarioRun(parseScenario(text, 'my.yaml'), 1).header)).toBe(expected);
});
