import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { fetchPySyncObj } from '#test/pysyncobj/set-up.ts';
import { synod } from '#test/released/released.ts';
import { PYTHON } from '#test/support/system.ts';

const cwd = mkdtempSync(join(tmpdir(), 'synod-pysyncobj-'));
beforeAll(async () => (await fetchPySyncObj())(cwd));
afterAll(() => rmSync(cwd, { recursive: true, force: true }));

const overTcp = (line: string, wrapper = 'wrapper.py') =>
  synod([...line.split(' '), '--transport', 'tcp', '--program', `${PYTHON} ${wrapper}`], { cwd });

test('PySyncObj serves, exactly, on a healthy network', async () => {
  const { code, output } = await overTcp('run --seed 1 --until 5 --only checks');
  expect([code, output]).toEqual([0, expect.stringMatching(/TermNeverFalls.*exact: /s)]);
});

test.each([
  ['TermNeverFalls', 'restarted in term 0'],
  ['ElectionSafety', 'both became leader of term'],
])('PySyncObj violates %s, unless the wrapper stores its term and vote', async (check, text) => {
  const line = `fuzz --only ${check} --runs 8 --threads 1 --no-shrink`;
  expect(await overTcp(line)).toMatchObject({ code: 6, output: expect.stringContaining(text) });
  expect(await overTcp(line, 'wrapper.py --store-term')).toMatchObject({ code: 0 });
});

test('without Synod, a restart gives one term of PySyncObj two leaders', async () => {
  const { stdout } = await promisify(execFile)(PYTHON, ['two_leaders.py'], { cwd });
  expect(stdout).toBe('a leads term 1\nthe voter stopped in term 1, and restarted in term 0\nb leads term 1\n');
});
