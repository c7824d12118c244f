import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { localPathOf } from '#session/files/file-address.ts';

test('pathOf converts a file URL to a path', () => {
  const path = resolve('a bä 100%.synod');
  const { href } = pathToFileURL(path);
  expect(href).toMatch(/^file:\/\/\/.*a%20b%C3%A4%20100%25\.synod$/);
  expect(localPathOf(href)).toBe(path);
  expect(localPathOf(href.replace('file:///', 'FILE://localhost/'))).toBe(path);
});

test('pathOf leaves a plain path unchanged', () => {
  for (const path of ['a.yaml', '/tmp/100%20.yaml', 'C:\\runs\\a.synod', 'file.yaml', 'file:odd'])
    expect(localPathOf(path)).toBe(path);
});

test('pathOf returns null for a URL that is not a local file', () => {
  for (const address of [
    'https://example.org/a.yaml',
    'smb://host/a.synod',
    'file:///C:/a%2Fb',
    'file:///C:/a%00b',
    'file://%/a',
  ])
    expect(localPathOf(address)).toBeNull();
});
