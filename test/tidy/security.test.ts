import { expect, it } from 'vitest';
import { read, repositoryFiles } from './files.ts';

it('no address is handed to the system', () => {
  const files = repositoryFiles(/^(?:electron|renderer|src)\/.*\.(?:ts|vue)$/);
  expect(files.filter((name) => read(name).includes('openExternal'))).toEqual([]);
});
