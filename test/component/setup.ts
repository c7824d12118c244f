/** Files of component tests share a process. Each gets the window's modules anew, and leaves nothing replaced. */
import { afterAll, vi } from 'vitest';

vi.resetModules();

// happy-dom lays nothing out, so tests put sizes and animations on these, which outlive the window of a file.
const prototypes = [HTMLElement, HTMLCanvasElement].map(({ prototype }) => ({
  prototype,
  own: Object.getOwnPropertyDescriptors(prototype),
}));

afterAll(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
  for (const { prototype, own } of prototypes) {
    for (const key of Reflect.ownKeys(prototype)) if (!Object.hasOwn(own, key)) Reflect.deleteProperty(prototype, key);
    Object.defineProperties(prototype, own);
  }
  localStorage.clear();
  document.body.innerHTML = '';
});
