import type { App, BrowserWindow } from 'electron';

/** How long quitting waits for the threads. */
const CLOSE_TIMEOUT_MS = 3000;

interface ShutdownOptions {
  readonly app: Pick<App, 'on' | 'quit'>;
  readonly signals: NodeJS.EventEmitter;
  /** Asks the user whether to quit despite the losses. */
  confirm(parent: BrowserWindow | null, losses: readonly string[]): Promise<boolean>;
  report(error: unknown): void;
  /** Returns a sentence for each thing that quitting now would lose. */
  losses(): readonly string[];
  /** Finishes pending writes and stops the threads. */
  close(): Promise<unknown>;
}

/** Quits when the window closes. Asks the user first if work would be lost. */
export function setUpShutdown(window: BrowserWindow, options: ShutdownOptions): void {
  const { app, signals, confirm, report, losses, close } = options;
  let closing = false;
  let closed = false;
  let mayDiscard = false;
  let asking = false;
  // A dialog cannot be answered during a logout.
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const)
    signals.prependListener(signal, () => (mayDiscard = true));
  const mustAsk = (): boolean => !mayDiscard && !closing && losses().length > 0;
  const ask = async (): Promise<void> => {
    if (asking) return;
    asking = true;
    mayDiscard = await confirm(window.isDestroyed() ? null : window, losses());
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
    void Promise.race([close().catch(report), late]).then(() => {
      closed = true;
      app.quit();
    });
  });
}
