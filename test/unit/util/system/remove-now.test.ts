import { mkdirSync, readdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scratch } from '#test/support/threads/thread-cluster.ts';
import { removeNow } from '#util/system/busy-files.ts';

test('a folder is removed with its contents, but not with what a link in it points to', () => {
  const folder = scratch();
  const [gone, kept] = [join(folder, 'café'), join(folder, 'kept')];
  for (const one of [join(gone, 'inner'), kept]) {
    mkdirSync(one, { recursive: true });
    writeFileSync(join(one, 'file'), '');
  }
  symlinkSync(kept, join(gone, 'link'), 'junction');
  removeNow(gone);
  removeNow(gone);
  expect(readdirSync(folder, { recursive: true })).toEqual(['kept', join('kept', 'file')]);
});
