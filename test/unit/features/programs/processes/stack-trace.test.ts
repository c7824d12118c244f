import { expect, it } from 'vitest';
import { StreamLines } from '#features/programs/processes/stream-lines.ts';
import { failureKey, failureNotice } from '#protocols/program/exception.ts';

function told(stderr: string): string[] | null {
  const lines = new StreamLines();
  lines.push(`${stderr}\n`);
  const found = lines.exception((text) => text);
  if (found === null) return null;
  return [found.error, found.place, found.source];
}

const frame = (file: string, line: number, name: string, source = 'step()') =>
  `  File "${file}", line ${line}, in ${name}\n    ${source}\n    ^^^^\n`;
const START = `Traceback (most recent call last):\n${frame('./my.py', 90, '<module>', 'run(Decree)')}${frame('./synod_paxos.py', 95, 'run')}${frame('./synod.py', 78, 'receive')}`;
const OWN = `${START}${frame('./my.py', 12, 'on_prepare', 'self.save(x)')}`;
const PLACE = ['my.py, line 12, in on_prepare', 'self.save(x)'];

it.each([
  ['Python', `a log line\n${OWN}KeyError: 'ballot'`, ["KeyError: 'ballot'", ...PLACE]],
  ['Python, with an error of any name', `${OWN}Stale`, ['Stale', ...PLACE]],
  ['Python on Windows', `${OWN.replaceAll('./', '.\\')}Stale`.replaceAll('\n', '\r\n'), ['Stale', ...PLACE]],
  [
    'Python, deep in the helper and a library',
    `${OWN}${frame('./synod.py', 40, 'save')}${frame('/usr/lib/python3.12/json/encoder.py', 200, 'encode').repeat(20)}TypeError: no set`,
    ['TypeError: no set', ...PLACE],
  ],
  [
    'Python, while it handles another exception',
    `${START}OSError: first\n\nDuring handling of the above exception, another exception occurred:\n\n${OWN}ValueError: second`,
    ['ValueError: second', ...PLACE],
  ],
  [
    'Python, where the user’s line only starts the helper',
    `${START}AttributeError: no on_nack`,
    ['AttributeError: no on_nack', 'synod.py, line 78 (the helper)', ''],
  ],
  [
    'Python, for a syntax error',
    '  File "./my.py", line 3\n    def f(\n         ^\nSyntaxError: never closed',
    ['SyntaxError: never closed', 'my.py, line 3', 'def f('],
  ],
  [
    'Node',
    './my.mjs:5\n    a.b = 1;\n        ^\n\nTypeError: no a\n    at Decree.on_prepare (./my.mjs:5:9)\n    at step (./synod.mjs:9:1)\n\nNode.js v22.1.0',
    ['TypeError: no a', 'my.mjs, line 5, in Decree.on_prepare', 'a.b = 1;'],
  ],
  [
    'Node, in the helper',
    './synod.mjs:9\n  x();\n  ^\n\nTypeError: no BigInt\n    at JSON.stringify (<anonymous>)\n    at Decree.send (./synod.mjs:9:3)\n    at ./my.mjs:7:2\n    at emit (node:events:1:1)',
    ['TypeError: no BigInt', 'my.mjs, line 7', ''],
  ],
  [
    'Go',
    'panic: assignment to entry in nil map\n\ngoroutine 1 [running]:\npanic({0x1, 0x2})\n\t/usr/local/go/src/runtime/panic.go:770 +0x132\nmain.step()\n\t./main.go:12 +0x1d\nexit status 2',
    ['panic: assignment to entry in nil map', 'main.go:12', ''],
  ],
  [
    'the Go lab',
    'panic in Start: index out of range\n  raft/raft.go:12 in Start',
    ['panic in Start: index out of range', 'raft/raft.go:12, in Start', ''],
  ],
  [
    'Java',
    'Exception in thread "main" java.lang.NullPointerException\n\tat java.base/java.util.Objects.requireNonNull(Objects.java:209)\n\tat Raft.step(Raft.java:12)',
    ['java.lang.NullPointerException', 'Raft.java, line 12, in Raft.step', ''],
  ],
  ['Rust', "thread 'main' panicked at src/main.rs:12:5:\nno entry", ['panic: no entry', 'src/main.rs, line 12', '']],
])('the error and the user’s last line are found in a trace of %s', (_, stderr, expected) => {
  expect(told(stderr)).toEqual(expected);
});

it.each([
  ['a message without a trace', 'Error: no such key'],
  ['a trace that the program survived', `${OWN}KeyError: 1\n${'got a message\n'.repeat(20)}`],
])('%s is no exception', (_, stderr) => {
  expect(told(stderr)).toBeNull();
});

it('errors have one cause if their type and line are the same', () => {
  const key = (error: string, line: number) =>
    failureKey({ error: 'the program exited.', exception: { error, place: `my.py, line ${line}`, source: '' } });
  expect(key("KeyError: 'a'", 3)).toBe(key("KeyError: 'b'", 3));
  expect(new Set([key('KeyError: 1', 3), key('KeyError: 1', 4), key('TypeError: 1', 3)]).size).toBe(3);
});

it('a notice begins with the exception, and keeps the trace aside', () => {
  expect(
    failureNotice('It failed on n1', {
      error: 'the program exited.',
      exception: { error: 'KeyError: 1', place: 'my.py, line 3', source: 'a[1]' },
    }),
  ).toEqual({
    title: 'KeyError: 1',
    detail: 'my.py, line 3:\na[1]\nIt failed on n1.',
    more: 'The program exited.',
  });
  expect(failureNotice('It failed on n1', { error: 'the program hung.\nLast lines:\n  a, line 1' })).toEqual({
    title: 'It failed on n1',
    detail: 'The program hung.\nLast lines:\n  a, line 1',
  });
});
