import { expect, it } from 'vitest';
import { showables } from '#scenario/teaching/step-show.ts';
import { stepsOf } from '#test/unit/features/teaching/lesson/learner.ts';

const lesson = (steps: readonly string[], protocol = 'paxos'): string =>
  `synod: 1\ntitle: Mine\nprotocol: ${protocol}\nnodes: 3\nsteps:\n${steps.map((step) => `  - { say: Look., ${step} }\n`).join('')}`;

const inSight = (text: string) => stepsOf(text).map(({ hidden }) => showables.filter((one) => !hidden.includes(one)));

it('a step shows what the latest "show" lists, and everything before the first', () => {
  const steps = ['', 'show: []', 'show: [Votes, islands]', 'start: {}', 'show: chosen', 'show: all'];
  expect(inSight(lesson(steps))).toEqual([
    showables,
    [],
    ['votes', 'islands'],
    ['votes', 'islands'],
    ['chosen'],
    showables,
  ]);
});

it('"no" takes a name out again', () => {
  expect(stepsOf(lesson(['show: [all, no timers, No leaders]']))[0]!.hidden).toEqual(['leaders', 'timers']);
});

it.each([
  ['paxos', 'ballots'],
  ['raft', 'terms'],
  ['zab', 'epochs'],
  ['twophase', 'ranks'],
])('%s calls its ranks "%s"', (protocol, word) => {
  expect(inSight(lesson([`show: ${word}`, 'show: ranks'], protocol))).toEqual([['ranks'], ['ranks']]);
});

it.each([
  ['show: vote', 'not "vote". Did you mean votes?'],
  ['show: [all, no terms]', 'ballots, phases'],
  ['show: { votes: true }', 'a name, or a list of names'],
  ['show: [table, ballots]', '"table" speaks of ballots and phases'],
  ['show: [all, no phases]', '"headline" speaks of ballots and phases'],
  ['show: votes, point: logs', '"logs" is hidden in this step: add "table" to "show"'],
  ['show: votes, point: [n1, islands]', 'add "islands" to "show"'],
  ['show: [all, no tools], point: loss', 'add "tools" to "show"'],
  ['show: [], do: [{ type: cut, links: [{ from: n1, to: n2 }] }]', 'the control for "cut" is hidden'],
  ['show: [], do: [{ type: propose, node: n1 }]', 'add "proposals" to "show"'],
])('"%s" is refused at its line', (step, message) => {
  const problems = [expect.objectContaining({ line: 6, message: expect.stringContaining(message) })];
  expect(() => stepsOf(lesson([step]))).toThrow(expect.objectContaining({ problems }));
});

it('a later step cannot point at what an earlier one hid', () => {
  expect(() => stepsOf(lesson(['show: []', 'point: timeline']))).toThrow('add "timeline" to "show"');
  expect(stepsOf(lesson(['show: timeline', 'point: [timeline, n1, slot 1]']))).toHaveLength(2);
});
