/** Serves the page from Vite's dev server. Its address stays app://, so the checks of IPC and navigation still apply. */
import { APP_SCHEME } from '../main/security/asset.ts';
import { CONTENT_SECURITY_POLICY, SECURITY_HEADERS } from '../main/security/csp.ts';
import type { PageServer } from '../main/security/page-server.ts';

const vite = new URL(process.env.SYNOD_DEV_SERVER!);
/** Vite announces changes on this socket. */
const socket = `ws://${vite.host}/`;

/** Retries, because the page never asks twice, and stays empty if one of its modules is missing. */
async function fetchFromVite(path: string, accept: string, retries = 3): Promise<Response> {
  try {
    return await fetch(vite.origin + path, { headers: { accept } });
  } catch (error) {
    if (retries === 0) throw error;
    return fetchFromVite(path, accept, retries - 1);
  }
}

export const pageServer: PageServer = {
  host: vite.hostname,
  allows: (address) => address.startsWith(socket),
  serve(session) {
    session.protocol.handle(APP_SCHEME, async ({ url, headers }) => {
      const { pathname, search } = new URL(url);
      const answer = await fetchFromVite(pathname + search, headers.get('accept') ?? '*/*');
      return new Response(answer.body, {
        status: answer.status,
        headers: {
          ...SECURITY_HEADERS,
          'Content-Security-Policy': `${CONTENT_SECURITY_POLICY}; connect-src ${socket}`,
          'Content-Type': answer.headers.get('content-type') ?? 'text/plain',
        },
      });
    });
  },
};
