import type { Point } from '#view/stage/layout/geometry.ts';

/** Returns a virtual anchor element at a point in the window, for menus and popovers. */
export function pointReference({ x, y }: Point): { getBoundingClientRect: () => DOMRect } {
  return { getBoundingClientRect: () => new DOMRect(x, y, 0, 0) };
}
