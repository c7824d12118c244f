import { fileURLToPath } from 'node:url';

/** Converts a `file://` URL to a path, and returns a path unchanged. Returns `null` for any other or remote URL. */
export function localPathOf(given: string): string | null {
  const scheme = /^([a-z][a-z0-9+.-]+):\/\//i.exec(given)?.[1];
  if (scheme === undefined) return given;
  if (scheme.toLowerCase() !== 'file') return null;
  try {
    const path = fileURLToPath(given);
    return path.includes('\0') ? null : path;
  } catch {
    // The URL names another host, or an invalid file name.
    return null;
  }
}

export function noFileText(address: string): string {
  return `${address} is not a file on this computer: copy the file here and open the copy`;
}
