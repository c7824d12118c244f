/** Links in the manual lead somewhere, every page is reached from the README, and every picture is shown. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { headingsOf, linksOf, pages } from '../manual/pages.ts';
import { repositoryFiles, root } from './files.ts';

test.each(pages)('links of $name', (page) => {
  const broken = linksOf(page).filter(({ file, heading }) => {
    if (!existsSync(join(root, file))) return true;
    const target = pages.find(({ name }) => name === file);
    return heading !== '' && (target === undefined || !headingsOf(target).includes(heading));
  });
  expect(broken).toEqual([]);
});

test('the README leads to every page', () => {
  const linked = linksOf(pages.find(({ name }) => name === 'README.md')!).map(({ file }) => file);
  expect(pages.map(({ name }) => name).filter((name) => name !== 'README.md' && !linked.includes(name))).toEqual([]);
});

test('every picture is shown', () => {
  const shown = new Set(
    pages.flatMap((page) =>
      linksOf(page)
        .filter(({ picture }) => picture)
        .map(({ file }) => file),
    ),
  );
  expect(repositoryFiles(/^docs\/pictures\//).filter((name) => !shown.has(name))).toEqual([]);
});
