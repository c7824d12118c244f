/**
 * The law Evidence for exit codes. Each command gets an input that fails, and its correct twin. The twin exits with 0. The
 * failing input never does, however it is shortened, interrupted, padded or damaged: either the failure is still in it, or
 * a part was not judged.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { root } from '#build/setup/paths.mjs';
import { inProcess } from '#test/released/in-process.ts';
import { synod } from '#test/released/released.ts';
import { breadth } from '#test/support/breadth.ts';
import { proposesRed, staleRead, twoValues } from '#test/support/failing-inputs.ts';
import { SLOW } from '#test/support/tiers.ts';
import { createRandom, nextInteger, nextItem } from '#util/random.ts';
import { Refusal } from '#util/refusal.ts';
import { runScenario } from '../../../src/index.ts';

const cwd = mkdtempSync(join(tmpdir(), 'synod-exit-codes-'));
afterAll(() => rmSync(cwd, { recursive: true, force: true }));
const read = (name) => readFileSync(join(cwd, name), 'utf8');
const write = (name, text) => (writeFileSync(join(cwd, name), text), join(cwd, name));

const safe = { expect: ['never a check violated'] };
const { mutant: _mutant, ...oneValue } = twoValues;
const freshRead = { ...staleRead, config: { load: { sessions: 0 } } };
const compared = ({ protocol, config, ...rest }) => ({ ...rest, compare: [1, 2].map(() => ({ protocol, config })) });
const proposals = Array.from({ length: 2200 }, (_, i) => ({
  at: `${1500 + i} ms`,
  type: 'propose',
  node: 'n1',
  value: `v${i}`,
}));
const SCENARIOS = {
  'two-values': { ...twoValues, ...safe },
  'one-value': { ...oneValue, ...safe },
  stale: { ...staleRead, ...safe },
  fresh: { ...freshRead, ...safe },
  broken: { ...proposesRed, expect: ['never red chosen'] },
  'stale-compared': { ...compared(staleRead), ...safe },
  'fresh-compared': { ...compared(freshRead), ...safe },
  // More instances come between the two values than the checks keep at hand.
  padded: {
    ...twoValues,
    network: { latency: '100 µs' },
    commands: [...twoValues.commands.slice(0, 2), ...proposals, twoValues.commands[2]],
    ...safe,
  },
  challenge: { ...proposesRed, challenge: { goal: ['nothing chosen'], moves: ['crash'], par: 2 } },
};

const operation = (process, type, f, value) => `{:process ${process}, :type :${type}, :f :${f}, :value ${value}}`;
const writes = (count) =>
  Array.from({ length: count }, (_, i) => ['invoke', 'ok'].map((type) => operation(0, type, 'write', i + 1))).flat();
const history = (count, seen) =>
  [...writes(count), operation(1, 'invoke', 'read', 'nil'), operation(1, 'ok', 'read', seen), ''].join('\n');

beforeAll(async () => {
  for (const [name, fields] of Object.entries(SCENARIOS)) write(`${name}.json`, JSON.stringify(fields));
  for (const name of ['two-values', 'one-value', 'stale', 'fresh', 'broken', 'challenge'])
    await runScenario(join(cwd, `${name}.json`), { out: join(cwd, `${name}.synod`) });
  write('stale.edn', history(2, 1));
  write('fresh.edn', history(2, 2));
  write('newer.synod', read('challenge.synod').replace(/"engine": ?\d+/, '"engine": 999'));
});

const call = (line) => synod(line.split(' '), { cwd });

/** Sends SIGTERM once the command has printed anything. A command that is over by then keeps its own code. */
async function interrupted(args) {
  const child = spawn(process.execPath, [join(root, 'out/cli/cli.cjs'), ...args], { cwd });
  for (const stream of [child.stdout, child.stderr]) stream.once('data', () => child.kill('SIGTERM')).resume();
  const [code] = await once(child, 'exit');
  return code;
}

const EXPLORE = 'explore --quick --mutant vote-not-saved';
const SPEC = 'spec paxos --q1 1 --q2 1';
const SWEEP = '--vary loss=0%,1% --seeds 2 --threads 1';

describe.each([
  ['run two-values.json', 6, 'run one-value.json', ['--until 3']],
  ['run stale.json', 6, 'run fresh.json', ['--until 2']],
  ['run broken.json', 5, 'run one-value.json --host inline', ['--until 500ms']],
  ['run stale.json --seeds 2 --threads 1', 6, 'run fresh.json --seeds 2', ['--until 2']],
  ['run broken.json --seeds 2 --threads 1', 5, 'run one-value.json --seeds 2', ['--until 500ms']],
  ['run two-values.synod --seeds 2 --threads 1', 6, 'run one-value.synod --seeds 2', ['--until 3']],
  ['replay two-values.synod', 6, 'replay one-value.synod', ['--until-event 10']],
  ['check stale.synod', 6, 'check fresh.synod', ['--states 1']],
  ['check stale.edn', 6, 'check fresh.edn', ['--states 1']],
  ['compare stale-compared.json', 6, 'compare fresh-compared.json', ['--until 2']],
  ['compare stale-compared.json --seeds 2 --threads 1', 6, 'compare fresh-compared.json --seeds 2', ['--until 2']],
  [`sweep stale.json ${SWEEP}`, 6, `sweep fresh.json ${SWEEP}`, ['--until 2']],
  ['fuzz --mutant quorum-of-one --runs 30 --threads 1', 6, 'fuzz --runs 5 --threads 1', []],
  [EXPLORE, 6, 'explore --proposers 1 --max-ballot 1 --crashes 0', ['--states 20']],
  [SPEC, 6, 'spec paxos', ['--states 10']],
  ['grade challenge.json challenge.synod newer.synod', 7, 'grade challenge.json challenge.synod', []],
])('synod %s', SLOW, (failing, code, correct, shortenings) => {
  it(`exits with ${code}, and its correct twin with 0`, async () => {
    const [bad, good] = await Promise.all([call(failing), call(correct)]);
    expect([bad.code, good.code], bad.errors + good.errors).toEqual([code, 0]);
  });

  it('is no pass if it is shortened or interrupted, and its last line says why', async () => {
    for (const shorter of shortenings) {
      const { code: shortened, output } = await call(`${failing} ${shorter}`);
      expect([code, 7], shorter).toContain(shortened);
      expect(output.trimEnd().split('\n').at(-1)).toMatch(shortened === 7 ? /^Incomplete: / : /^Failed: /);
    }
    expect([code, 130, null]).toContain(await interrupted(failing.split(' ')));
  });
});

it('a test of a wrong program is no pass if it is shortened or interrupted', SLOW, async () => {
  await call('new store --language javascript');
  const test = (...more) => ['test', '--program', 'node store/node.mjs --bug', '--threads', '1', ...more];
  const [whole, short] = await Promise.all(
    [test('--runs', '20'), test('--runs', '1')].map((args) => synod(args, { cwd })),
  );
  expect([whole.code, short.code, await interrupted(test())]).toEqual([
    6,
    expect.toBeOneOf([6, 7]),
    expect.toBeOneOf([6, 130]),
  ]);
});

it('a run that is stopped while it is watched is no pass, unless it expects nothing', SLOW, async () => {
  const lines = ['run two-values.json --speed 1/64', 'run paxos --speed 1/64 --until 100'];
  expect(await Promise.all(lines.map((line) => interrupted(line.split(' '))))).toEqual([130, 0]);
});

it('a failure is found behind more instances or operations than a check keeps at hand', SLOW, async () => {
  write('padded.edn', history(100_001, 1));
  const results = await Promise.all([call('run padded.json --host inline --only checks'), call('check padded.edn')]);
  expect(results.map(({ code }) => code)).toEqual([6, 6]);
});

/** Returns 2 for a refused file, as the command does. */
const codeOf = (...args) =>
  inProcess(...args).then(
    ({ code }) => code,
    (error) => (error instanceof Refusal ? 2 : Promise.reject(error)),
  );

function damaged(text, from, to, random) {
  const at = nextInteger(random, from, to - 1);
  const put = nextItem(random, ['', 'x', '7', ' stray ', text[at].toUpperCase()]);
  return text.slice(0, at) + put + text.slice(at + 1);
}

it('no damage to the expectation of a failing scenario makes it pass', async () => {
  const [random, text] = [createRandom(1), read('broken.json')];
  for (let i = 0; i < breadth(12, 100); i++) {
    const changed = damaged(text, text.indexOf('expect'), text.length, random);
    expect(await codeOf('run', write('damaged.json', changed)), changed).not.toBe(0);
  }
});

it.each(['two-values', 'stale', 'broken'])('no damage to the saved run %s makes it pass', async (name) => {
  const [random, text] = [createRandom(2), read(`${name}.synod`)];
  for (let i = 0; i < breadth(8, 150); i++) {
    const changed =
      i % 8 === 0 ? text.slice(0, nextInteger(random, 0, text.length - 2)) : damaged(text, 0, text.length, random);
    expect(await codeOf('replay', write('damaged.synod', changed)), changed).not.toBe(0);
  }
});

it('a replay without a digest to compare with is incomplete', async () => {
  const path = write('unsigned.synod', JSON.stringify({ ...JSON.parse(read('one-value.synod')), digest: undefined }));
  expect([await codeOf('replay', path), await codeOf('replay', path, '--no-require-complete')]).toEqual([7, 0]);
});
