import { expect, it } from 'vitest';
import { commandLineOf } from '#features/fuzz/window/fuzz-command.ts';
import { anchorPaths, surprisingPaths } from '#features/programs/processes/shell-command.ts';
import { StreamLines } from '#features/programs/processes/stream-lines.ts';

function quote(text: string): string[] {
  const lines = new StreamLines();
  lines.push(text);
  return lines.lastLines('standard error').split('\n  ').slice(1);
}

it.each([
  [
    'panic: index out of range [5]',
    '\ngoroutine 1 [running]:\n',
    'main.(*node).step(0x1, {0x2})\n\t/raft.go:12 +0x1d\n',
  ],
  ['Exception in thread "main" java.lang.IllegalStateException', '', '\tat Raft.step(Raft.java:12)\n'],
  ["thread 'main' panicked at raft.rs:12:5:", 'no entry\nstack backtrace:\n', '   1: raft::step\n'],
])('a deep stack trace is quoted from its top: %s', (first, heading, frame) => {
  expect(quote(`started\n${first}\n${heading}${frame.repeat(60)}`)[0]).toBe(first);
});

it('an error that the program survived does not replace its last lines', () => {
  expect(quote(`Error: retrying\n${'got a message\n'.repeat(20)}giving up\n`).at(-1)).toBe('giving up');
});

it.each([
  ['node build/synod.mjs --bug', 'found', 'node ../build/synod.mjs --bug'],
  ['build/synod.mjs', 'build', './synod.mjs'],
  ['go-lab .', 'out/found', 'go-lab ../..'],
  ['java -cp build:test Main', 'found', 'java -cp ../build:../test Main'],
])('%s is written for a scenario in %s as %s', (command, folder, written) => {
  expect(anchorPaths(command, process.cwd(), false, folder).replaceAll('\\', '/').replaceAll("'", '')).toBe(written);
});

it.each([
  [false, `'python "my node.py"'`],
  [true, '"python ""my node.py"""'],
])('the command that repeats a finding is quoted for the system (Windows: %s)', (windows, word) => {
  const program = { command: 'python "my node.py"', firstName: 1, faults: [] } as const;
  const line = commandLineOf({ protocol: 'program', mutant: null, shrink: true, program }, 1, windows);
  expect(line).toContain(`--program ${word} `);
});

it('only a word that does not look like a path is a surprising path', () => {
  const words = surprisingPaths('node build/synod.mjs package.json test mode=docs fast', process.cwd());
  expect(words.map(([word]) => word)).toEqual(['test', 'mode=docs']);
});
