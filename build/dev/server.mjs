// Vite's dev server for the window, on this machine's loopback address only.
import { once } from 'node:events';
import { realpathSync } from 'node:fs';
import { createServer as createHttpServer } from 'node:http';
import { join } from 'node:path';
import { createServer, normalizePath } from 'vite';
import { outDir, root } from '../setup/paths.mjs';
import { vuePlugin } from '../vue-plugin.mjs';

const HOST = '127.0.0.1';

/** The page's own policy forbids Vite's socket. electron/dev/page-server.ts sends the policy as a header. */
const withoutPolicy = {
  name: 'without-policy',
  transformIndexHtml: (html) => html.replace(/<meta\s+http-equiv="Content-Security-Policy"[^>]*>/, ''),
};

export async function startServer() {
  // A page at app:// cannot tell the socket's port from its own address, so the port must be known before Vite starts.
  const http = createHttpServer().listen(0, HOST);
  // A busy main process would not notice that an idle connection was closed, and lose its next request on it.
  http.keepAliveTimeout = 0;
  await once(http, 'listening');
  const { port } = http.address();
  const vite = await createServer({
    root: join(root, 'renderer'),
    configFile: false,
    clearScreen: false,
    cacheDir: join(outDir, 'dev', 'vite'),
    plugins: [vuePlugin(), withoutPolicy],
    server: {
      middlewareMode: true,
      cors: false,
      ws: { server: http, protocol: 'ws', host: HOST, clientPort: port },
      // The fonts come from node_modules, which may be a link.
      fs: { allow: [root, realpathSync(join(root, 'node_modules'))] },
    },
  });
  http.on('request', vite.middlewares);
  return {
    address: `http://${HOST}:${port}`,
    watcher: vite.watcher,
    /** Whether the page imports this file, so that Vite brings it the file's changes. */
    serves: (file) => vite.environments.client.moduleGraph.getModulesByFile(normalizePath(file)) !== undefined,
    async close() {
      await vite.close();
      http.close().closeAllConnections();
    },
  };
}
