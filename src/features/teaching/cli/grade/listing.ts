/** Finds the files under the paths that the teacher names. */
import { readdir, realpath, stat } from 'node:fs/promises';
import { join, posix } from 'node:path';
import { STDIO } from '#session/terminal/options/values.ts';
import { unreadable } from '#session/files/read-text.ts';

/** What systems and editors put beside a student's files. */
const CLUTTER =
  /(?:^|\/)(?:__MACOSX|\.DS_Store|Thumbs\.db|desktop\.ini|\.git(?:hub|ignore|keep|attributes)?|\.idea|\.vscode|(?:\._|~\$|\.~lock\.)[^/]*)(?:\/|$)/i;

export interface Listed {
  readonly file: string;
  /** Why the path yields no file. */
  readonly lack?: string;
  /** Whether it was found in a folder, rather than named. */
  readonly isFound?: boolean;
}

/** Whether a file counts as a submission even if it cannot be graded: the teacher named it, or its ending says so. */
export function isNamedAsSubmission({ file, lack, isFound }: Listed, takesTraces: boolean): boolean {
  if (lack !== undefined) return false;
  return !isFound || /\.synod$/i.test(file) || (takesTraces && /\.(?:ya?ml|json|txt|trace)$/i.test(file));
}

/**
 * Returns the entries of a folder or zip that get a row, sorted: its files, and the students' folders without one.
 * @param entries named with `/` between the parts, and at the end of a folder
 * @param isClass whether each folder at the top is a student's
 */
export function rowEntries<Entry extends { readonly name: string }>(
  entries: readonly Entry[],
  isClass: boolean,
): Entry[] {
  const own = entries.filter(({ name }) => !CLUTTER.test(name));
  const filled = new Set(own.flatMap(({ name }) => (name.endsWith('/') ? [] : foldersAround(name))));
  // A folder counts as a student's if one beside it has a file. That leaves out an empty one beside a student's run.
  const parents = new Set([...filled].map((folder) => posix.dirname(folder)));
  if (isClass) parents.add('.');
  return own
    .filter(({ name }) => !name.endsWith('/') || (!filled.has(name) && parents.has(posix.dirname(name))))
    .sort((a, b) => Number(a.name > b.name) - Number(a.name < b.name));
}

function foldersAround(name: string): string[] {
  return [...name.matchAll(/\//g)].map(({ index }) => name.slice(0, index + 1));
}

/** @param empty what a row says of a folder without a file */
export async function listPath(path: string, empty: string, isClass: boolean): Promise<Listed[]> {
  if (path === STDIO) return [{ file: path }];
  const found = await stat(path).catch(absent(path));
  if (found === null)
    return [
      { file: path, lack: /[*?]/.test(path) ? 'no file matches this pattern' : 'there is no such file or folder' },
    ];
  if (!found.isDirectory()) return [{ file: path }];
  const entries = rowEntries(await entriesUnder(path, '', []), isClass);
  if (entries.length === 0) return [{ file: path, lack: empty }];
  return entries.map(({ name, lack = name.endsWith('/') ? empty : undefined }) => ({
    file: join(path, name.replace(/\/$/, '')),
    isFound: true,
    ...(lack !== undefined && { lack }),
  }));
}

interface FolderEntry {
  readonly name: string;
  readonly lack?: string | undefined;
}

/** @param around the real paths of the enclosing folders, to which a link may lead back */
async function entriesUnder(root: string, folder: string, around: readonly string[]): Promise<FolderEntry[]> {
  const path = join(root, folder);
  const real = (await realpath(path).catch(absent(path))) ?? path;
  if (around.includes(real)) return [];
  const names = await readdir(path).catch(absent(path));
  if (names === null) return [{ name: folder.slice(0, -1), lack: 'this folder, or one in it, cannot be read' }];
  const entries: FolderEntry[][] = folder === '' ? [] : [[{ name: folder }]];
  for (const own of names.filter((name) => !CLUTTER.test(name))) {
    const name = folder + own;
    const found = await stat(join(root, name)).catch(absent(name));
    if (found === null && own.includes('\uFFFD'))
      entries.push([{ name, lack: 'the name is not UTF-8. Rename it, or grade the zip that it came from' }]);
    else entries.push(found?.isDirectory() ? await entriesUnder(root, `${name}/`, [...around, real]) : [{ name }]);
  }
  return entries.flat();
}

function absent(name: string): (error: unknown) => null {
  return (error) => (unreadable(name, error), null);
}
