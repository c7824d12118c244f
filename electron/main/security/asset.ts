/** Maps app:// URLs to files. Does not import Electron, so it can be unit-tested. */
import { extname, join, normalize, sep } from 'node:path';

export const APP_SCHEME = 'app';
const APP_HOST = 'synod';
export const APP_ORIGIN = `${APP_SCHEME}://${APP_HOST}`;
export const APP_PAGE = `${APP_ORIGIN}/index.html`;

const mimeTypes: { readonly [extension: string]: string } = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.json': 'application/json; charset=utf-8',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.ico': 'image/x-icon',
  '.woff2': 'font/woff2',
};

interface Asset {
  /** Absolute path inside `root`. */
  readonly path: string;
  readonly mimeType: string;
}

/**
 * Returns the file for a URL, without checking that it exists. Returns null for another scheme or host, a path outside
 * `root` or an unknown file type.
 * @param root absolute path of the built page
 */
export function assetOf(root: string, address: string): Asset | null {
  if (!isAppUrl(address)) return null;
  let name: string;
  try {
    name = decodeURIComponent(new URL(address).pathname);
  } catch {
    return null;
  }
  // Decoding can reveal what the URL parser would have normalized: `%2e%2e`, `%5c`, `%00`.
  if (name.includes('\0') || name.includes('\\') || name.split('/').includes('..')) return null;
  const path = normalize(join(root, name === '/' ? 'index.html' : name));
  if (!path.startsWith(root.endsWith(sep) ? root : root + sep)) return null;
  const mimeType = mimeTypes[extname(path).toLowerCase()];
  return mimeType === undefined ? null : { path, mimeType };
}

export function isAppUrl(address: string): boolean {
  if (!URL.canParse(address)) return false;
  const { protocol, host, username, password } = new URL(address);
  return protocol === `${APP_SCHEME}:` && host === APP_HOST && username === '' && password === '';
}
