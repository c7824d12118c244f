import { readFile } from 'node:fs/promises';
import { CommandError } from '#cluster/commands/command-error.ts';
import { fileText } from '#session/files/file-text.ts';
import { systemCode } from '#util/system/system-errors.ts';
import { saveText, WriteError } from '#util/system/write-file.ts';
import { markedIfTable } from '#session/files/file-access.ts';
import { checksumOf } from '#session/files/saved-copy.ts';

/** Writes a file atomically. @throws CommandError with the path, cause and remedy. */
export async function saveUserFile(
  path: string,
  text: string | Uint8Array,
  check?: () => Promise<void>,
): Promise<void> {
  try {
    await saveText(path, markedIfTable(path, text), check);
  } catch (error) {
    if (!(error instanceof WriteError)) throw error;
    throw new CommandError(`${error.message} The file is unchanged, and the run continues.`);
  }
}

class FileChangedError extends Error {}

/** Like `saveUserFile`, but writes only if the file still has this checksum. @returns whether the file was written */
export async function saveUnlessChanged(path: string, text: string, checksum: string): Promise<boolean> {
  try {
    await saveUserFile(path, text, async () => {
      if (await hasChanged(path, checksum)) throw new FileChangedError();
    });
    return true;
  } catch (error) {
    if (error instanceof FileChangedError) return false;
    throw error;
  }
}

async function hasChanged(path: string, checksum: string): Promise<boolean> {
  try {
    return checksumOf(fileText(await readFile(path))) !== checksum;
  } catch (error) {
    // A deleted file counts as unchanged, since writing it again loses nothing.
    return systemCode(error) !== 'ENOENT';
  }
}
