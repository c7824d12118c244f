import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, expect, it, vi } from 'vitest';
import { exportRun } from '#entry/cli/export/export.ts';
import { exportCommand } from '#entry/cli/export/options.ts';
import { whyCommand } from '#features/search/cli/why/options.ts';
import { why } from '#features/search/cli/why/why.ts';
import { DEAD_BALLOT, QUESTION, WITH_QUESTION } from '#test/support/protocols/dead-ballot.ts';

const folder = mkdtempSync(join(tmpdir(), 'synod-steps-'));
const ENDLESS = 'synod: 1\ntitle: Timed\nprotocol: paxos\nnodes: 3\nclient: {}\n';

afterEach(() => void vi.restoreAllMocks());
afterAll(() => rmSync(folder, { recursive: true }));

async function synod(line: string, scenario = WITH_QUESTION): Promise<string> {
  const [command, ...options] = line.split(' ');
  const args = [join(folder, 'trace.yaml'), ...options];
  writeFileSync(args[0]!, scenario);
  let text = '';
  for (const stream of [process.stdout, process.stderr])
    vi.spyOn(stream, 'write').mockImplementation((chunk) => ((text += String(chunk)), true));
  expect(await (command === 'why' ? why(whyCommand.read(args)) : exportRun(exportCommand.read(args)))).toBe(0);
  return text;
}

it.each([0, 4, 6, 7])('synod why --step %i answers about that step', async (step) => {
  const answer: unknown = JSON.parse(await synod(`why --slot 1 --step ${step} --json`));
  expect(answer).toMatchObject({ at: 0, step, canChange: step < 7 });
});

it('elections are listed by their steps, up to the step asked', async () => {
  expect((await synod('why --elections --step 5')).match(/^step \d+/gm)).toEqual(['step 1', 'step 2']);
});

it.each([
  ['csv', ',6\n', ',7\n'],
  ['jsonl', '"stepNumber":6', '"stepNumber":7'],
  ['mermaid', 'step 6: n3 prepares', 'step 7'],
  ['plantuml', 'step 6: n3 prepares', 'step 7'],
  ['shiviz', 'step 6: n3 prepares', 'step 7'],
  ['svg', '>step 6<', 'step 7'],
  ['handout', QUESTION, '"The end"'],
])('an export as %s keeps its steps, and ends at --step', async (format, sixth, seventh) => {
  const cut = await synod(`export --format ${format} --step 6`);
  expect([cut.includes(sixth), cut.includes(seventh)]).toEqual([true, false]);
  expect(await synod(`export --format ${format}`)).toContain(seventh);
});

it('a scenario without an end is played as far as asked, and its table has no column for steps', async () => {
  expect(await synod('export --format csv --until 1', ENDLESS)).toMatch(/^seq,seconds,type,group,nodes,text\n0,/);
  expect(await synod('why --slot 1 --at 10', ENDLESS)).toMatch(/^No/);
});

it('a note at a time that a trace never reaches is warned of', async () => {
  const noted = `${DEAD_BALLOT}notes: [{ at: 6 s, text: Look }]\n`;
  expect(await synod('why --slot 1', noted)).toContain('no time passes in a trace');
  expect(await synod('why --slot 1', `${noted}until: 7 s`)).not.toContain('no time passes');
});

it('an impossible step is warned of', async () => {
  expect(await synod('why --slot 1', `${DEAD_BALLOT}  - n5 crashes\n`)).toContain('step 8 is impossible');
});

it.each([
  ['why --slot 1 --step 8', DEAD_BALLOT, 'has only 7 steps; give a number from 0 to 7'],
  ['why --slot 1 --step 1 --at 0', DEAD_BALLOT, 'cannot be combined with --at'],
  ['why --slot 1 --at 6', DEAD_BALLOT, 'ends at step 7, before 6 s; use --step'],
  ['export --format csv --step 1 --until 2', DEAD_BALLOT, 'cannot be combined with --until'],
  ['export --format csv --step 1', `${ENDLESS}until: 1 s`, 'has no steps'],
  ['export --format csv', ENDLESS, 'never ends'],
  ['export --format svg', 'synod: 1\ntitle: Mine\nprogram: ./node.py\nnodes: 3\nuntil: 1 s', 'runs a program'],
])('synod %s is refused', async (line, scenario, message) => {
  await expect(synod(line, scenario)).rejects.toThrow(message);
});

it.each([
  ['step: 8,', DEAD_BALLOT, 'is 8, but the trace has only 7 steps'],
  ['step: 1, at: 0 s,', DEAD_BALLOT, 'cannot be combined with "at"'],
  ['', DEAD_BALLOT, 'or "step" with the number of a step'],
  ['step: 1,', ENDLESS, 'needs a "trace"'],
])('a note with { %s } is refused', async (place, scenario, message) => {
  await expect(synod('why --slot 1', `${scenario}notes: [{ ${place} text: Look }]`)).rejects.toThrow(message);
});
