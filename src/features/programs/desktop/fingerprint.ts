/**
 * Identifies the files of a program, so that consent does not pass to another program under the same command. A command
 * names only its first file, and imports cannot be followed in every language, so whole folders count.
 */
import { createHash, type Hash } from 'node:crypto';
import { statSync } from 'node:fs';
import { readdir, readFile, realpath, stat } from 'node:fs/promises';
import { delimiter, dirname, join, resolve } from 'node:path';
import type { AllowedLaunch } from '#cluster/threads/messages.ts';
import { goLabOf } from '#protocols/program/go-lab/command.ts';
import { anchorPaths, filesNamedBy } from '../processes/shell-command.ts';
import { pathWithHome } from '#util/system/home-folder.ts';

const ENTRIES_MAX = 5000;
/** Once this much has been read, a file's size and times stand for its contents. */
const READ_BYTES_MAX = 32 * 1024 * 1024;

/** What working with a program leaves beside it. Such a file counts only if the command names it. */
const DOCUMENT =
  /\.(?:synod|ya?ml|csv|jsonl|edn|md|txt|log|html?|svg|png|jpe?g|pdf|mmd|puml|progress|journal|saved|swp|tmp)$|~$/i;
const BYPRODUCTS = new Set(['.git', '.idea', '.vscode', '.DS_Store', '__pycache__']);
/** Too large to walk. Their own times change when they are replaced, or a package is added. */
const PACKAGE_FOLDERS = new Set(['node_modules', '.venv', 'venv', 'target']);

/**
 * Hashes the files that the command names, and the folders around them.
 * @param consentFile is left out, and so is the data folder around it, unless the program lies in that folder
 * @returns null if there are too many files to tell
 */
export async function fingerprintOf({ command, cwd }: AllowedLaunch, consentFile: string): Promise<string | null> {
  const lab = goLabOf(command);
  const named = lab
    ? [resolve(cwd, pathWithHome(lab.folder))]
    : [...filesNamedBy(command, cwd), ...filesNamedBy(anchorPaths(command, cwd).replaceAll('=', ' '), cwd)];
  const installed = (process.env.PATH ?? '').split(delimiter);
  // A lab imports the packages beside its folder.
  const around = named
    .filter((path) => lab !== null || statSync(path, { throwIfNoEntry: false })?.isFile())
    .map((path) => dirname(path));
  const walk = new Walk([consentFile, dirname(consentFile)]);
  for (const path of [...named, cwd, ...around.filter((folder) => !installed.includes(folder))]) await walk.add(path);
  return walk.entries > ENTRIES_MAX ? null : walk.hash.digest('hex');
}

class Walk {
  readonly hash: Hash = createHash('sha256');
  entries = 0;
  #bytes = 0;
  readonly #seen = new Set<string>();
  readonly #skipped: readonly string[];

  constructor(skipped: readonly string[]) {
    this.#skipped = skipped;
  }

  async add(path: string, isOpaque = false): Promise<void> {
    if (++this.entries > ENTRIES_MAX) return;
    try {
      const [real, found] = await Promise.all([realpath(path), stat(path)]);
      if (found.isDirectory() && !isOpaque) return await this.#addFolder(path, real);
      if (!found.isFile() && !found.isDirectory()) return;
      const isRead = found.isFile() && this.#bytes + found.size <= READ_BYTES_MAX;
      if (isRead) this.#bytes += found.size;
      this.hash.update(`${path}\0${found.size}\0`);
      this.hash.update(isRead ? await readFile(path) : `${found.ino} ${found.mtimeMs} ${found.ctimeMs}`);
    } catch {
      // The program cannot read it either.
    }
  }

  async #addFolder(path: string, real: string): Promise<void> {
    if (this.#seen.has(real)) return;
    this.#seen.add(real);
    for (const entry of (await readdir(path, { withFileTypes: true })).sort((a, b) => (a.name < b.name ? -1 : 1))) {
      const { name } = entry;
      const inside = join(path, name);
      if (BYPRODUCTS.has(name) || (entry.isFile() && DOCUMENT.test(name)) || this.#skipped.includes(inside)) continue;
      await this.add(inside, PACKAGE_FOLDERS.has(name));
    }
  }
}
