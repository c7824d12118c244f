import { basename, isAbsolute, join } from 'node:path';
import {
  app,
  dialog,
  type BrowserWindow,
  type FileFilter,
  type MessageBoxOptions,
  type OpenDialogOptions,
} from 'electron';
import { isUnattended } from './failures.ts';
import type { DocumentKind } from '#session/files/document.ts';
import type { Dialogs } from '#session/files/file-access.ts';
import { LastFolder } from './files/last-folder.ts';

let last: LastFolder | undefined;
const lastFolder = (): LastFolder => (last ??= new LastFolder(join(app.getPath('userData'), 'last-folder.txt')));
const startFolder = (): string => lastFolder().path ?? app.getPath('documents');

export function systemDialogs(window: () => BrowserWindow | null): Dialogs {
  return {
    open: (title, filters) => pickPath(window(), { title, properties: ['openFile'], filters: filtersOf(filters) }),
    save: async (title, proposed, filters) => {
      const defaultPath = isAbsolute(proposed) ? proposed : join(startFolder(), proposed);
      // Linux confirms an overwrite only with this property.
      const properties = ['showOverwriteConfirmation' as const, 'createDirectory' as const];
      const options = { title, defaultPath, properties, filters: filtersOf(filters) };
      const parent = window();
      const { filePath } = await (parent === null
        ? dialog.showSaveDialog(options)
        : dialog.showSaveDialog(parent, options));
      return lastFolder().remember(filePath);
    },
    replace: (path) =>
      confirm(
        window(),
        `“${basename(path)}” already exists. Replace it?`,
        'Its current contents will be overwritten.',
        'Replace',
      ),
  };
}

export async function pickPath(parent: BrowserWindow | null, wanted: OpenDialogOptions): Promise<string | null> {
  const options = { ...wanted, defaultPath: startFolder() };
  const { filePaths } = await (parent === null
    ? dialog.showOpenDialog(options)
    : dialog.showOpenDialog(parent, options));
  return lastFolder().remember(filePaths[0]);
}

/** Asks whether a run or comparison whose autosave fails may be closed. */
export async function confirmDiscard(parent: BrowserWindow | null, kind: DocumentKind): Promise<boolean> {
  const detail = 'It could not be saved automatically, so your latest changes would be lost.';
  return isUnattended() || confirm(parent, `Close the ${kind}?`, detail, 'Close without saving');
}

export async function confirmQuit(parent: BrowserWindow | null, losses: readonly string[]): Promise<boolean> {
  return isUnattended() || confirm(parent, 'Close Synod?', losses.join('\n\n'), 'Close without saving');
}

async function confirm(parent: BrowserWindow | null, message: string, detail: string, yes: string): Promise<boolean> {
  return (await showQuestion(parent, message, detail, [yes])) === 1;
}

/** @returns the number of the chosen button, from 1; 0 for Cancel, which is the default */
export async function showQuestion(
  parent: BrowserWindow | null,
  message: string,
  detail: string,
  buttons: string[],
): Promise<number> {
  const options: MessageBoxOptions = {
    type: 'question',
    message,
    detail,
    buttons: ['Cancel', ...buttons],
    defaultId: 0,
    cancelId: 0,
    noLink: true,
  };
  const { response } = await (parent === null
    ? dialog.showMessageBox(options)
    : dialog.showMessageBox(parent, options));
  return response;
}

function filtersOf(filters: Parameters<Dialogs['open']>[1]): FileFilter[] {
  return filters.map(({ name, extensions }) => ({ name, extensions: [...extensions] }));
}
