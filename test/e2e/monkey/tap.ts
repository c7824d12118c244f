/** Hooks in the main process that record the window's requests and answer system dialogs. */
import type { IpcResult } from '#session/contract/contract.ts';
import type { KnownProgram } from '#features/programs/window/contract.ts';
import type { SynodApp } from '../app.ts';

export interface RecordedRequest {
  readonly channel: string;
  /** The request's argument as JSON. */
  readonly argument: string;
  /** The error message; empty if the request succeeded. */
  readonly error: string;
  /** The event at which a command took effect. */
  readonly seq?: number;
}

/** The outcome of a save dialog. */
export type SaveDialogResult = 'works' | 'is cancelled' | 'fails';

export interface Traffic {
  readonly requests: RecordedRequest[];
  /** Paths that save dialogs answered with; empty for a dialog that was cancelled. */
  readonly paths: string[];
}

interface Tap extends Traffic {
  readonly pending: Set<{ readonly channel: string }>;
  saving: SaveDialogResult;
}

declare const global: {
  tap: Tap;
  aroundRequest(channel: string, argument: unknown, answer: () => Promise<IpcResult<unknown>>): Promise<unknown>;
};

/** Every file is saved in `folder`, and *Open…* chooses the run or scenario that was saved last. */
export function installTap(app: SynodApp, folder: string): Promise<void> {
  return app.inMain(({ dialog, shell }, within) => {
    const { join } = process.getBuiltinModule('node:path');
    const tap: Tap = (global.tap = { requests: [], paths: [], pending: new Set(), saving: 'works' });
    let files = 0;
    let filePaths: string[] = [];
    global.aroundRequest = async (channel, argument, answer) => {
      if (channel.endsWith(':acknowledge')) return answer();
      const request = { channel };
      tap.pending.add(request);
      const result = await answer();
      tap.pending.delete(request);
      const json = JSON.stringify(argument ?? null, (_key, value) => (ArrayBuffer.isView(value) ? 'bytes' : value));
      const seq = result.ok ? (result.value as { seq?: number } | null)?.seq : undefined;
      tap.requests.push({ channel, argument: json, error: result.ok ? '' : result.error, seq });
      return result;
    };
    dialog.showSaveDialog = async (...given: unknown[]) => {
      const extension = (given.at(-1) as Electron.SaveDialogOptions).filters![0]!.extensions[0];
      const name = `${++files}.${extension}`;
      const filePath = { works: join(within, name), fails: join(within, 'missing', name), 'is cancelled': '' }[
        tap.saving
      ];
      tap.paths.push(filePath);
      if (tap.saving === 'works' && /\.(synod|yaml)$/.test(name)) filePaths = [filePath];
      return { canceled: filePath === '', filePath };
    };
    dialog.showOpenDialog = async (...given: unknown[]) => {
      // The walk has no lab to offer, and must not need Go.
      const isLab = (given.at(-1) as Electron.OpenDialogOptions).title?.includes('Your Lab');
      return isLab || filePaths.length === 0 ? { canceled: true, filePaths: [] } : { canceled: false, filePaths };
    };
    dialog.showMessageBox = async () => ({ response: 1, checkboxChecked: false });
    shell.openExternal = async () => {};
    shell.openPath = async () => '';
    shell.showItemInFolder = () => {};
  }, folder);
}

export async function allowProgram(app: SynodApp, file: string): Promise<string> {
  await app.inMain(({ dialog }, chosen) => {
    const { showOpenDialog } = dialog;
    dialog.showOpenDialog = async () => {
      dialog.showOpenDialog = showOpenDialog;
      return { canceled: false, filePaths: [chosen] };
    };
  }, file);
  return ((await app.request('program:choose', undefined)) as KnownProgram).id;
}

export async function setSaving(app: SynodApp, saving: SaveDialogResult): Promise<void> {
  await app.inMain((_electron, next) => (global.tap.saving = next), saving);
}

/** Returns the traffic since the last call, and the channels of the requests that are not answered yet. */
export function takeTraffic(app: SynodApp): Promise<Traffic & { readonly pending: readonly string[] }> {
  return app.inMain(() => {
    const { requests, paths, pending } = global.tap;
    return {
      requests: requests.splice(0),
      paths: paths.splice(0),
      pending: [...pending].map(({ channel }) => channel),
    };
  });
}
