import { tmpdir } from 'node:os';
import { removeFolder } from '#util/system/busy-files.ts';
import { storageFailure } from '#util/system/computer-failures.ts';
import { makeWorkFolder } from '#util/system/work-folder.ts';
import { atMost } from '#util/system/turn.ts';
import { SystemFailure } from '#util/system-failure.ts';

/** A disk that hangs must not hold back the report of its failure for longer than this. */
export const CLEAN_UP_MS = 5000;

/**
 * Lends a temporary folder for the nodes' files.
 * @param otherWay continues the advice for a failure of its disk
 */
export async function withWorkFolder<T>(use: (folder: string) => Promise<T>, otherWay = ''): Promise<T> {
  let folder: string | undefined;
  try {
    folder = await makeWorkFolder();
    return await use(folder);
  } catch (error) {
    const failure = folder === undefined ? storageFailure(error, tmpdir()) : error;
    if (!(failure instanceof SystemFailure && failure.text.isDisk && failure.message.includes(folder ?? '')))
      throw failure;
    const variable = process.platform === 'win32' ? 'TEMP' : 'TMPDIR';
    const remedy = `${failure.text.remedy} Set ${variable} to choose another folder${otherWay}.`;
    throw new SystemFailure({ ...failure.text, remedy });
  } finally {
    // A locked temporary folder must not fail the run.
    if (folder !== undefined) await atMost(CLEAN_UP_MS, removeFolder(folder)).catch(() => {});
  }
}
