import type { NodeId } from '#protocols/kit/protocol.ts';

/** Returns the stage's node that an event's target belongs to, if the keyboard has focused it. */
export function focusedNode(target: EventTarget | null): NodeId | null {
  if (!(target instanceof Element) || !target.matches(':focus-visible')) return null;
  const node = target.closest<HTMLElement>('[data-node]')?.dataset.node;
  return node === undefined ? null : Number(node);
}
