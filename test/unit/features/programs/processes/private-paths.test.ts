import { expect, test } from 'vitest';
import { outputWithoutPaths, pathRemover } from '#features/programs/processes/private-paths.ts';

test('standard output loses the home folder in a stray line and in an error’s text, but not in a value', () => {
  const clean = (line: string) => outputWithoutPaths(line, pathRemover('/nodes/n1', '/code/kv', '/data/ada'));
  const reply = (body: object) => JSON.stringify([{ src: 'n1', dest: 'c1', body }]);
  expect(clean("{'file': '/data/ada/a'}")).toBe("{'file': '~/a'}");
  expect(clean(reply({ type: 'error', text: 'at\n/data/ada/a' }))).toBe(reply({ type: 'error', text: 'at\n~/a' }));
  const read = reply({ type: 'read_ok', value: '/data/ada/a' });
  expect(clean(read)).toBe(read);
});
