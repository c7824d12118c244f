import { lstat, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { runFileText, type RunFile } from '#cluster/run-file/run-file.ts';
import { withFolderLock } from '#util/system/folder-lock.ts';
import { makeFolder } from '#util/system/make-folder.ts';
import { systemCode } from '#util/system/system-errors.ts';
import { saveText } from '#util/system/write-file.ts';

export interface ResultFile {
  /** The name without its extension. */
  readonly stem: string;
  readonly extension: string;
  readonly text: string;
}

export function runResult(stem: string, run: RunFile): ResultFile {
  return { stem, extension: 'synod', text: runFileText(run) };
}

/**
 * Saves related files without overwriting. If any name is taken by other contents, all files get the next free number
 * (`run.2.synod`). Identical files are reused.
 * @returns their paths, in order
 * @throws WriteError
 */
export async function saveResults(
  folder: string,
  files: readonly ResultFile[],
  onRenamed: (warning: string) => void,
): Promise<string[]> {
  await makeFolder(folder);
  return withFolderLock(folder, async () => {
    let taken: string | undefined;
    for (let number = 1; ; number++) {
      const suffix = number === 1 ? '' : `.${number}`;
      const paths = files.map(({ stem, extension }) => join(folder, `${stem}${suffix}.${extension}`));
      const states = [];
      for (const [i, path] of paths.entries()) states.push(await stateOf(path, files[i]!.text));
      const other = states.indexOf('other');
      if (other >= 0) {
        taken ??= paths[other];
        continue;
      }
      for (const [i, path] of paths.entries()) if (states[i] === 'free') await saveText(path, files[i]!.text);
      if (taken !== undefined)
        onRenamed(
          `${taken} holds another result and was kept. The names of the new files have "${suffix}": ${paths[0]}`,
        );
      return paths;
    }
  });
}

export async function saveFinding(
  folder: string,
  stem: string,
  run: RunFile,
  scenario: string | null,
  onRenamed: (warning: string) => void,
): Promise<{ readonly run: string; readonly scenario: string | null }> {
  const files = [runResult(stem, run), ...(scenario === null ? [] : [{ stem, extension: 'yaml', text: scenario }])];
  const paths = await saveResults(folder, files, onRenamed);
  return { run: paths[0]!, scenario: paths[1] ?? null };
}

/** The same run, saved by another version of Synod, differs only in this field. */
const withoutWriter = (text: string): string => text.replace(/^ {2}"app": ".*",$/m, '');

async function stateOf(path: string, text: string): Promise<'free' | 'same' | 'other'> {
  try {
    const found = await lstat(path);
    if (!found.isFile() || found.size > 2 * Buffer.byteLength(text)) return 'other';
    return withoutWriter(await readFile(path, 'utf8')) === withoutWriter(text) ? 'same' : 'other';
  } catch (error) {
    if (systemCode(error) === 'ENOENT') return 'free';
    throw error;
  }
}
