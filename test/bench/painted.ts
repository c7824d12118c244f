import { existsSync, readdirSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { Electron } from './electron.ts';

export const RUNNING = '.stage.ready [data-node]';

/** Waits until the element is painted, and returns the ms since the process started. */
export async function paintedAfter(electron: Electron, element: string): Promise<number> {
  const paintedAt = await electron.evaluate(
    (selector) =>
      new Promise<number>((done, fail) => {
        const look = (): void => {
          if (performance.now() > 60_000) fail(new Error(`${selector} did not appear`));
          else if (document.querySelector(selector) === null) requestAnimationFrame(look);
          else
            requestAnimationFrame(() => requestAnimationFrame(() => done(performance.timeOrigin + performance.now())));
        };
        look();
      }),
    element,
  );
  return paintedAt - electron.startedAt;
}

/** Threads cache their compiled code only after they have run for a second, as they do in any real use. */
const FIRST_USE_MS = 3000;

/** Starts a program, and returns the ms until the element is painted. In a new data folder, it stays open for a while. */
export async function launch(folder: string, userData: string, element: string): Promise<number> {
  const isFirst = !existsSync(userData) || readdirSync(userData).length === 0;
  const electron = await Electron.launch(folder, userData);
  try {
    const ms = await paintedAfter(electron, element);
    if (isFirst) await setTimeout(FIRST_USE_MS);
    return ms;
  } finally {
    await electron.close();
  }
}
