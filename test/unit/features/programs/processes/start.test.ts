import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { posixLine } from '#features/programs/processes/shell-command.ts';
import { startAdvice } from '#features/programs/processes/start-advice.ts';
import { POSIX } from '#test/support/system.ts';

const cwd = mkdtempSync(join(tmpdir(), "synod it's "));
afterAll(() => rmSync(cwd, { recursive: true, force: true }));
for (const name of ['classes', 'lib', 'n1']) mkdirSync(join(cwd, name));
writeFileSync(join(cwd, 'lib/a.jar'), '');
writeFileSync(join(cwd, 'start.sh'), 'exec java -cp classes Main');
writeFileSync(join(cwd, 'go'), '#!/bin/sh\npwd; eval "$3 pwd"', { mode: 0o755 });

it.runIf(POSIX).each([
  ['echo -cp classes:missing:lib/*:$MORE', '-cp @/classes:missing:@/lib/*:more'],
  ['PYTHONPATH=lib:. printenv PYTHONPATH', '@/lib:@'],
  ['echo -Ilib lib/*.jar $PWD/lib lib:80 -p 80', '-I@/lib @/lib/a.jar @/lib lib:80 -p 80'],
  ['./go run .', '@\n@/n1'],
])('in a node’s folder, %s finds the project', (command, printed) => {
  const folder = join(cwd, 'n1');
  const env = { ...process.env, MORE: 'more', SYNOD_NODE_DIR: folder };
  const output = execFileSync('sh', ['-c', posixLine(command, cwd)], { cwd: folder, env, encoding: 'utf8' });
  expect(output.trim().replaceAll(cwd, '@')).toBe(printed);
});

it('a failed start says what to type, if the folder may be the cause', () => {
  expect(startAdvice('sh start.sh', cwd, 'ClassNotFoundException')).toContain(
    '"$SYNOD_PROGRAM_DIR/classes" for classes',
  );
  expect(startAdvice('go run ./cmd/kv -v', cwd, '')).toContain(
    'go build -o server ./cmd/kv, and then use --program "./server -v"',
  );
  expect(startAdvice('python3 node.py', cwd, "can't open file")).toContain('There is no node.py in');
  expect(startAdvice('python3 node.py', cwd, 'SyntaxError')).toBe('');
});
