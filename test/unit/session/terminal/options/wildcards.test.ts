import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { expandWildcards } from '#session/terminal/options/wildcards.ts';

const folder = mkdtempSync(join(tmpdir(), 'synod-[wild]-'));
afterAll(() => rmSync(folder, { recursive: true }));
mkdirSync(join(folder, 'late'));
for (const name of ['b.SYNOD', 'a (2).synod', '[1].synod', '._b.synod', 'late/c.synod'])
  writeFileSync(join(folder, name), '');

test.each([
  ['*.synod', ['[1].synod', 'a (2).synod', 'b.SYNOD']],
  ['?.synod', ['b.SYNOD']],
  ['* (2).*', ['a (2).synod']],
  ['[1]*', ['[1].synod']],
  ['l*', ['late']],
  ['*\\*.synod', ['late/c.synod']],
  ['late/../b*', ['b.SYNOD']],
  ['none*', ['none*']],
  ['missing/*', ['missing/*']],
])('on Windows, %s expands to %j', (pattern, names) =>
  expect(expandWildcards(`${folder}/${pattern}`, true)).toEqual(names.map((name) => join(folder, name))),
);

test('other systems leave wildcards to the shell', () =>
  expect(expandWildcards(join(folder, '*'), false)).toEqual([join(folder, '*')]));
