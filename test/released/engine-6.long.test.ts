import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { changedFields, fieldsOf, type Fields } from './fields.ts';
import { ENGINE_6, jsonLines, synod } from './released.ts';

const cwd = join(ENGINE_6, 'program');

it('the generated project of engine 6 runs unchanged', async () => {
  expect(await synod(['run', 'synod.yaml', '--program', 'node raft.mjs'], { cwd })).toMatchObject({ code: 0 });
});

it('synod test still finds its bug, and prints every released JSON field', async () => {
  const out = mkdtempSync(join(tmpdir(), 'synod-released-'));
  onTestFinished(() => rmSync(out, { recursive: true, force: true }));
  const args = [...'test --threads 1 --seconds 90 --json --out'.split(' '), out, '--program', 'node raft.mjs --bug'];
  const { code, output } = await synod(args, { cwd });
  const [released, found] = [readFileSync(join(ENGINE_6, 'finding', 'test.jsonl'), 'utf8'), output].map((text) => {
    const fields: Fields = new Map();
    for (const line of jsonLines(text)) fieldsOf('test', line, fields);
    return fields;
  });
  expect([code, changedFields(released, found)]).toEqual([6, []]);
});
