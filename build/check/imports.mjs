// What an import refers to.
import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { root } from '../setup/paths.mjs';

const { imports } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));

/**
 * @param {string} importer a path from the root
 * @param {string} name as written after `from`
 * @returns {string} the path from the root, or `name` itself for a package
 */
export function importedPath(importer, name) {
  if (name.startsWith('.')) return posix.join(importer, '..', name);
  if (name in imports) return posix.normalize(imports[name]);
  const [, room, rest] = /^(#\w+)\/(.*)/.exec(name) ?? [];
  return room === undefined ? name : posix.normalize(imports[`${room}/*`].replace('*', rest));
}
