/**
 * Vue, as compiled templates import it (build/vue-plugin.mjs). Every `{{ text }}` and every element's tooltip passes
 * through here, so that the control characters in a user's values, names and notes are escaped in one place.
 */
import {
  createElementBlock as vueElementBlock,
  createElementVNode as vueElementVNode,
  toDisplayString as vueDisplayString,
  type VNode,
} from 'vue';
import { visibleText } from '#util/printable.ts';

export * from 'vue';

export function toDisplayString(value: unknown): string {
  return visibleText(vueDisplayString(value));
}

export const createElementVNode: typeof vueElementVNode = (...args) => withVisibleTitle(vueElementVNode(...args));
export const createElementBlock: typeof vueElementBlock = (...args) => withVisibleTitle(vueElementBlock(...args));

function withVisibleTitle(node: VNode): VNode {
  const title: unknown = node.props?.title;
  if (typeof title === 'string' && visibleText(title) !== title)
    node.props = { ...node.props, title: visibleText(title) };
  return node;
}
