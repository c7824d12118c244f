/**
 * Enlarges a presentation where the host cannot zoom, by a transform of `#app`. Pointers and bounding rectangles are then
 * in the screen's pixels, so code that places something inside `#app` converts them here. Menus and dialogs are outside.
 */
import { presentationScale } from '#view/presentation.ts';

let scale = 1;
let presentation: AbortController | undefined;

function setScale(next: number): void {
  scale = next;
  const size = `${100 / scale}%`;
  const css = `width: ${size}; height: ${size}; transform: scale(${scale}); transform-origin: 0 0`;
  document.getElementById('app')!.style.cssText = scale === 1 ? '' : css;
}

/** @param onLeft called when the user leaves the full screen: the browser keeps that Escape from the page */
export function presentScaled(on: boolean, onLeft: () => void): void {
  presentation?.abort();
  if (!on) {
    if (document.fullscreenElement) void document.exitFullscreen();
    return setScale(1);
  }
  const { signal } = (presentation = new AbortController());
  const fit = (): void => setScale(presentationScale(innerWidth, innerHeight));
  window.addEventListener('resize', fit, { signal });
  document.addEventListener('fullscreenchange', () => document.fullscreenElement || onLeft(), { signal });
  // Where the full screen is refused, the presentation fills the tab or the frame.
  if (document.fullscreenEnabled) document.documentElement.requestFullscreen().catch(() => {});
  fit();
}

/** Converts a length on the screen to the pixels of an element's layout; by default, of `#app`. */
export function unscaled(px: number, element?: Element | null): number {
  return scale === 1 || element?.closest('#app') === null ? px : px / scale;
}

export function elementBounds(element: Element): DOMRect {
  const box = element.getBoundingClientRect();
  return scale === 1 ? box : new DOMRect(...[box.x, box.y, box.width, box.height].map((px) => unscaled(px, element)));
}

export function pointIn(element: Element | null, { clientX, clientY }: MouseEvent): { x: number; y: number } {
  const { left = 0, top = 0 } = element?.getBoundingClientRect() ?? {};
  return { x: unscaled(clientX - left, element), y: unscaled(clientY - top, element) };
}

/** The device's pixels per pixel of layout. */
export function pixelRatio(): number {
  return (window.devicePixelRatio || 1) * scale;
}
