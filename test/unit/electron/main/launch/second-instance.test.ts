import { expect, test } from 'vitest';
import { handOverText, packArguments } from '#electron/main/launch/arguments.ts';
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

const handedOver = (...args: string[]) => parseSecondInstance(packArguments(args, '/'), [], '', false);

test.each([
  ['--protocol raft', { protocol: 'raft' }],
  ['--like etcd', { like: 'etcd' }],
  ['--transport=tcp', { transport: 'tcp' }],
  ['--nodes 3', { nodes: 3 }],
  ['--roles separate', { roles: 'separate' }],
  ['--clients 0', { clients: 0 }],
  ['--seed 0', { seed: 0 }],
  ['--go-lab lab', { program: 'go-lab lab' }],
  ['--program ./node --first-name n0', { firstName: 0 }],
])('%s asks the open window for a new run', (line, asked) => {
  expect(handedOver(...line.split(' '))).toMatchObject(asked);
  expect(handOverText(['--no-sandbox', '--', ...line.split(' ')])).not.toContain('not used');
});

test('a start without a file or an option of a run keeps the open run', () => {
  expect(handedOver('app', '--no-sandbox', '--user-data-dir', 'data', '--')).toBeNull();
  for (const argv of [null, 'text', [1, 2], ['synod']])
    expect(parseSecondInstance(null, argv, '/data/ada', false)).toBeNull();
  expect(parseSecondInstance(null, ELSEWHERE, undefined, false)).toBeNull();
});

test('arguments that cannot be used are named', () => {
  expect(() => handedOver('--nodes', '99')).toThrow('--nodes must be');
  expect(() => parseSecondInstance(null, ['synod', 'a', 'b'], '/', false)).toThrow('only one FILE');
  expect(handOverText(['--protocl=raft', '--seed=1', '--lang=de'])).toContain('not used: --protocl=raft --lang=de.');
});

test('--program is accepted only from the packed arguments, whose order is reliable', () => {
  const args = ['--program', 'python3 node.py', '--nodes', '3'];
  const asked = { program: 'python3 node.py', nodes: 3, folder: '/data/ada' };
  expect(parseSecondInstance(packArguments(args, '/data/ada'), [], '', false)).toMatchObject(asked);
  expect(() => parseSecondInstance(null, ['synod', '--program=x', 'a.yaml'], '/', false)).toThrow('did not reach');
  expect(() => parseSecondInstance(null, ['synod', ...args], '/', false)).toThrow('did not reach');
});
