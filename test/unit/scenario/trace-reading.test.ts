import { describe, expect, it } from 'vitest';
import { stepText } from '#cluster/step-syntax/step-text.ts';
import { nodesNamedIn } from '#scenario/expectations/expectations.ts';
import { handText } from '#scenario/trace/text.ts';
import { parseScenario } from '#scenario/parse.ts';
import { toScenario } from '#scenario/writing/to-scenario.ts';
import { headerWith, Played } from '#test/support/trace.ts';

const EXAM = 'protocol: paxos\nnames: [A, B, C, P1, P2]\nacceptors: [A, B, C]\n';
const parse = (text: string) => parseScenario(`synod: 1\ntitle: Slides\n${text}`, 'a.yaml');

describe('a pasted trace', () => {
  const LINES = {
    't1: P1 → A, B: prepare(1)': 'P1 prepares 1 with A, B',
    '* P1 -> A: accept {n: 1, v: red} # only A': 'P1 sends accept 1 red to A',
    '[3] A crashes': 'A crashes',
    '{B, C} crash': 'B, C crash',
    '"hot dog" is chosen': '"hot dog" is chosen',
    'P1 prepares #2 with: [A, B]': 'P1 prepares 2 with A, B',
    '- heal': 'heal',
  };

  it.each(['  - ', '- ', '  ', '  – ', '\t• '])(
    'is read with %j before each line, although it is not YAML',
    (start) => {
      const lines = Object.keys(LINES).map((line) => start + line);
      const { trace, names, remarks, seed } = parse(`${EXAM}trace:\n${lines.join('\n')}\nseed: 7`);
      expect(trace!.steps.map((step) => stepText(step, names))).toEqual(Object.values(LINES));
      expect([remarks, seed]).toEqual([[], 7]);
    },
  );

  it('keeps the line of an error', () => {
    expect(() => parse(`${EXAM}trace:\n  - 1: P1 → A: prepare(1)\n\n  - 2: P1 → D: prepare(1)`)).toThrow(
      /line 9.*"D" is not a node/,
    );
  });

  it.each([
    ['trace:\n  - P1 prepares 1 for red\n  - P1 sends accept fast to A', /line 8.*"fast"/],
    ['trace: |\n  P1 prepares 1 for red\n  P1 sends accept fast to A', /line 8.*"fast"/],
    ['commands: [{ at: 0, type: step, step: P1 sends accept late to A }]', /commands\[0\].step: "late"/],
    ['trace: [P1 prepares 1 with A, B, C crash]', /"B" was read as part of the step before/],
  ])('the warning of %j is a remark of the scenario', (text, remark) => {
    expect(parse(EXAM + text).remarks).toEqual([expect.stringMatching(remark)]);
  });
});

it('a value that replaces the wanted one keeps its quotes when it is saved or edited', () => {
  const played = Played.byHand({ nodes: 3 });
  played.type('n1 prepares 1 for red with all', 'n1 sends accept "green" to n2');
  const run = played.cluster.run();
  expect(parseScenario(toScenario(run, { title: 'Green' }), 'a.yaml').remarks).toEqual([]);
  expect(handText(run)).toContain('accept "green" to');
});

describe('names that look like the IDs of other nodes', () => {
  const ZERO = 'protocol: paxos\nnames: [N0, N1, N2]\nuntil: 1 s\n';

  it('win in every field', () => {
    const scenario = parse(`${ZERO}acceptors: [N0, N1]
given: { N1: { promised: 1.N2 } }
trace: ['N2 prepares 2.3 with n1, node 0']
commands: [{ when: N1 promises, type: crash, node: N1 }]
expect: [never N0 crashes after N1 crashes, N1 and N2 learn]`);
    expect(scenario).toMatchObject({
      acceptors: [1, 2],
      given: { n2: { promised: '1.3' } },
      trace: { steps: [{ node: 3, to: [2, 1] }] },
      commands: [{ when: { pattern: { node: 2 } }, command: { node: 2 } }],
    });
    expect(scenario.expect.flatMap(nodesNamedIn)).toEqual([1, 2, 2, 3]);
  });

  it.each(['trace: [N3 crashes]', 'trace: [1 crashes]', 'expect: [N3 crashes]', 'acceptors: [N3]'])(
    'leave no node for %s',
    (field) => {
      expect(() => parse(ZERO + field)).toThrow(/line 6.*N0, N1, N2/);
    },
  );

  it('mean the same nodes in a saved scenario', () => {
    const given = { N0: { term: 1, votedFor: 'N1' }, N1: { term: 1, votedFor: 'N1' } };
    const played = new Played(headerWith({ protocol: 'raft', names: ['N0', 'N1', 'N2'], given }));
    played
      .command({ type: 'partition', groups: [[1], [2, 3, 16, 17]] })
      .command({ type: 'crash', node: 2, point: 'now' });
    const run = played.cluster.run();
    const reopened = parseScenario(toScenario(run, { title: 'Saved' }), 'saved.yaml');
    expect(reopened.given).toEqual({ n1: { term: 1, vote: 'n2' }, n2: { term: 1, vote: 'n2' } });
    expect(reopened.commands.map(({ command }) => command)).toEqual(run.journal.map(({ command }) => command));
  });
});
