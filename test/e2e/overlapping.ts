/** Finds what is written on something else that is written. */
import type { Person } from './person.ts';

export const SIZES = [[1024, 600], [1366, 768], [1920, 1080]] as const;

/** Pairs of texts of which one lies on the other, each as `one / other`. */
export function overlapping({ page }: Person, within = 'body'): Promise<string[]> {
  return page.evaluate((selector) => {
    const walker = document.createTreeWalker(document.querySelector(selector)!, NodeFilter.SHOW_TEXT);
    const found: { node: Node; text: string; rect: DOMRect }[] = [];
    for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
      const text = node.textContent!.trim();
      const parent = node.parentElement!;
      if (text === '' || !parent.checkVisibility({ opacityProperty: true, visibilityProperty: true })) continue;
      const range = document.createRange();
      range.selectNodeContents(node);
      const clips: DOMRect[] = [];
      for (let box: HTMLElement | null = parent; box !== null; box = box.parentElement) {
        if (getComputedStyle(box).overflow !== 'visible') clips.push(box.getBoundingClientRect());
      }
      for (const line of range.getClientRects()) {
        // Of what scrolls or is cut off, only what is in sight counts.
        const all = [line, ...clips];
        const [left, top] = [Math.max(...all.map((one) => one.left)), Math.max(...all.map((one) => one.top))];
        const [right, bottom] = [Math.min(...all.map((one) => one.right)), Math.min(...all.map((one) => one.bottom))];
        // Lines have room above and below their letters.
        const slack = (bottom - top) * 0.2;
        if (right - left > 3 && bottom - top > 3) found.push({ node, text, rect: new DOMRect(left + 1, top + slack, right - left - 2, bottom - top - 2 * slack) });
      }
    }
    return found.flatMap((one, i) =>
      found.slice(0, i).flatMap((other) => {
        const [a, b] = [one.rect, other.rect];
        const isOn = a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
        return isOn && one.node !== other.node ? [`${other.text} / ${one.text}`] : [];
      }),
    );
  }, within);
}
