/** The system's own dialogs. */
import { basename, isAbsolute, join } from 'node:path';
import { app, dialog, type BrowserWindow, type FileFilter, type MessageBoxOptions } from 'electron';
import type { Dialogs } from './files.ts';

/** @param window the one that they belong to, if it is there */
export function systemDialogs(window: () => BrowserWindow | null): Dialogs {
  return {
    open: async (title, filters) => {
      const options = { title, properties: ['openFile' as const], filters: filtersOf(filters) };
      const over = window();
      const { filePaths } = await (over === null
        ? dialog.showOpenDialog(options)
        : dialog.showOpenDialog(over, options));
      return filePaths[0] ?? null;
    },
    save: async (title, proposed, filters) => {
      const defaultPath = isAbsolute(proposed) ? proposed : join(app.getPath('documents'), proposed);
      // On Linux, nobody is asked before a file is replaced unless it is wished.
      const properties = ['showOverwriteConfirmation' as const, 'createDirectory' as const];
      const options = { title, defaultPath, properties, filters: filtersOf(filters) };
      const over = window();
      const { filePath } = await (over === null
        ? dialog.showSaveDialog(options)
        : dialog.showSaveDialog(over, options));
      return filePath === '' ? null : filePath;
    },
    replace: async (path) => {
      const options: MessageBoxOptions = {
        type: 'question',
        message: `“${basename(path)}” already exists. Replace it?`,
        detail: 'This deletes what the file holds now.',
        buttons: ['Cancel', 'Replace'],
        defaultId: 0,
        cancelId: 0,
        noLink: true,
      };
      const over = window();
      const { response } = await (over === null
        ? dialog.showMessageBox(options)
        : dialog.showMessageBox(over, options));
      return response === 1;
    },
  };
}

function filtersOf(filters: Parameters<Dialogs['open']>[1]): FileFilter[] {
  return filters.map(({ name, extensions }) => ({ name, extensions: [...extensions] }));
}
