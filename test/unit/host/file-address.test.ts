import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { pathOf } from '../../../src/host/file-address.ts';

test('an address of a file is its path', () => {
  const path = resolve('a bä 100%.synod');
  const { href } = pathToFileURL(path);
  expect(href).toMatch(/^file:\/\/\/.*a%20b%C3%A4%20100%25\.synod$/);
  expect(pathOf(href)).toBe(path);
  expect(pathOf(href.replace('file:///', 'FILE://localhost/'))).toBe(path);
});

test('a path stays as it is', () => {
  for (const path of ['a.yaml', '/tmp/100%20.yaml', 'C:\\runs\\a.synod', 'file.yaml', 'file:odd'])
    expect(pathOf(path)).toBe(path);
});

test('an address that can be no file here is no path', () => {
  for (const address of [
    'https://example.org/a.yaml',
    'smb://host/a.synod',
    'file:///C:/a%2Fb',
    'file:///C:/a%00b',
    'file://%/a',
  ])
    expect(pathOf(address)).toBeNull();
});
