import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { claimDataFolder } from '#session/files/data-folder.ts';

let folder: string;
beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'synod-data-'))));
afterEach(() => rmSync(folder, { recursive: true, force: true }));

test('a new data folder gets a version marker, which later launches keep', () => {
  const fresh = join(folder, 'new');
  expect(claimDataFolder(fresh, '0.1.0')).toBeNull();
  const text = readFileSync(join(fresh, 'data.json'), 'utf8');
  expect(JSON.parse(text)).toEqual({ synod: 'data', version: 1, app: '0.1.0' });
  expect(claimDataFolder(fresh, '0.2.0')).toBeNull();
  expect(readFileSync(join(fresh, 'data.json'), 'utf8')).toBe(text);
});

test('the data folder of a newer Synod is left untouched, with advice', () => {
  const text = '{"synod":"data","version":99,"app":"7.0.0"}';
  writeFileSync(join(folder, 'data.json'), text);
  expect(claimDataFolder(folder, '0.1.0')).toBe(
    `The data in ${folder} was written by a newer Synod (7.0.0). This one (0.1.0) leaves it as it is. ` +
      'Update Synod, or start it with --user-data-dir DIR and another folder.',
  );
  expect(readdirSync(folder)).toEqual(['data.json']);
  expect(readFileSync(join(folder, 'data.json'), 'utf8')).toBe(text);
});

test.each(['', '{', '[]', 'null', '{"synod":"data","version":"2"}'])(
  'a damaged marker (%s) does not block the data folder',
  (text) => {
    writeFileSync(join(folder, 'data.json'), text);
    expect(claimDataFolder(folder, '0.1.0')).toBeNull();
  },
);
