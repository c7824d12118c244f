import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { synod } from '#test/released/released.ts';
import { SLOW } from '#test/support/tiers.ts';

const cwd = mkdtempSync(join(tmpdir(), 'synod-names-'));
afterAll(() => rmSync(cwd, { recursive: true, force: true }));

const SCENARIO = `synod: 1
title: Names
protocol: multipaxos
nodes: 3
seed: 1
until: 20 s
commands: [{ at: 10 s, type: crash, node: 2 }, { at: 11 s, type: crash, node: 2 }]
`;
writeFileSync(join(cwd, 'plain.yaml'), SCENARIO);
writeFileSync(join(cwd, 'named.yaml'), `${SCENARIO.replaceAll('node: 2', 'node: N1')}names: [N0, N1, N2]`);

const printed = async (line: string) => (await synod(line.split(' '), { cwd })).output;

test('every command that reads a run calls its nodes by their names', SLOW, async () => {
  const run = await printed('run named.yaml --out named.synod');
  expect(run).toContain('was skipped: N1 is down already');
  await printed('check named.synod --svg history.svg');
  const others = ['replay named.synod --host inline', 'why named.synod --slot 1', 'why named.synod --elections'];
  for (const text of [
    run,
    readFileSync(join(cwd, 'history.svg'), 'utf8'),
    ...(await Promise.all(others.map(printed))),
  ]) {
    expect(text).toMatch(/\bN[012]\b/);
    expect(text).not.toMatch(/\bn\d|ballot \d+\.\d/);
  }
});

test('names only add to the fields of --json, and word the periods', SLOW, async () => {
  const [plain, named] = await Promise.all(
    ['plain', 'named'].map((name) => printed(`run ${name}.yaml --json --host inline`)),
  );
  expect(named).toContain('"text":"n2 crashed","namedText":"N1 crashed"');
  expect(named!.replace(/,"namedText":.*/g, '}').replace(',"names":["N0","N1","N2"]', '')).toBe(
    plain!.replaceAll(/"(act|title)":"n2 crashed"/g, '"$1":"N1 crashed"'),
  );
});

test('a diagram says what each promise reported', SLOW, async () => {
  expect(await printed('export trace-chosen-is-adopted --format svg')).toContain('>reports red in 1.P1<');
});
