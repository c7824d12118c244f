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
 * @param canRunInline whether the advice for a failure of its disk may offer a run without one
 */
export async function withWorkFolder<T>(use: (folder: string) => Promise<T>, canRunInline = false): Promise<T> {
  let folder: string | undefined;
  try {
    folder = await makeWorkFolder();
    return await use(folder);
  } catch (error) {
    const failure = folder === undefined ? storageFailure(error, tmpdir()) : error;
    if (!(failure instanceof SystemFailure && failure.text.path?.startsWith(folder ?? ''))) throw failure;
    const variable = process.platform === 'win32' ? 'TEMP' : 'TMPDIR';
    const remedy = (inline: string): string =>
      `${failure.text.remedy} Set ${variable} to choose another folder${canRunInline ? `, or use ${inline}, which needs no disk` : ''}.`;
    const forLibrary = `${failure.text.reason}. ${remedy("host: 'inline'")}`;
    throw new SystemFailure({ ...failure.text, remedy: remedy('--host inline'), forLibrary });
  } finally {
    // A locked temporary folder must not fail the run.
    if (folder !== undefined) await atMost(CLEAN_UP_MS, removeFolder(folder)).catch(() => {});
  }
}
