import { app, type BrowserWindow } from 'electron';
import { confirmQuit } from './dialogs.ts';
import { logError } from './failures.ts';

/** How long quitting waits for the threads. */
const CLOSE_TIMEOUT_MS = 3000;

interface ShutdownOptions {
  /** Returns a sentence for each thing that quitting now would lose. */
  losses(): readonly string[];
  /** Finishes pending writes and stops the threads. */
  close(): Promise<unknown>;
}

/** Quits when the window closes. Asks the user first if work would be lost. */
export function setUpShutdown(window: BrowserWindow, { losses, close }: ShutdownOptions): void {
  let closing = false;
  let closed = false;
  let mayDiscard = false;
  let asking = false;
  // A dialog cannot be answered during a logout.
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const)
    process.prependListener(signal, () => (mayDiscard = true));
  const mustAsk = (): boolean => !mayDiscard && !closing && losses().length > 0;
  const ask = async (): Promise<void> => {
    if (asking) return;
    asking = true;
    mayDiscard = await confirmQuit(window.isDestroyed() ? null : window, losses());
    asking = false;
    // Electron ignores a quit from within the event that was just prevented.
    if (mayDiscard) setImmediate(() => app.quit());
  };
  window.on('close', (event) => {
    if (!mustAsk()) return;
    event.preventDefault();
    void ask();
  });
  app.on('window-all-closed', () => app.quit());
  app.on('before-quit', (event) => {
    if (closed) return;
    event.preventDefault();
    if (closing) return;
    if (mustAsk()) return void ask();
    closing = true;
    if (!window.isDestroyed()) window.hide();
    const late = new Promise<void>((done) => setTimeout(done, CLOSE_TIMEOUT_MS));
    void Promise.race([close().catch(logError), late]).then(() => {
      closed = true;
      app.quit();
    });
  });
}
