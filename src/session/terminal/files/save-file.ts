import { stat, writeFile } from 'node:fs/promises';
import { checkTarget, saveText, toWriteError } from '#util/system/write-file.ts';
import type { OutputKind } from './output-kinds.ts';
import { recordOutput } from './output-record.ts';

/** Saves an output, so that the same kind of command may replace it later. @throws WriteError */
export async function saveFile(path: string, text: string, kind: OutputKind): Promise<void> {
  if (await isStream(path)) return writeFile(path, text).catch((error) => Promise.reject(toWriteError(path, error)));
  // Record first, or a command that runs at the same time could take the new file for an edited one.
  await recordOutput(path, kind, text);
  await saveText(path, text);
}

/** Checks that an output can be saved, before the work. @throws WriteError */
export async function checkOutput(path: string): Promise<void> {
  if (!(await isStream(path))) await checkTarget(path);
}

/** A pipe, or a device such as /dev/null, holds nothing that could be lost. */
async function isStream(path: string): Promise<boolean> {
  const found = await stat(path).catch(() => null);
  return found !== null && (found.isFIFO() || found.isCharacterDevice());
}
