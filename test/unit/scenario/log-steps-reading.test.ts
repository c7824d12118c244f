import { describe, expect, it } from 'vitest';
import { readTrace } from '#scenario/trace/read-step.ts';
import { stepText } from '#cluster/step-syntax/step-text.ts';
import { protocolOf } from '#protocols/kits.ts';
import { parseScenario } from '#scenario/parse.ts';
import { toScenario } from '#scenario/writing/to-scenario.ts';
import { outcome, played, runOf } from '#test/support/scenarios.ts';
import { headerWith } from '#test/support/trace.ts';
import { runScenario } from '../../../src/index.ts';

function read(line: string, protocol = 'raft'): string {
  const header = headerWith({ protocol, names: ['A', 'B', 'C'] });
  const { steps, problems, warnings } = readTrace(line, header);
  const said = [...problems, ...warnings].map(({ message }) => message);
  return [...steps.map((step) => stepText(step, header.names, protocolOf(header))), ...said].join('\n');
}

const file = (fields: string, ...steps: string[]): string =>
  `synod: 1\ntitle: T\nprotocol: raft\n${fields}\ntrace:\n${steps.map((step) => `  - ${step}\n`).join('')}`;

it.each([
  [
    'A is elected in term 2 by B, C',
    'A wins the election for term 2 with votes from B and C',
    'A is elected leader of epoch 2 by B, C',
    'A becomes leader (term 2) with B, C',
    'B and C elect A in ballot 2',
  ],
  ['A is elected by all', 'A becomes the leader', 'A is elected by the others'],
  ['A asks B for votes', 'A asks B for a vote', 'A requests a vote from B', 'A asks all except C for votes'],
  ['A asks nobody for votes in term 3', 'A starts an election for term 3', 'A becomes candidate in term 3'],
  [
    'A replicates 2 to B',
    'A replicates up to index 2 to B',
    'A sends entries 1-2 to B',
    'A copies its log to B up to 2',
  ],
  ['A replicates to all', 'A replicates its log to all followers', 'A replicates to everyone'],
  [
    'A is asked to put x = 1',
    'a client asks A to set x to 1',
    'client → A: put(x, 1)',
    'A proposes put x=1',
    'A is asked to write x := 1',
  ],
  ['A is asked to cas x: nothing → 2', 'A is asked to cas(x, nothing, 2)'],
  ['A is asked to commit #1', 'A is asked to commit transaction 1'],
  ['deliver heartbeat from A to B, C', 'deliver heartbeat from A to all'],
  ['deliver vote from B, C to A', 'deliver vote from all to A'],
  ['deliver heartbeat from A to nobody'],
])('reads the usual ways to say "%s"', (...lines) => {
  for (const line of lines) expect(read(line), line).toBe(lines[0]);
});

it("prints a rank with the protocol's own word", () => {
  expect(read('A prepares 3 with B', 'multipaxos')).toBe('A asks B for votes in ballot 3');
  expect(read('C wins term 2', 'zab')).toBe('C is elected in epoch 2 by all');
});

it.each([
  ['B votes for A', 'raft', 'NODE asks NODES for votes'],
  ['entry 2 is committed', 'zab', 'check it under "expect"'],
  ['A prepares 1 with B', 'zab', 'A is elected [in epoch N] by NODES'],
  ['A replicates to B', 'paxos', 'A prepares ROUND'],
  ['A replicates up to 2 to B', 'multipaxos', 'a number names one slot'],
  ['A replicates 0 to B', 'raft', 'begins at 1'],
  ['A replicates 2', 'raft', 'the receivers are missing'],
  ['A is asked to delete x', 'raft', '"delete" is not an operation'],
  ['A is asked to get "a b"', 'raft', 'the key must have no white space'],
  ['A is asked to commit', 'raft', 'number is missing'],
  ['A adds D', 'raft', 'the next server is n4'],
  ['A proposes "get y"', 'raft', 'write "A is asked to get y"'],
])('"%s" in %s is told what to write', (line, protocol, advice) => {
  expect(read(line, protocol)).toContain(advice);
});

describe('in a file', () => {
  it('an operation needs no quotes', () => {
    for (const operation of ['commit #1', 'write x = 1 in #2', 'cas x: 1 → 2']) {
      const { trace } = parseScenario(file('nodes: 3', `n1 is asked to ${operation} # why`), 'a');
      expect(stepText(trace!.steps[0]!)).toBe(`n1 is asked to ${operation}`);
    }
  });

  it.each(['names: [A, B, C]', 'names: [A, B, C, D]', 'nodes: 3\nnames: [A, B, C, D]'])(
    'with %j, "add D" starts a fourth server, also after saving',
    (fields) => {
      const steps = ['A wins', 'A replicates to all', 'A is asked to add D', 'A replicates to B, D'];
      const run = runOf(file(`${fields}\nexpect: [D joins]`, ...steps));
      const cluster = played(run);
      expect(run.header).toMatchObject({ nodes: [1, 2, 3], names: ['A', 'B', 'C', 'D'] });
      expect(outcome(run, cluster)).toMatchObject([{ state: 'met' }]);
      expect(played(runOf(toScenario(cluster.run(), { title: 'Saved' }))).digest).toBe(cluster.digest);
    },
  );

  it('a server that is removed and then added runs from the start', () => {
    expect(parseScenario(file('names: [A, B, C]', 'A removes C', 'A adds C'), 'a').nodes).toBe(3);
  });

  it('only a protocol with members takes spare names', () => {
    expect(() => headerWith({ nodes: 2, names: ['A', 'B', 'C'] })).toThrow('must name each of the 2 nodes');
  });

  it('an expectation can call a write by its value, but not by an operation that it spells', () => {
    const fields = `nodes: 1\nexpect: [red committed, '"get y" committed']`;
    const run = runOf(file(fields, 'n1 wins', 'n1 writes y = red', 'n1 proposes "get y"'));
    expect(outcome(run, played(run)).map(({ state }) => state)).toEqual(['met', 'broken']);
  });

  it('warns of a "never" only if no step writes its value', async () => {
    const text = file('nodes: 3\nexpect: [never red committed, never y committed]', 'n1 writes y = red');
    const { expectations } = await runScenario(text);
    expect(expectations.map(({ warning }) => warning)).toEqual([undefined, expect.stringContaining('not "y"')]);
  });
});
