/** Each suite loads only the files that have tests for it, so no slow test may hide from that choice. */
import { expect, it } from 'vitest';
import { hasTestsOf } from '../support/tiers.ts';
import { read, repositoryFiles } from './files.ts';

it.each([
  ["it('a', () => {});", ['quick']],
  ["import { SLOW } from '../support/tiers.ts';", ['quick', 'slow']],
  [['// @module', 'tag slow'].join('-'), ['slow']],
])('a file is loaded by the suites that it has tests for: case %#', (text, tiers) => {
  expect(['quick', 'slow'].filter((tier) => hasTestsOf(tier, text))).toEqual(tiers);
});

it('only test files mark tests as slow, and only through the shared options', () => {
  const files = repositoryFiles(/^test\/.*\.ts$/).filter((file) => !/\.config\.ts$|\/tiers\.(?:test\.)?ts$/.test(file));
  expect(files.filter((file) => /\btags:/.test(read(file)))).toEqual([]);
  expect(files.filter((file) => !file.endsWith('.test.ts') && /\/tiers\.ts'/.test(read(file)))).toEqual([]);
});
