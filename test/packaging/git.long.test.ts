/** Installing from a git URL makes npm fetch the build tools and build. */
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { root as checkout } from '#build/setup/paths.mjs';
import { emptyFolder, expectCommands, run } from './npm.ts';

it('the npm package installs from a git URL with NODE_ENV=production', async () => {
  const repository = emptyFolder('repository');
  const git = (cwd: string, ...args: string[]) => execFileSync('git', args, { cwd, encoding: 'utf8' });
  const files = git(checkout, 'ls-files', '-z', '--cached', '--others', '--exclude-standard').split('\0');
  for (const name of files.filter((path) => path !== '' && existsSync(join(checkout, path))))
    cpSync(join(checkout, name), join(repository, name));
  git(repository, 'init', '--quiet');
  git(repository, 'add', '--all');
  git(repository, '-c', 'user.name=test', '-c', 'user.email=test@localhost', 'commit', '--quiet', '--message=all');

  const cwd = emptyFolder('project');
  const installed = await run('npm', ['install', `git+file://${repository}`], cwd, { NODE_ENV: 'production' });
  expect(installed.code, installed.error).toBe(0);
  await expectCommands(['npx', '--no', '--', 'synod'], cwd);
});
