import { linkSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, expect, test, vi } from 'vitest';
import { printOrSave } from '#session/terminal/files/files.ts';
import { grade } from '#features/teaching/cli/grade/grade.ts';
import { gradeCommand } from '#features/teaching/cli/grade/options.ts';
import { libraryCommand } from '#entry/cli/library/options.ts';
import { runCommand } from '#entry/cli/run/options.ts';
import { run } from '#entry/cli/run/run.ts';

const folder = mkdtempSync(join(tmpdir(), 'synod-out-'));
afterAll(() => rmSync(folder, { recursive: true }));
afterEach(() => vi.restoreAllMocks());

const path = (name: string) => join(folder, name);
const head = 'synod: 1\ntitle: Lab #3\nprotocol: paxos\nnodes: 3\nseed: 1\n';
const challenge = `${head}until: 1 s\nchallenge: { goal: nothing chosen, moves: cut, par: 1 }\n`;
mkdirSync(path('class'));
writeFileSync(path('lab.yaml'), challenge);
writeFileSync(path('class/zoë.synod'), 'not a run');
linkSync(path('class/zoë.synod'), path('link.txt'));

async function printed(command: () => Promise<unknown>) {
  const [stdout, stderr] = [process.stdout, process.stderr].map((stream) =>
    vi.spyOn(stream, 'write').mockClear().mockReturnValue(true),
  );
  await command();
  const textOf = (spy: typeof stdout) => spy!.mock.calls.map(([part]) => String(part)).join('');
  return { stdout: textOf(stdout), stderr: textOf(stderr) };
}

const graded = (...args: string[]) =>
  printed(() => grade(gradeCommand.read([path('lab.yaml'), path('class'), ...args])));

test.each([
  ['grades.csv', ['--csv']],
  ['grades.jsonl', ['--json']],
  ['grades.txt', []],
])('grade --out %s saves what %j prints', async (name, flags) => {
  const { stdout } = await graded(...flags);
  expect(stdout).toContain('zoë');
  expect((await graded('--out', path(name))).stdout).toBe('');
  expect(readFileSync(path(name), 'utf8')).toBe(stdout.replace(/^Incomplete: .*\n/m, ''));
});

test.each(['lab.yaml', 'link.txt', 'class/zoë.synod'])('grade --out does not overwrite its input %s', async (name) => {
  const before = readFileSync(path(name), 'utf8');
  await expect(graded('--out', path(name))).rejects.toThrow(/would overwrite the input|is the name of a run/);
  expect(readFileSync(path(name), 'utf8')).toBe(before);
});

test('library --out saves the story', async () => {
  const { out, text } = libraryCommand.read(['figure-8', '--out', path('my.yaml')]);
  await printOrSave({ out, overwrite: true }, text, 'story');
  expect(readFileSync(path('my.yaml'), 'utf8')).toBe(text);
  expect(text).toContain('protocol: raft');
});

test.each(['until: 1 s', 'steps: { say: Look. }'])('run warns about a # on standard error only: %s', async (rest) => {
  writeFileSync(path('run.yaml'), head + rest);
  const { stdout, stderr } = await printed(() => run(runCommand.read([path('run.yaml'), '--host', 'inline'])));
  expect(stderr).toMatch(/^synod: warning: run.yaml, line 2: "#3" was read as a comment.*\n$/);
  expect(stdout).not.toContain('#3');
});

test('grade warns about a # in the challenge', async () => {
  expect((await graded()).stderr).toContain('lab.yaml, line 2: "#3" was read as a comment');
});
