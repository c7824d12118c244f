import { describe, expect, it } from 'vitest';
import { Document, type YAMLSeq } from 'yaml';
import { commandSchema } from '#cluster/commands/commands.ts';
import { stepForLinks } from '#cluster/by-hand/link-step.ts';
import { stepForPartition } from '#cluster/by-hand/partition-step.ts';
import { stepText } from '#cluster/step-syntax/step-text.ts';
import { writeComments } from '#scenario/trace/comments.ts';
import { savedLines } from '#scenario/trace/saved.ts';
import { handText, lineText, readHandText } from '#scenario/trace/text.ts';
import { parseScenario } from '#scenario/parse.ts';
import { scenarioRun } from '#scenario/start.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { alignLines } from '#util/align.ts';
import { isScenarioText, rebasedDraft } from '#view/model/by-hand/step-draft.ts';

const HEAD = 'synod: 1\ntitle: T\nprotocol: paxos\nnames: [A, B, P]\n';
const { header } = scenarioRun(parseScenario(HEAD, 't.yaml'), 1);

describe('a command between steps', () => {
  it.each([
    { type: 'cut', links: [{ from: 1, to: 3 }] },
    { type: 'cut-pattern', pattern: 'one-way', nodes: [2] },
    { type: 'mend' },
    { type: 'link', from: 1, to: 2, settings: { loss: { probability: 0.07 } } },
    { type: 'propose', node: 1, value: 'n2', priority: true },
    { type: 'propose', node: 1, value: 'a # b\n"c"' },
    { type: 'crash', node: 2, point: 'after-save' },
    { type: 'configure', config: { backoff: false } },
    { type: 'client', settings: { enabled: true, interval: 1500 } },
    { type: 'packet', packet: 4, action: 'delay' },
  ])('$type reads back as itself', (given) => {
    const line = { command: commandSchema.parse(given), at: 1_234_567 };
    const { lines, comments } = readHandText(`${lineText(line, header)} # why`, header);
    expect([lines, comments]).toEqual([[{ ...line, row: 1 }], [{ line: 0, text: '# why', inline: true }]]);
  });

  it('has the names of its nodes', () => {
    expect(lineText({ command: { type: 'cut', links: [{ from: 1, to: 3 }] } }, header)).toContain('from: A, to: P');
  });

  it.each([
    ['{ type: cut', 'between braces'],
    ['{ type: *a }', 'between braces'],
    ['{ type: step, step: heal }', 'without braces: heal'],
    ['{ type: sing }', 'type: '],
    ['{ type: crash, node: leader }', 'by its role'],
    ['{ type: mend, when: A crashes }', '"when"'],
  ])('%s is refused with its line', (text, why) => {
    expect(readHandText(`A crashes\n${text}`, header).problems).toEqual([
      { line: 2, message: expect.stringContaining(why) },
    ]);
  });
});

it.each([
  'trace:\n  # one\n  - A crashes\n  - P: prepares 1 for x # two\n  # three\nseed: 1\n',
  'trace: # one\n- A crashes\n- P prepares 1 for x # two\n# three\n',
  'trace:\n  # one\n  - A crashes\n  - P prepares 1 for x # two\n  # three\n',
  '# one\ntrace:\n  - A crashes\n  - P prepares 1 for x //two\n  # three\n',
  'trace:\n  # one\n  - A crashes\n  - t1: P → A: prepare(1) # two\n  # three\n',
  'trace: |\n  # one\n  A crashes\n  P prepares 1 for x # two\n  # three\n',
])('the comments of %j keep their lines', (trace) => {
  expect(parseScenario(HEAD + trace, 't.yaml').comments).toEqual([
    { line: 0, text: '# one' },
    { line: 1, text: '# two', inline: true },
    { line: 2, text: '# three' },
  ]);
});

it.each([
  ['trace:\n  - heal\n  #2 is next\n  - A crashes', [{ line: 1, text: '# 2 is next' }]],
  [
    'trace: |\n  sequenceDiagram\n  A crashes\n  # end',
    [
      { line: 0, text: '# sequenceDiagram' },
      { line: 1, text: '# end' },
    ],
  ],
  ['trace: |\n  sequenceDiagram\n  A crashes', [{ line: 0, text: '# sequenceDiagram' }]],
  ['trace: [P prepares 1 with A, B,\n  # why\n  heal]', [{ line: 1, text: '# why' }]],
  ['commands:\n- { at: 0 s, type: by-hand, on: true }\n# why\n- { at: 0 s, type: mend }', [{ line: 0, text: '# why' }]],
])('%j has the comments %j', (text, comments) => {
  expect(parseScenario(HEAD + text, 't.yaml').comments).toEqual(comments);
});

it('comments are written above, beside and below their lines', () => {
  const document = new Document(['a', 'b']);
  const above = ['', '# one', '#', '# two'].map((text) => ({ line: 1, seq: 2, text }));
  writeComments(
    document.contents as YAMLSeq,
    [1, 2],
    [{ line: 0, seq: 1, text: '# beside', inline: true }, ...above, { line: 2, seq: Infinity, text: '# below' }],
  );
  expect(String(document)).toBe('- a # beside\n\n# one\n#\n# two\n- b\n# below\n');
});

it('the lines after an impossible step are kept, up to the end of By hand', () => {
  const commands = [
    'by-hand, on: true',
    'step, step: A restarts',
    'partition, groups: [[A], [B, P]]',
    'step, step: B crashes',
    'by-hand, on: false',
    'partition, groups: [[A, B], [P]]',
  ].map((fields) => `\n- { at: 0 s, type: ${fields} }`);
  const cluster = new InlineCluster(
    scenarioRun(parseScenario(`${HEAD}commands:${commands.join('')}`, 't.yaml'), 1).header,
  );
  cluster.runUntil(1);
  expect(handText(cluster.run())).toBe('A restarts\npartition A | B, P\nB crashes\n');
  expect(savedLines(cluster.run(), { unplayed: 'heal\n' }).comments).toEqual(
    ['# Not played:', '# heal'].map((text) => ({ line: 1, text, seq: Infinity })),
  );
});

it('a run of version 1.1 may continue its script at a partition that taking over now drops', () => {
  const commands =
    'commands:\n- { at: 0 s, type: by-hand, on: true }\n- { at: 0 s, type: partition, groups: [[A], [B, P]] }';
  const old = scenarioRun(parseScenario(`${HEAD}${commands}`, 't.yaml'), 1).header;
  const cluster = new InlineCluster(old);
  const { scheduler } = cluster;
  cluster.command({ type: 'by-hand', on: true });
  cluster.runUntil(1);
  expect(scheduler.router.groups).toHaveLength(1);
  scheduler.replayEntry({ at: 0, seq: scheduler.log.seq, command: old.script![1]!.command, scripted: 1 });
  expect(scheduler.router.groups).toHaveLength(2);
});

it('a cut is a step only if the step names exactly its directions', () => {
  const textOf = (...pairs: number[]) => {
    const step = stepForLinks(
      'cut',
      pairs.map((pair) => ({ from: Math.floor(pair / 10), to: pair % 10 })),
    );
    return step && stepText(step, []);
  };
  expect([textOf(13), textOf(13, 31), textOf(14, 41, 24, 42), textOf(12, 13)]).toEqual([
    'cut n1 -> n3',
    'cut n1 <-> n3',
    'cut n1, n2 <-> n4',
    'cut n1 -> n2, n3',
  ]);
  expect([textOf(12, 34), textOf(12, 21, 13)]).toEqual([null, null]);
});

it('a partition names clients only where they leave the largest group', () => {
  const before = [[1], [2, 3, 16]];
  expect(stepForPartition([[1, 2, 16], [3]], before)).toEqual({ type: 'partition', groups: [[1, 2], [3]] });
  expect(
    stepForPartition(
      [
        [1, 2],
        [3, 16],
      ],
      before,
    ),
  ).toEqual({
    type: 'partition',
    groups: [
      [1, 2],
      [3, 16],
    ],
  });
});

it.each([
  ['inserted', 'B crashes;A crashes;P learns;heal', [1, 2, 3]],
  ['removed', 'A crashes;heal', [0, null, 1]],
  ['changed beside a new one', 'A crashes;drop all;P learns red;heal', [0, 2, 3]],
  ['moved', 'P learns;heal;A crashes', [2, 0, 1]],
])('lines are found after one is %s', (_, after, found) => {
  expect(alignLines(['A crashes', 'P learns', 'heal'], after.split(';'))).toEqual(found);
});

it('an undo removes its line from a draft, unless the user has changed that line', () => {
  expect(rebasedDraft('a\nb\nmine', 'a\nb\n', 'a\n')).toBe('a\nmine');
  expect(rebasedDraft('a\nb # mine\n', 'a\nb\n', 'a\n')).toBe('a\nb # mine\n');
});

it('a scenario is told by its fields, not by a colon', () => {
  const texts = [HEAD, '{ "synod": 1 }', 'P2: learns', 'trace:\n  - A crashes', '{ type: cut-pattern, nodes: [A] }'];
  expect(texts.map(isScenarioText)).toEqual([true, true, false, false, false]);
});
