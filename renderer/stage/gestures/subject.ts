import type { NodeId } from '#protocols/kit/protocol.ts';
import type { LinkPair } from '#view/model/network/links.ts';

export type StageSubject =
  | { readonly type: 'node'; readonly node: NodeId }
  | { readonly type: 'island'; readonly nodes: readonly NodeId[] }
  | { readonly type: 'packet'; readonly packet: number }
  | { readonly type: 'link'; readonly link: LinkPair }
  | { readonly type: 'control' }
  | { readonly type: 'sea' };

export function subjectAt(target: EventTarget | null): StageSubject {
  if (!(target instanceof Element)) return { type: 'sea' };
  const node = target.closest<HTMLElement>('[data-node]')?.dataset.node;
  if (node !== undefined) return { type: 'node', node: Number(node) };
  const link = target.closest<HTMLElement>('[data-link]')?.dataset.link?.split(',');
  if (link !== undefined) return { type: 'link', link: [Number(link[0]), Number(link[1])] };
  const island = target.closest<HTMLElement | SVGElement>('[data-island]')?.dataset.island;
  if (island !== undefined) return { type: 'island', nodes: island.split(',').map(Number) };
  return target.closest('[data-no-drag]') === null ? { type: 'sea' } : { type: 'control' };
}

/** Opens the stage's menu as a right-click on `element` would, by default below it. */
export function openMenuOf(element: Element, at?: { readonly x: number; readonly y: number }): void {
  const { left, width, bottom } = element.getBoundingClientRect();
  const { x: clientX, y: clientY } = at ?? { x: left + width / 2, y: bottom };
  element.dispatchEvent(new MouseEvent('contextmenu', { bubbles: true, cancelable: true, clientX, clientY }));
}
