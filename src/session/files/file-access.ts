import { fileName } from '#util/system/file-name.ts';
import type { AppInfo } from '../contract/contract.ts';

export const RUN_EXTENSION = 'synod';

export interface FileFilter {
  readonly name: string;
  readonly extensions: readonly string[];
}

export const RUN_FILTER: FileFilter = { name: 'Runs', extensions: [RUN_EXTENSION] };

/** The system's dialogs. A path is `null` if the user cancelled. */
export interface Dialogs {
  open(title: string, filters: readonly FileFilter[]): Promise<string | null>;
  save(title: string, proposed: string, filters: readonly FileFilter[]): Promise<string | null>;
  replace(path: string): Promise<boolean>;
}

/** How a host reaches the user's files. Its methods throw a Refusal that is fit to show. */
export interface FileAccess extends Dialogs {
  read(path: string): Promise<string>;
  write(path: string, data: string | Uint8Array): Promise<void>;
  /** Absent in a browser, which only offers a download, and never learns what became of it. */
  readonly disk?: {
    exists(path: string): boolean;
    checksumOf(text: string): string;
    /** Writes only if the file still has this checksum. @returns whether it was written */
    writeUnlessChanged(path: string, text: string, checksum: string): Promise<boolean>;
  };
  /** @param run the text of the run file, or the error that prevented serializing it */
  reportText(info: AppInfo, run: string | Error): Promise<string>;
  pageTemplate(signal: AbortSignal): Promise<string>;
}

/** Without a byte order mark, Excel reads CSV in the system's legacy code page. */
export function markedIfTable(path: string, data: string | Uint8Array): string | Uint8Array {
  return typeof data === 'string' && /\.csv$/i.test(path) ? `\uFEFF${data}` : data;
}

/**
 * Returns a path with one of the filter's extensions; `null` if the user cancelled.
 * @param known the path to propose; without one, a file name is made from `name`
 */
export async function askForPath(
  access: FileAccess,
  title: string,
  known: string | null,
  name: string,
  filter: FileFilter,
): Promise<string | null> {
  const extension = filter.extensions[0]!;
  let proposed = known ?? `${fileName(name)}.${extension}`;
  for (;;) {
    const chosen = await access.save(title, proposed, [filter]);
    if (chosen === null) return null;
    if (filter.extensions.some((one) => chosen.toLowerCase().endsWith(`.${one}`))) return chosen;
    // The save dialog checked only the name as typed, so ask again if a file with the added extension exists.
    proposed = `${chosen}.${extension}`;
    if (!access.disk?.exists(proposed) || (await access.replace(proposed))) return proposed;
  }
}
