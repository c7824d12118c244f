import type { Person } from '../person.ts';

/**
 * Returns the texts that a box or the window cuts. Text that the user can scroll to is whole. An ellipsis is allowed
 * if the full form is in a tooltip or label, but never within a number on the stage or in the rows.
 */
export function clipped({ page }: Person, within = 'body'): Promise<string[]> {
  return page.evaluate((selector) => {
    /** Returns the box that cuts a range, if any. */
    function cutter(range: Range): Element | null {
      const lines = [...range.getClientRects()].filter(({ width }) => width > 0);
      let [across, down] = [true, true];
      for (let box = range.startContainer.parentElement; box !== null; box = box.parentElement) {
        const { overflowX, overflowY, position, display } = getComputedStyle(box);
        across &&= !/auto|scroll/.test(overflowX);
        down &&= !/auto|scroll/.test(overflowY);
        if (display === 'inline' && !(box instanceof SVGSVGElement)) continue;
        const isWindow = position === 'fixed' || box === document.documentElement;
        const edges = isWindow ? new DOMRect(0, 0, innerWidth, innerHeight) : box.getBoundingClientRect();
        // A box of one pixel hides its text from all but screen readers.
        if (overflowX !== 'visible' && edges.width <= 1) return null;
        for (const { left, right, top, bottom, height } of lines) {
          // Line boxes are taller than their letters.
          const isTall = top + height / 4 < edges.top || bottom - height / 4 > edges.bottom;
          const isWide = left + 1 < edges.left || right - 1 > edges.right;
          if (across && isWide && (isWindow || overflowX !== 'visible')) return box;
          if (down && isTall && (isWindow || overflowY !== 'visible')) return box;
        }
        if (isWindow) break;
      }
      return null;
    }

    function hasFullForm(element: Element | null, text: string): boolean {
      if (element === null) return false;
      const forms = ['title', 'data-explain', 'aria-label'].map((name) => element.getAttribute(name));
      return forms.some((form) => form?.includes(text)) || hasFullForm(element.parentElement, text);
    }

    const found: string[] = [];
    const walker = document.createTreeWalker(document.querySelector(selector)!, NodeFilter.SHOW_TEXT);
    for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
      const [text, parent] = [node.textContent!.trim(), node.parentElement!];
      if (text === '' || parent.closest('.sr-only, .skip') !== null) continue;
      if (!parent.checkVisibility({ opacityProperty: true, visibilityProperty: true })) continue;
      const range = new Range();
      range.selectNodeContents(node);
      const box = cutter(range);
      if (box === null) continue;
      const { textOverflow, webkitLineClamp } = getComputedStyle(box);
      const cutsNumber =
        parent.closest('[data-node], [data-island], [data-logs]') !== null &&
        [...node.textContent!.matchAll(/\d+/g)].some(({ 0: digits, index }) => {
          range.setStart(node!, index);
          range.setEnd(node!, index + digits.length);
          return cutter(range) !== null;
        });
      const hasEllipsis = textOverflow === 'ellipsis' || webkitLineClamp !== 'none';
      if (cutsNumber || !hasEllipsis || !hasFullForm(parent, text))
        found.push(`“${text}” by ${[box.localName, ...box.classList].join('.')}`);
    }
    return found;
  }, within);
}
