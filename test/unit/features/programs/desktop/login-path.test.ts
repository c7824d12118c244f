import { expect, test } from 'vitest';
import { adoptLoginPath } from '#features/programs/desktop/login-path.ts';

const answers = async () => '/opt/homebrew/bin:/usr/bin';
const fails = () => Promise.reject(new Error('no shell'));

test.each([
  ['from the Finder', 'darwin', {}, answers, '/opt/homebrew/bin:/usr/bin:/bin'],
  ['from the Finder, with a shell that fails', 'darwin', {}, fails, '/usr/bin:/bin'],
  ['from a terminal', 'darwin', { TERM: 'xterm' }, answers, '/usr/bin:/bin'],
  ['on Linux', 'linux', {}, answers, '/usr/bin:/bin'],
] as const)('the PATH is right for an app started %s', async (_how, platform, variables, ask, path) => {
  const env = { PATH: '/usr/bin:/bin', ...variables };
  await adoptLoginPath(env, platform, ask);
  expect(env.PATH).toBe(path);
});
