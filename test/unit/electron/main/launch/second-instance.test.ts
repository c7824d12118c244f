import { expect, test } from 'vitest';
import { packArguments } from '#electron/main/launch/arguments.ts';
import { parseSecondInstance } from '#electron/main/launch/second-instance.ts';

const ELSEWHERE = ['/opt/Synod/synod', '--allow-file-access-from-files', 'b.yaml'];

test.each([
  ['Лекция 3.yaml', '/data/ada'],
  ['共识 一.yaml', '/data/ada/Übungen – Paxos'],
  ['a\ud800b.yaml', '/data/ada'],
  ["it's “quoted” #1.yaml", '/data/ada/100 %'],
])('the file %j in %j arrives unchanged', (file, folder) => {
  const packed = packArguments([file, '--seed', '7'], folder);
  // Electron reliably passes only ASCII without spaces.
  expect(packed.start).toMatch(/^[\w+/=]*$/);
  expect(parseSecondInstance(structuredClone(packed), [], '', false)).toMatchObject({ file, folder, seed: 7 });
});

test.each([
  null,
  undefined,
  7,
  'text',
  {},
  { start: null },
  { start: 'no base64 ☺' },
  { start: Buffer.from('{"args":[1],"folder":"/"}').toString('base64') },
  { start: Buffer.from('{"args":["a.yaml"]}').toString('base64') },
  { start: Buffer.from('null').toString('base64') },
  { args: ['a.yaml'], folder: '/' },
])('the invalid packed arguments %j fall back to argv', (given) => {
  expect(parseSecondInstance(given, ELSEWHERE, '/data/ada', false)).toMatchObject({
    file: 'b.yaml',
    folder: '/data/ada',
    seed: null,
  });
  expect(parseSecondInstance(given, ['electron', '/app', 'b.yaml'], '/x', true)).toMatchObject({
    file: 'b.yaml',
    folder: '/x',
    seed: null,
  });
});

test('invalid arguments open nothing', () => {
  for (const argv of [null, 'text', [1, 2], ['synod'], ['synod', 'a', 'b'], ['synod', '--seed', 'x', 'a.yaml']]) {
    expect(parseSecondInstance(null, argv, '/data/ada', false)).toBeNull();
  }
  expect(parseSecondInstance(null, ELSEWHERE, undefined, false)).toBeNull();
  expect(parseSecondInstance(packArguments(['--nodes', '99'], '/'), [], '', false)).toBeNull();
});

test('--program is accepted only from the packed arguments, whose order is reliable', () => {
  const args = ['--program', 'python3 node.py', '--nodes', '3'];
  const asked = { program: 'python3 node.py', nodes: 3, folder: '/data/ada' };
  expect(parseSecondInstance(packArguments(args, '/data/ada'), [], '', false)).toMatchObject(asked);
  expect(parseSecondInstance(null, ['synod', ...args, 'a.yaml'], '/data/ada', false)).toBeNull();
  expect(parseSecondInstance(null, ['synod', ...args], '/data/ada', false)).toBeNull();
});
