import type { Electron } from './electron.ts';

const WATCH_MS = 5000;

/** Returns the page's animation frames per second. */
export function frameRate(electron: Electron): Promise<number> {
  return electron.evaluate(
    (ms) =>
      new Promise<number>((done) => {
        const begun = performance.now();
        let frames = 0;
        const count = (): void => {
          frames++;
          if (performance.now() - begun < ms) requestAnimationFrame(count);
          else done((1000 * frames) / ms);
        };
        requestAnimationFrame(count);
      }),
    WATCH_MS,
  );
}
