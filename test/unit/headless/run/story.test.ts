import { marked } from 'marked';
import stringWidth from 'string-width';
import { expect, it } from 'vitest';
import { printedParts } from '#cli/printed-parts.ts';
import { exported } from '#test/support/exported.ts';
import { reported, reportedJson } from '#test/support/reported.ts';
import { libraryRun, played, runOf } from '#test/support/scenarios.ts';

const play = (text: string) => played(runOf(`synod: 1\ntitle: T\n${text}`));
const flat = (text: string) => text.replace(/\s+/g, ' ');
const split = play(`protocol: paxos
nodes: 5
seed: 7
client: {}
commands:
  - { at: 9 s, type: partition, groups: [[n1, n2], [n3, n4, n5]] }
  - { at: 40 s, type: partition, groups: [[n1, n2], [n3, n4], [n5]] }
  - { at: 120 s, type: partition, groups: [[n1, n2, n3, n4, n5]] }
  - { at: 149 s, type: network, settings: { loss: 40 % } }
until: 150 s`);

it('the story folds retries by island, and tells how the minority catches up', () => {
  const text = reported(split);
  expect(text.split('\n').length).toBeLessThan(40);
  expect(flat(text)).toContain('n1 and n2 tried 11 ballots for saffron and umber, and had at most 2 of the 3 promises');
  expect(flat(text)).toMatch(/2:00 Healed n1 and n2 caught up on 4 values in 4.26 s.*Umber and saffron lost to pebble/);
});

it('a watched run prints each decision under its act', () => {
  const text = reported(split, { isWatched: true });
  expect(text.match(/" is chosen/g)).toHaveLength(11);
  expect(flat(text)).toMatch(/"coral" is chosen Pebble and coral were chosen. 0:09.0 n1 n2 \| n3 n4 n5 \S+ Instance 3/);
});

it('more than ten slots are listed only with the decisions', () => {
  const listed = (only: string) => reported(split, { only: [only] }).match(/^ {2}chosen +in \d/gm)?.length ?? 0;
  expect(['story', 'checks', 'decisions', 'all'].map(listed)).toEqual([0, 0, 11, 11]);
});

it('a change of the network names its value, while the event of --json keeps its text', () => {
  expect(reported(split, { only: ['faults'] })).toContain('the network was changed: loss 40 %\n');
  expect(reportedJson(split, ['faults']).events.at(-1).text).toBe('the network was changed');
});

it('the table marks a period in which a check failed', () => {
  expect(reported(played(libraryRun('broken-memory')), { only: [] })).toContain('a check failed in this period');
  expect(reported(split)).not.toContain('a check failed');
});

it('the story of a cut link counts its elections', () => {
  const cluster = play(`protocol: multipaxos
names: [A, B, C]
config: { preVote: false }
seed: 1
commands: [{ at: 10 s, type: cut-pattern, pattern: knife, nodes: [leader, follower] }]
until: 120 s`);
  expect(flat(reported(cluster))).toContain('Cut A ↔ B A and B took the lead from each other in 14 elections');
});

it('the table folds many periods, and fits 100 columns with long and wide names', () => {
  const names = Array.from({ length: 15 }, (_, i) => `東京東京${i}`);
  const commands = Array.from({ length: 14 }, (_, i) => ({
    at: `${3 * i + 3} s`,
    type: 'partition',
    groups: [names.slice(0, i + 1), names.slice(i + 1)],
  }));
  const text = reported(
    play(`protocol: twophase\nnames: [${names}]\ncommands: ${JSON.stringify(commands)}\nuntil: 50 s`),
  );
  expect(text).toContain('7 more periods');
  expect(text.split('\n').filter((line) => stringWidth(line) > 100)).toEqual([]);
});

it.each([
  ['a terminal', 'majority', {}, true, 'story'],
  ['a pipe', 'majority', {}, false, 'all'],
  ['JSON in a terminal', 'majority', { json: true }, true, 'all'],
  ['a trace in a terminal', 'trace-duel', {}, true, 'all'],
  ['--only in a terminal', 'majority', { only: ['faults'] }, true, 'faults'],
])('what is printed for %s', (_, story, options, isTTY, part) => {
  const run = { header: libraryRun(story).header, journal: [] };
  expect(printedParts({ only: null, json: false, ...options }, run, { isTTY })).toEqual([part]);
});

it('a Markdown reader finds the split in one cell, and a range keeps the periods that reach into it', async () => {
  const source = { run: split.run(), end: { at: split.now, seq: split.scheduler.log.seq }, tree: { branches: [] } };
  const { text } = await exported(source, { format: 'results-markdown', stretch: { from: 10e6, until: 39e6 } });
  expect(marked.lexer(text)[0].rows.map((row) => row.slice(1, 4).map((cell) => cell.text))).toEqual([
    ['n1 n2 | n3 n4 n5', 'n3 n4 n5', '4'],
    ['', 'n1 n2', '2'],
  ]);
});
