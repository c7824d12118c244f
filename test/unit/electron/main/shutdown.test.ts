/** Quitting while a full disk leaves the only copy of a note in memory. See test/rules/only-copy.ts. */
import { EventEmitter } from 'node:events';
import { setImmediate as turn } from 'node:timers/promises';
import type { App, BrowserWindow } from 'electron';
import { expect, it, vi } from 'vitest';
import { setUpShutdown } from '#electron/main/shutdown.ts';
import { FailingDisk } from '#test/support/disks/failing-disk.ts';

/** Emits an event as Electron does. @returns whether no listener prevented it */
function isAllowed(emitter: EventEmitter, name: string): boolean {
  const preventDefault = vi.fn<() => void>();
  emitter.emit(name, { preventDefault });
  return preventDefault.mock.calls.length === 0;
}

async function withNote(isFull: boolean, agrees: boolean) {
  const disk = new FailingDisk();
  const parts = await disk.launch('the desktop');
  disk.isFull = isFull;
  await parts.service.setNotes(parts.service.document.info.run, [{ at: 0, seq: 0, text: 'my only copy' }]);
  const [app, window, signals] = [new EventEmitter(), new EventEmitter(), new EventEmitter()];
  const exited = new Promise((resolve) => app.once('exit', resolve));
  const quit = (): void => void (isAllowed(app, 'before-quit') && app.emit('exit'));
  const confirm = vi.fn<(parent: unknown, losses: readonly string[]) => Promise<boolean>>(async () => agrees);
  const close = vi.fn<() => Promise<unknown>>(parts.close);
  setUpShutdown(Object.assign(window, { isDestroyed: () => false, hide() {} }) as unknown as BrowserWindow, {
    app: Object.assign(app, { quit }) as unknown as App,
    signals,
    confirm,
    report: (error) => expect.unreachable(String(error)),
    losses: parts.losses,
    close,
  });
  const ways = {
    quitting: quit,
    'closing the window': () => isAllowed(window, 'close') && app.emit('window-all-closed'),
  };
  const keptRuns = async () => (await (await disk.launch('the desktop')).recent.list()).length;
  return { disk, ways, signals, confirm, close, exited, keptRuns, isWindowFree: () => isAllowed(window, 'close') };
}

const WAYS = ['quitting', 'closing the window'] as const;

it.each(WAYS)('%s with unstored work asks each time, and closes nothing if the user cancels', async (way) => {
  const { ways, confirm, close, isWindowFree } = await withNote(true, false);
  for (const times of [1, 2]) {
    ways[way]();
    await turn();
    await turn();
    expect(confirm).toHaveBeenCalledTimes(times);
  }
  expect(confirm.mock.calls[0]![1]).toEqual([expect.stringContaining('could not be saved')]);
  expect([close.mock.calls, isWindowFree()]).toEqual([[], false]);
});

it.each(WAYS)(
  '%s with unstored work ends the app if the user agrees, after a last attempt to store it',
  async (way) => {
    const { disk, ways, confirm, exited, keptRuns } = await withNote(true, true);
    ways[way]();
    disk.isFull = false;
    await exited;
    expect([confirm.mock.calls.length, await keptRuns()]).toEqual([1, 1]);
  },
);

it.each(WAYS)('%s with stored work asks nothing', async (way) => {
  const { ways, confirm, exited, keptRuns } = await withNote(false, false);
  ways[way]();
  await exited;
  expect([confirm.mock.calls.length, await keptRuns()]).toEqual([0, 1]);
});

it('a logout waits for no answer', async () => {
  const { ways, signals, confirm, exited } = await withNote(true, false);
  signals.emit('SIGTERM');
  ways.quitting();
  await exited;
  expect(confirm).not.toHaveBeenCalled();
});
