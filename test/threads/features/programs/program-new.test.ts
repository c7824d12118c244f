// @module-tag slow
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { outDir, root } from '#build/setup/paths.mjs';
import { breadth } from '#test/support/breadth.ts';
import { FAULTLESS, programsIn, runUnderFaults } from '#test/support/programs/lock-step-run.ts';
import { PYTHON } from '#test/support/system.ts';

const examples = join(root, 'src', 'features', 'programs', 'examples');
const SEEDS = [1, 2, 3];
const RAFT = 'node javascript/raft.mjs';
const PAXOS = `${PYTHON} -B python/paxos.py`;

function scratch(): string {
  const folder = mkdtempSync(join(tmpdir(), 'synod-new-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

function synod(cwd: string, ...args: string[]) {
  return spawnSync(process.execPath, [join(outDir, 'cli', 'cli.cjs'), ...args], {
    cwd,
    encoding: 'utf8',
    maxBuffer: Infinity,
  });
}

describe('synod new', () => {
  const starters = ['python', 'javascript'];

  test.each(breadth(starters, [...starters, 'py --example', 'js --example']))('the generated node runs: %s', (how) => {
    const parent = scratch();
    writeFileSync(join(parent, 'package.json'), '{ "type": "commonjs" }');
    const { stdout } = synod(parent, 'new', 'my node', '--language', ...how.split(' '));
    const [, file, command] = /cd 'my node'\n .*synod\S* run (\S+) --program '(.+)'/.exec(stdout)!;
    const run = synod(join(parent, 'my node'), 'run', file!, '--program', command!);
    expect([run.status, run.stderr]).toEqual([0, '']);
    expect(run.stdout).toContain('Linearizable;');
  });

  test.each(starters)(
    'the Paxos in %s decides, its --bug is unsafe, and its skeleton says what is left',
    (language) => {
      const run = (flags: string[], bug = '') => {
        const folder = scratch();
        const { stdout } = synod(folder, 'new', '.', '--paxos', '--language', language, ...flags);
        const command = /--program '(.+?)'/.exec(stdout)![1] + bug;
        return synod(folder, 'run', '--program', command, '--seed', '1', '--loss', '40%', '--until', '400');
      };
      const ends = (status: number, text: string) => ({ status, stdout: expect.stringContaining(text) });
      expect(run(['--example'])).toMatchObject(ends(0, 'instances decided'));
      expect(run(['--example'], ' --bug')).toMatchObject(ends(6, 'VIOLATED ProposalSafe'));
      expect(run([])).toMatchObject(ends(7, 'left to write: on_prepare'));
    },
  );

  test('existing files are never overwritten', () => {
    const folder = scratch();
    writeFileSync(join(folder, 'synod.yaml'), 'mine');
    expect(synod(folder, 'new', '.')).toMatchObject({ status: 2, stderr: expect.stringContaining('has synod.yaml') });
    expect(readdirSync(folder)).toEqual(['synod.yaml']);
    expect(readFileSync(join(folder, 'synod.yaml'), 'utf8')).toBe('mine');
  });
});

describe.each([RAFT, PAXOS, ...breadth([], ['node javascript/node.mjs', `${PYTHON} -B python/node.py`])])(
  'synod new: %s',
  (command) => {
    test('the example is exact and linearizable under faults', () => {
      const programs = programsIn(examples, command);
      for (const seed of breadth([1], SEEDS)) {
        const run = runUnderFaults(programs, seed, seed % 3 === 0 ? 5 : 3);
        expect(run, `seed ${seed}`).toMatchObject({ ...FAULTLESS, crowns: command === RAFT ? 1 : 0 });
        expect(run.share).toBeGreaterThan(0.5);
      }
    });

    test('the example is not linearizable with --bug', () => {
      const programs = programsIn(examples, `${command} --bug`);
      expect(SEEDS.some((seed) => !runUnderFaults(programs, seed, 3, false).isLinearizable)).toBe(true);
    });
  },
);

test.each([
  [RAFT, 'request_vote'],
  [PAXOS, 'prepare'],
])('%s falls back to plain Maelstrom with its own timers if init offers no lock-step', async (command, retried) => {
  const process = programsIn(examples, command).start(1, { erase: false });
  const send = (body: object) => process.write(JSON.stringify({ src: 'c1', dest: 'n1', body }));
  send({ type: 'init', msg_id: 1, node_id: 'n1', node_ids: ['n1', 'n2'] });
  const seen: string[] = [];
  let id = 1;
  // Keeps sending new requests, since one can expire on a busy machine.
  const attempts = () => {
    send({ type: 'read', msg_id: ++id, key: 1 });
    seen.push(...process.read().stdout.map((line) => JSON.parse(line).body.type));
    return seen.filter((type) => type === retried).length;
  };
  await expect.poll(attempts).toBeGreaterThan(1);
  expect(seen[0]).toBe('init_ok');
});
