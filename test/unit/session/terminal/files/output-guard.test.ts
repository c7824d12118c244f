import { linkSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { findCommand, readArguments } from '#entry/cli/arguments.ts';
import { guardOutputs } from '#session/terminal/files/output-guard.ts';
import { guardCommand } from '#session/terminal/subcommand.ts';
import { filesNamedBy } from '#features/programs/processes/shell-command.ts';

const folder = mkdtempSync(join(tmpdir(), 'synod-guard-'));
afterAll(() => rmSync(folder, { recursive: true }));
mkdirSync(join(folder, 'dir'));
for (const name of ['in', 'old', 'node.py', 'dir/n1.log', 'dir/atlas.svg', 'dir/atlas.json', 'dir/sweep.progress'])
  writeFileSync(join(folder, name), '');
linkSync(join(folder, 'in'), join(folder, 'link'));

/** Parses a command line, with `@` standing for the temporary folder. */
const request = (line: string) => readArguments(line.split(' ').map((word) => word.replace('@', `${folder}/`)));
const guard = (line: string) => guardCommand(findCommand(line.split(' ')[0])!, request(line));

test.each([
  'run @in --out @./in',
  'run @in --out @link',
  'run @dir/n1.log --stderr @dir',
  'replay @dir/n1.log --stderr @dir',
  'export @in --format csv --out @in',
  'check @in --svg @in',
  'grade @in @old --out @in',
  'grade @old @in --out @link',
  'compare @in --svg @in',
  'compare --merge @old @in --svg @in',
  'sweep @in --svg @in',
  'sweep --merge @old @in --svg @link',
  'sweep @dir/sweep.progress --out @dir',
  'atlas --merge @old @dir/atlas.svg --out @dir',
])('%s is refused: an output is an input', (line) => {
  expect(() => guard(line)).toThrow('would overwrite the input');
});

test.each([
  'run --program x --out @new --stderr @new',
  'run --program x --out @new/n2.log --stderr @new',
  'compare @in --svg @new --out @new/runs',
  'compare @in --svg @dir/raft.synod --out @dir/.',
  'compare @in --seeds 2 --svg @new/compare.progress --resume @new',
  'sweep @in --svg @new --out @new',
  'sweep @in --svg @dir/sweep.progress --out @dir',
])('%s is refused: two outputs are one file', (line) => {
  expect(() => guard(line)).toThrow('could both write');
});

test.each([
  'run @in --out @old',
  'run --program x --out @dir/run.synod --stderr @dir',
  'export @in --format csv --out @old',
  'check @in --svg @old',
  'grade @in @in --out @old',
  'library figure-8 --out @old',
  'compare @in --svg @dir/table.svg --out @dir',
  'sweep @in --svg @old --out @dir --resume @dir',
  'fuzz --out @dir --resume @dir',
  'explore --from @in --out @.',
  'atlas --merge @dir/atlas.json @in --out @dir',
])('the output files of %s are allowed', (line) => {
  expect(() => guard(line)).not.toThrow();
});

test("a run is not saved over its program's script", () => {
  const files = filesNamedBy('python3 "node.py" --bug', folder);
  expect(() => guardOutputs(request('run --out @node.py'), files)).toThrow('would overwrite the input');
  expect(() => guardOutputs(request('run --out @old'), files)).not.toThrow();
});
