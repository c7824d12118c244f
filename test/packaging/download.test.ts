/** The first `synod app` of the npm package, against a local mirror. */
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { cpSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { officialVersion } from '#build/setup/electron-official.mjs';
import { root } from '#build/setup/paths.mjs';
import { breadth } from '../support/breadth.ts';
import { LINUX, POSIX } from '../support/system.ts';
import { zipOf } from '../unit/build/zip-writer.ts';
import { emptyFolder, OFFLINE, run } from './npm.ts';

/** Its executable prints the version, which is all that set-up asks of it. */
const zip = zipOf([{ name: 'electron', content: `#!/bin/sh\necho ${officialVersion()}\n`, mode: 0o100755 }]);

async function firstStart(answer: (response: ServerResponse) => void, env: NodeJS.ProcessEnv = {}) {
  const server = createServer((_, response) => answer(response)).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const folder = emptyFolder('download');
  for (const name of ['package.json', 'out/app']) cpSync(join(root, name), join(folder, name), { recursive: true });
  const name = `electron-v${officialVersion()}-${process.platform}-${process.arch}.zip`;
  const checksums = { [name]: createHash('sha256').update(zip).digest('hex') };
  writeFileSync(join(folder, 'out/app/checksums.json'), JSON.stringify(checksums));
  const home = join(folder, 'home');
  mkdirSync(home);
  const ended = await run(process.execPath, ['-e', "require('./out/app/app.cjs').main([])"], folder, {
    ...OFFLINE,
    ELECTRON_MIRROR: `http://127.0.0.1:${(server.address() as AddressInfo).port}/`,
    ELECTRON_GET_USE_PROXY: '',
    ELECTRON_OVERRIDE_DIST_PATH: '',
    NODE_USE_ENV_PROXY: '',
    SYNOD_ELECTRON: 'official',
    SYNOD_CACHE_DIR: join(folder, 'cache'),
    HOME: home,
    TMPDIR: home,
    XDG_CACHE_HOME: '',
    DISPLAY: ':0',
    ...env,
  });
  return { ...ended, written: readdirSync(home) };
}

it.runIf(LINUX)('a sound download starts, and writes only into SYNOD_CACHE_DIR', async () => {
  expect(await firstStart((response) => response.end(zip))).toMatchObject({ code: 0, error: '', written: [] });
});

it.each<[string, (response: ServerResponse) => void, string]>([
  ['a sign-in page', (response) => response.end('<html>Sign in</html>'), 'it fails its checksum'],
  ['a missing file', (response) => response.writeHead(404).end(), 'the server answered 404 Not Found for http'],
  [
    'a broken connection',
    (response) => response.writeHead(200, { 'content-length': 999 }).write('PK', () => response.destroy()),
    'the connection broke',
  ],
])('after %s, the reason is in words and the remedy is synod app', async (_, answer, why) => {
  const { code, error } = await firstStart(answer);
  expect([code, error]).toEqual([1, expect.stringContaining(why)]);
  expect(error).toMatch(/set ELECTRON_MIRROR .*Run this: {2}synod app\n$/s);
});

it.runIf(POSIX)('a cache that cannot be written is named, and the remedy fits a start through npx', async () => {
  const cache = join(root, 'package.json', 'cache');
  const { error } = await firstStart((response) => response.end(zip), { SYNOD_CACHE_DIR: cache, npm_command: 'exec' });
  expect(error).toContain(cache);
  expect(error).toMatch(/cannot be written: .*Set SYNOD_CACHE_DIR .*Run this: {2}npx --no -- synod app\n$/s);
});

it.runIf(LINUX).each(breadth([], [9]))('a mirror that first answers after %i s is waited for', async (seconds) => {
  const { code, out } = await firstStart((response) => setTimeout(() => response.end(zip), seconds * 1000));
  expect([code, out]).toEqual([0, expect.stringContaining('waiting for the server')]);
});
