import { once } from 'node:events';
import { cpSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { root } from '#build/setup/paths.mjs';
import { emptyFolder, OFFLINE, run } from './npm.ts';

it.each([
  ['1', 'CONNECT'],
  ['', 'GET'],
])('with ELECTRON_GET_USE_PROXY=%j, the npm package starts its download with %s', async (useProxy, method) => {
  // One server is both the mirror and the proxy, and refuses every request.
  const methods: unknown[] = [];
  const server = createServer().listen(0, '127.0.0.1');
  for (const event of ['request', 'connect'])
    server.on(event, (request) => {
      methods.push(request.method);
      request.socket.end('HTTP/1.1 404 Not Found\r\nContent-Length: 0\r\n\r\n');
    });
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;

  const folder = emptyFolder('proxy');
  for (const name of ['package.json', 'out/app']) cpSync(join(root, name), join(folder, name), { recursive: true });
  const { error } = await run(process.execPath, ['-e', "require('./out/app/app.cjs').main([])"], folder, {
    ...OFFLINE,
    ELECTRON_GET_USE_PROXY: useProxy,
    ELECTRON_MIRROR: address,
    ELECTRON_OVERRIDE_DIST_PATH: '',
    SYNOD_ELECTRON: 'official',
    SYNOD_CACHE_DIR: folder,
    NODE_USE_ENV_PROXY: '',
    http_proxy: address,
    no_proxy: '',
  });
  expect(methods[0], error).toBe(method);
});
