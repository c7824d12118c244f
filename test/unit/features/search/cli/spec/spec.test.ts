import { afterEach, describe, expect, test, vi } from 'vitest';
import { UsageError } from '#session/terminal/options/values.ts';
import { helpText, readArguments } from '#entry/cli/arguments.ts';
import { EXIT_INTERRUPTED, EXIT_OK, EXIT_UNKNOWN, EXIT_VIOLATION } from '#session/launch/exit-codes.ts';
import { specCommand } from '#features/search/cli/spec/options.ts';
import { spec } from '#features/search/cli/spec/spec.ts';

const majorities = [0b011, 0b101, 0b110];
const usual = {
  type: 'spec',
  name: 'paxos',
  scope: { voters: 3, values: 2, rankMax: 1, slots: 1, quorums: { phase1: majorities, phase2: majorities } },
  system: { type: 'majority' },
  mutant: null,
  only: null,
  states: 50_000_000,
  symmetry: false,
  json: false,
  seconds: null,
  requireComplete: true,
};

test('spec without options uses the defaults', () => expect(readArguments(['spec', 'paxos'])).toEqual(usual));

test('spec parses the scope and search options', () => {
  const given = [
    'multipaxos',
    '--acceptors',
    '2',
    '--values=1',
    '--max-ballot',
    '0',
    '--slots',
    '3',
    '--q1',
    '1',
    '--q2',
    '2',
  ];
  const rest = ['--mutant', 'accept-without-check', '--only', 'Agreement, Paxos', '--states', '9', '--json'];
  expect(specCommand.read([...given, ...rest])).toEqual({
    type: 'spec',
    name: 'multipaxos',
    scope: { voters: 2, values: 1, rankMax: 0, slots: 3, quorums: { phase1: [0b01, 0b10], phase2: [0b11] } },
    system: { type: 'counted', phase1: 1, phase2: 2 },
    mutant: 'accept-without-check',
    only: ['Agreement', 'Paxos'],
    states: 9,
    symmetry: false,
    json: true,
    seconds: null,
    requireComplete: true,
  });
});

test('the help text names every option', () => {
  const names = [
    'acceptors',
    'values',
    'max-ballot',
    'slots',
    'q1',
    'q2',
    'quorum',
    'mutant',
    'only',
    'states',
    'json',
    'servers',
    'max-term',
    'entries',
    'symmetry',
  ];
  for (const name of names) expect(helpText('spec')).toContain(`--${name} `);
});

test('spec raft takes --servers, --max-term and --entries', () => {
  const { scope, symmetry } = specCommand.read([
    'raft',
    '--servers',
    '5',
    '--max-term',
    '3',
    '--entries',
    '1',
    '--symmetry',
  ]);
  expect(scope).toMatchObject({ voters: 5, values: 1, rankMax: 3, slots: 1 });
  expect(symmetry).toBe(true);
});

test('--quorum accepts a grid quorum system', () => {
  const { scope } = specCommand.read(['paxos', '--acceptors', '4', '--quorum', '{"type":"grid","rows":2,"columns":2}']);
  expect(scope.quorums.phase2).toEqual([0b0101, 0b1010]);
});

test.each([
  [[], 'missing required argument'],
  [['zap'], 'not "zap". Did you mean zab?'],
  [['paxos', 'voting'], 'too many arguments'],
  [['paxos', '--acceptors', '9'], '--acceptors must be a whole number from 1 to 8, not "9"'],
  [['paxos', '--max-ballot', '15'], 'values × ballots can be at most 30, not 32'],
  [['paxos', '--slots', '2'], '--slots is for multipaxos'],
  [['paxos', '--entries', '2'], '--entries is for raft and zab'],
  [['paxos', '--symmetry'], '--symmetry is for raft'],
  [['raft', '--acceptors', '3'], 'raft has --servers, --max-term and --entries, and no --acceptors'],
  [['zab', '--slots', '2'], 'zab has --servers, --max-term and --entries, and no --slots'],
  [['raft', '--quorum', '{"type":"grid","rows":2,"columns":2}'], '--quorum: 2 rows of 2 make 4 places for servers'],
  [['raft', '--max-term', '8'], '--max-term must be a whole number from 1 to 7, not "8"'],
  [['paxos', '--q1', '2'], '--q1 and --q2 must be given together'],
  [['paxos', '--q1', '4', '--q2', '1'], '--q1 must be a whole number from 1 to 3, not "4"'],
  [['paxos', '--q1', '2', '--q2', '2', '--quorum', '{}'], '--quorum cannot be given together with'],
  [['paxos', '--quorum', 'grid'], '--quorum must be a quorum system as JSON, not "grid"'],
  [['paxos', '--quorum', '{"type":"grid","rows":2,"columns":2}'], '--quorum: 2 rows of 2 make 4 places for acceptors'],
  [['paxos', '--mutant', 'zap'], 'paxos has none called "zap"; there are quorum-of-one, '],
  [['voting', '--mutant', 'zap'], 'it has none'],
  [['paxos', '--only', 'Zap'], '--only must be one of Agreement, '],
])('synod spec refuses %j', (args, message) => {
  expect(() => specCommand.read(args)).toThrow(UsageError);
  expect(() => specCommand.read(args)).toThrow(message);
});

describe('synod spec', () => {
  /**
   * The signal listeners that existed before the tests. A search never removes the listeners it adds, so `afterEach`
   * does.
   */
  const listening = (['SIGINT', 'SIGTERM'] as const).map((name) => ({ name, before: process.listeners(name) }));

  afterEach(() => {
    vi.restoreAllMocks();
    for (const { name, before } of listening) {
      for (const listener of process.listeners(name)) if (!before.includes(listener)) process.off(name, listener);
    }
  });

  async function run(...args: string[]): Promise<{ readonly code: number; readonly text: string }> {
    let text = '';
    vi.spyOn(process.stdout, 'write').mockImplementation((chunk) => {
      text += String(chunk);
      return true;
    });
    vi.spyOn(process.stderr, 'write').mockReturnValue(true);
    const code = await spec(specCommand.read(args));
    vi.restoreAllMocks();
    return { code, text };
  }

  test('synod spec prints JSON that starts with distinct, generated, depth and violation', async () => {
    const { code, text } = await run(
      'paxos',
      '--acceptors',
      '3',
      '--values',
      '2',
      '--max-ballot',
      '1',
      '--q1',
      '2',
      '--q2',
      '2',
      '--json',
    );
    expect(code).toBe(EXIT_OK);
    expect(text).toMatch(
      /^\{"distinct":3921,"generated":23563,"depth":17,"violation":null,"complete":true,[^\n]*\}\n$/,
    );
    expect(JSON.parse(text)).toMatchObject({ spec: 'paxos', mutant: null, frontier: 0 });
  });

  test('synod spec prints the violated property and the violating state as JSON', async () => {
    const { code, text } = await run('paxos', '--acceptors', '4', '--q1', '2', '--q2', '2', '--json');
    expect(code).toBe(EXIT_VIOLATION);
    expect(JSON.parse(text)).toMatchObject({
      complete: false,
      violation: { property: 'Agreement', state: { chosen: ['v1', 'v2'] } },
    });
  });

  test('synod spec prints the scope, the verdict and the trace as text', async () => {
    const { code, text } = await run('multipaxos', '--mutant', 'higher-slots-not-reported', '--only', 'Agreement');
    expect(code).toBe(EXIT_VIOLATION);
    expect(text).toContain(
      'multipaxos: 3 acceptors, 2 values, ballots 0 to 1, 2 slots, quorums: any 2 of 3 in both phases, broken: ',
    );
    expect(text).toContain('Agreement is broken: At most one value is chosen in each slot.\n   1  Phase1a(0)\n');
    expect(text).toMatch(/\n {2}12 {2}Phase2b\(a\d, s2, \d, v\d\)\n {6}maxBal: /);
    const whole = await run(
      'voting',
      '--max-ballot',
      '0',
      '--acceptors',
      '4',
      '--q1',
      '2',
      '--q2',
      '2',
      '--only',
      'Agreement',
    );
    expect(whole.code).toBe(EXIT_OK);
    expect(whole.text).toContain('(unsafe: they need not meet)');
    expect(whole.text).toMatch(
      /All states were searched. In all of them:\n {2}At most one value is chosen.\nPassed: .*\n$/,
    );
  });

  test.each([
    ['raft', 'raft: 3 servers, 1 value, terms 1 to 2, logs of up to 2 entries\n'],
    ['zab', 'zab: 3 servers, 1 value, epochs 1 to 2, histories of up to 2 transactions\n'],
    ['consensus', 'consensus: 2 values\n'],
  ])('synod spec describes the scope in the terms of %s', async (name, first) =>
    expect((await run(name, '--states', '1')).text).toContain(first),
  );

  test.each([
    ['--states 10', EXIT_UNKNOWN, 'incomplete'],
    ['--states 10 --no-require-complete', EXIT_OK, 'passed'],
    ['--no-require-complete', EXIT_VIOLATION, 'failed'],
  ])('a search of quorums that do not meet, with %s, exits with %i', async (limit, code, state) => {
    const ended = await run(...`paxos --q1 1 --q2 1 --json ${limit}`.split(' '));
    expect([ended.code, JSON.parse(ended.text).conclusion.state]).toEqual([code, state]);
  });

  test('synod spec says what is wrong with a mutant', async () =>
    expect((await run('paxos', '--mutant', 'vote-not-stored', '--states', '1')).text).toContain(
      'broken: vote-not-stored\nAn acceptor forgets its vote.\n',
    ));

  test('synod spec stops on SIGINT and prints the partial result', async () => {
    const running = run('paxos', '--max-ballot', '5', '--json');
    process.listeners('SIGINT').at(-1)!('SIGINT');
    const { code, text } = await running;
    expect(code).toBe(EXIT_INTERRUPTED);
    expect(JSON.parse(text)).toMatchObject({ violation: null, complete: false });
  });
});
