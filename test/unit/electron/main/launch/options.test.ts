import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, test } from 'vitest';
import { userArguments, needsNoValidation, userDataOf } from '#electron/main/launch/arguments.ts';
import { OptionsError, readOptions } from '#electron/main/launch/options.ts';

describe('userArguments', () => {
  test.each([
    [['/opt/Synod/synod', 'a.yaml'], false, ['a.yaml']],
    [['electron', '/app', '--', 'a.yaml'], true, ['--', 'a.yaml']],
    [
      ['electron', '--inspect=0', '--no-sandbox', '/app', '--seed', '3'],
      true,
      ['--inspect=0', '--no-sandbox', '--seed', '3'],
    ],
  ])('the executable and app folder are dropped from %j', (argv, bare, args) =>
    expect(userArguments(argv, bare)).toEqual(args),
  );
});

test('--user-data-dir takes its value after a space or =', () => {
  expect(userDataOf(['a.yaml', '--user-data-dir', '/tmp/x y'])).toBe('/tmp/x y');
  expect(userDataOf(['--user-data-dir=/tmp/x', 'a.yaml'])).toBe('/tmp/x');
  expect([userDataOf(['a.yaml']), userDataOf(['--user-data-dir'])]).toEqual([null, null]);
});

describe('options', () => {
  test('no arguments give the defaults', () => {
    const nothing = {
      file: null,
      seed: null,
      nodes: null,
      protocol: null,
      clients: null,
      help: false,
      version: false,
      unknown: [],
    };
    expect(readOptions([])).toEqual(nothing);
    expect(readOptions(['--'])).toEqual(nothing);
  });

  test.each([
    [['--seed', '0'], { seed: 0 }],
    [['--seed=4294967295'], { seed: 4294967295 }],
    [['--nodes', '15'], { nodes: 15 }],
    [['--protocol', 'multipaxos', '--clients=8'], { protocol: 'multipaxos', clients: 8 }],
    [['x.yaml', '--seed', '7'], { file: 'x.yaml', seed: 7 }],
    [['--user-data-dir', '/tmp/x', 'x.yaml'], { file: 'x.yaml' }],
    [['--user-data-dir=/tmp/x', '--no-sandbox'], { file: null, unknown: ['--no-sandbox'] }],
    [['app', 'x.yaml'], { file: 'x.yaml' }],
    [['--no-sandbox', 'app'], { file: null }],
    [['x.yaml', '--', '--seed', '7'], { file: 'x.yaml', seed: 7 }],
    [['./app'], { file: './app' }],
    [[pathToFileURL('a b.yaml').href], { file: resolve('a b.yaml') }],
    [['--help'], { help: true }],
    [['--version'], { version: true }],
  ])('the command line %j is parsed', (args, options) => expect(readOptions(args)).toMatchObject(options));

  test.each([
    [['--nodes', '16'], '--nodes must be a whole number from 1 to 15, not "16"'],
    [['--nodes', '0'], 'from 1 to 15'],
    [['--nodes'], 'not nothing'],
    [['--seed', '-1'], '--seed must be a whole number from 0 to 4294967295, not "-1"'],
    [['--seed', '4294967296'], 'from 0 to 4294967295'],
    [['--seed', '1.5'], 'not "1.5"'],
    [['a.yaml', 'b.yaml'], 'only one FILE can be opened, not both a.yaml and b.yaml'],
    [['a.yaml', '--nodes', '3'], 'the scenario says how many nodes'],
    [['a.yaml', '--protocol', 'paxos'], '--protocol cannot be given together with FILE'],
    [['--protocol', 'raft2'], '--protocol must be one of paxos, multipaxos, '],
    [['--protocol'], 'not nothing'],
    [['file://elsewhere/a.yaml'], 'is not a file on this computer'],
    [['--clients', '9'], '--clients must be a whole number from 0 to 8, not "9"'],
  ])('the command line %j is refused', (args, message) => {
    expect(() => readOptions(args)).toThrow(OptionsError);
    expect(() => readOptions(args)).toThrow(message);
  });
});

test.each([
  [[], true],
  [['--', '--no-sandbox', '--user-data-dir=/tmp/x'], true],
  [['--seed=3'], false],
  [['--nodes', '3'], false],
  [['--help'], false],
  [['-h'], false],
  [['a.yaml'], false],
])('whether %j can skip validation: %j', (args, nothing) => expect(needsNoValidation(args)).toBe(nothing));
