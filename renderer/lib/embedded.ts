/** Scrolling and focus that leave the page around an embedded window alone. */
import { elementBounds } from './scale.ts';

/** Like `scrollIntoView`, which would also scroll the page around a frame. */
export function scrollToShow(
  element: Element | null | undefined,
  block: 'nearest' | 'start' | 'center' = 'nearest',
): void {
  if (!element) return;
  for (let box = element.parentElement; box !== null; box = box.parentElement) {
    const { overflowX, overflowY, scrollPaddingTop, scrollPaddingBottom } = getComputedStyle(box);
    if (!/auto|scroll/.test(overflowX + overflowY)) continue;
    const [inner, outer] = [elementBounds(element), elementBounds(box)];
    const [top, left] = [outer.top + box.clientTop, outer.left + box.clientLeft];
    const start = inner.top - top - (parseFloat(scrollPaddingTop) || 0);
    const end = inner.bottom - top - box.clientHeight + (parseFloat(scrollPaddingBottom) || 0);
    box.scrollTop += { start, center: (start + end) / 2, nearest: nearest(start, end) }[block];
    box.scrollLeft += nearest(inner.left - left, inner.right - left - box.clientWidth);
  }
}

/** Returns the shortest scroll that shows an element, given the scrolls that would align its start and its end. */
function nearest(start: number, end: number): number {
  if (start * end <= 0) return 0;
  return Math.abs(start) < Math.abs(end) ? start : end;
}

/** False while the window is embedded and the user is working outside it. */
export function isInUse(): boolean {
  return window.parent === window || document.hasFocus();
}

/** Moves the focus, unless the window is embedded and the user is working outside it. */
export function moveFocus(element: HTMLElement | null | undefined): void {
  if (isInUse()) element?.focus({ preventScroll: true });
}
