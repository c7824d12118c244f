/** Records the data folder's layout version, so that an older Synod does not hide or delete a newer one's data. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** The layout version. Raise it when an older Synod could no longer read the data, or would lose it. */
const DATA_VERSION = 1;
const MARKER = 'data.json';

/**
 * Writes the version marker if it is missing.
 * @param app this program's version
 * @returns an error message if the folder belongs to a newer Synod, otherwise null
 */
export function claimDataFolder(folder: string, app: string): string | null {
  const path = join(folder, MARKER);
  const found = readMarker(path);
  if (found === null) {
    try {
      mkdirSync(folder, { recursive: true });
      writeFileSync(path, `${JSON.stringify({ synod: 'data', version: DATA_VERSION, app })}\n`, { flag: 'wx' });
    } catch {
      // The marker already exists, or the folder is unwritable, which the next save will report.
    }
    return null;
  }
  if (found.version <= DATA_VERSION) return null;
  return (
    `The data in ${folder} was written by a newer Synod${found.app === '' ? '' : ` (${found.app})`}. This one (${app}) leaves it as ` +
    'it is. Update Synod, or start it with --user-data-dir DIR and another folder.'
  );
}

/** Returns null if the marker is missing or invalid. */
function readMarker(path: string): { readonly version: number; readonly app: string } | null {
  try {
    const { synod, version, app } = JSON.parse(readFileSync(path, 'utf8')) as Record<string, unknown>;
    if (synod !== 'data' || !Number.isSafeInteger(version)) return null;
    return { version: version as number, app: typeof app === 'string' ? app.slice(0, 40) : '' };
  } catch {
    return null;
  }
}
