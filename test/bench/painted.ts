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

/** Starts a program, and returns the ms until the element is painted. */
export async function launch(folder: string, userData: string, element: string): Promise<number> {
  const electron = await Electron.launch(folder, userData);
  try {
    return await paintedAfter(electron, element);
  } finally {
    await electron.close();
  }
}
