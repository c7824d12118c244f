/** Every built-in file, retyped with names in place of n1, n2, …, means what it meant. */
import { describe, expect, it } from 'vitest';
import { challenges } from '#protocols/challenges.ts';
import { lessonTexts } from '#protocols/lessons.ts';
import { libraryText, storyNames } from '#scenario/library.ts';
import { parseScenario } from '#scenario/parse.ts';
import { toScenario } from '#scenario/writing/to-scenario.ts';
import { givenKitOf, givenProtocols } from '#cluster/setup/given.ts';
import { meantGoals } from '#features/teaching/challenge/values.ts';
import { withNames } from '#util/names.ts';
import { played, runOf } from '../../support/scenarios.ts';
import { breadth } from '../../support/breadth.ts';
import { parseDocument } from 'yaml';

const texts = {
  ...Object.fromEntries(storyNames.map((name) => [name, libraryText(name)])),
  ...lessonTexts,
  ...challenges,
};
const PROSE = new Set([
  'names',
  'text',
  'title',
  'about',
  'say',
  'explain',
  'hint',
  'why',
  'comments',
  'steps',
  'lines',
]);
const unnamed = Object.entries(texts).filter(([, text]) => !/^names:|^nodes: \[/m.test(text));
const sampled = (all: [string, string][]) =>
  breadth(
    all.filter(([name]) => /joint|figure-7|amnesia|leave-in-doubt|lesson-(1|7|13)$/.test(name)),
    all,
  );

function meaningOf(text: string): unknown {
  const scenario = parseScenario(text, 'a.yaml');
  // A challenge keeps its goals as text, and reads them when it is judged.
  const challenge = scenario.challenge && { ...scenario.challenge, goal: meantGoals(runOf(text).header) };
  return JSON.parse(
    JSON.stringify({ ...scenario, challenge }, (key, value) => {
      // Among names that count from 0, a bare number keeps its meaning and gets a warning (bare-nodes.test.ts).
      if (key === 'remarks') return value.filter((remark) => !remark.includes('a bare number counts'));
      if (key === 'fieldRemarks') return undefined;
      // A request stays as it was written, and its protocol reads both 2 and n2.
      if (key === 'request' && typeof value.to === 'number') return { ...value, to: `n${value.to}` };
      return PROSE.has(key) ? undefined : value;
    }),
  );
}

describe.each([
  ['N0, N1, N2', (node: number) => `N${node - 1}`],
  ['A, B, C', (node: number) => 'ABCDEFGHIJKLMNO'[node - 1]!],
])('with the names %s', (_, called) => {
  function retyped(text: string): string {
    const { protocol, nodes } = parseScenario(text, 'a.yaml');
    const names = (length: number) => Array.from({ length }, (_, at) => called(at + 1));
    const count = protocol === 'paxos' || protocol === 'twophase' ? nodes : 15;
    const file = parseDocument(text.replace(/\bn(\d+)\b/g, (_, node) => called(Number(node))));
    file.set('names', names(count));
    file.set('nodes', nodes);
    for (const [at, { start }] of (file.toJS().steps ?? []).entries())
      if (start?.nodes > count) file.setIn(['steps', at, 'start', 'names'], names(start.nodes));
    return String(file);
  }

  it.each(sampled(unnamed))('%s means the same', (_, text) => {
    expect(meaningOf(retyped(text))).toEqual(meaningOf(text));
  });

  it.each(sampled(unnamed).filter(([name]) => storyNames.includes(name)))(
    '%s is saved with its names, and reopens with the same nodes',
    (_, text) => {
      const run = played(runOf(retyped(text))).run();
      const { names: _names, ...header } = run.header;
      const [saved, plain] = [run, { ...run, header }].map((one) =>
        toScenario(one, { title: 'Saved', until: 600_000_000 }),
      );
      expect(saved).not.toMatch(/\bn\d/);
      expect(parseScenario(saved!, 'a.yaml').remarks.join()).not.toContain('bare number');
      expect(meaningOf(saved!)).toEqual(meaningOf(plain!));
    },
  );
});

it.each(givenProtocols.map(({ name }) => name))('names do not change a given state of %s', (protocol) => {
  for (const { state } of givenKitOf(protocol).form.examples) {
    const nodes = Object.keys(state).length;
    const [plain, named] = [undefined, [...'ABCDEFGHI'].slice(0, nodes)].map((names) =>
      withNames(
        names,
        () => runOf(JSON.stringify({ synod: 1, title: 'T', protocol, nodes, names, given: state })).header,
      ),
    );
    expect(named!.given).toEqual(plain!.given);
    expect(withNames(named!.names, () => givenKitOf(protocol).read(state, named!.nodes, named!.config))).toEqual(
      givenKitOf(protocol).read(state, plain!.nodes, plain!.config),
    );
  }
});

it('reads names in the ballots of a given log', () => {
  const given = (fields: string) => runOf(`synod: 1\ntitle: T\nprotocol: multipaxos\n${fields}`).header.given;
  expect(given('names: [N0, N1, N2]\ngiven: { N1: { promised: 2.N2, votes: [A@1.N0] } }')).toEqual(
    given('nodes: 3\ngiven: { n2: { promised: 2.3, votes: [A@1.1] } }'),
  );
});
