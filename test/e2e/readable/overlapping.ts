import type { Person } from '../person.ts';

/** Returns the overlapping pairs of texts, each as `one / other`. */
export function overlapping({ page }: Person, within = 'body'): Promise<string[]> {
  return page.evaluate((selector) => {
    // Text may scroll below an opaque heading or row of buttons that sticks, so those are measured where they belong.
    const stuck = [...document.querySelectorAll<HTMLElement>(`${selector} :is(.summary, .buttons, th)`)].filter(
      (element) => {
        const { position, backgroundColor } = getComputedStyle(element);
        return position === 'sticky' && backgroundColor.startsWith('rgb(');
      },
    );
    for (const { style } of stuck) style.position = 'static';
    const walker = document.createTreeWalker(document.querySelector(selector)!, NodeFilter.SHOW_TEXT);
    type Clip = { box: Element; edges: DOMRect; scrolls: boolean };
    type Line = { node: Node; text: string; rect: DOMRect; clips: Clip[] };
    const found: Line[] = [];
    for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
      const text = node.textContent!.trim();
      const parent = node.parentElement!;
      if (text === '' || !parent.checkVisibility({ opacityProperty: true, visibilityProperty: true })) continue;
      const range = document.createRange();
      range.selectNodeContents(node);
      const clips: Clip[] = [];
      for (let box: HTMLElement | null = parent; box !== null; box = box.parentElement) {
        const { overflow } = getComputedStyle(box);
        if (overflow !== 'visible')
          clips.push({ box, edges: box.getBoundingClientRect(), scrolls: /auto|scroll/.test(overflow) });
      }
      for (const rect of range.getClientRects()) found.push({ node, text, rect, clips });
    }
    for (const { style } of stuck) style.position = '';

    /** Returns the unclipped part of a line when both lines are scrolled into view. */
    function letters({ rect, clips }: Line, other: Line): DOMRect | null {
      const shared = clips.findIndex(({ box, scrolls }) => scrolls && other.clips.some((its) => its.box === box));
      const all = [rect, ...(shared === -1 ? clips : clips.slice(0, shared)).map(({ edges }) => edges)];
      const [left, top] = [Math.max(...all.map((one) => one.left)), Math.max(...all.map((one) => one.top))];
      const [right, bottom] = [Math.min(...all.map((one) => one.right)), Math.min(...all.map((one) => one.bottom))];
      // Line boxes are taller than their letters.
      const slack = (bottom - top) * 0.2;
      return right - left > 3 && bottom - top > 3
        ? new DOMRect(left + 1, top + slack, right - left - 2, bottom - top - 2 * slack)
        : null;
    }

    const meet = (a: DOMRect | null, b: DOMRect | null) =>
      a !== null && b !== null && a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
    const covers = (one: Line, other: Line) =>
      one.node !== other.node && meet(one.rect, other.rect) && meet(letters(one, other), letters(other, one));
    return found.flatMap((one, i) =>
      found
        .slice(0, i)
        .filter((other) => covers(one, other))
        .map((other) => `${other.text} / ${one.text}`),
    );
  }, within);
}
