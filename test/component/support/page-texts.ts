import type { VueWrapper } from '@vue/test-utils';
import UiTip from '#renderer/components/UiTip.vue';

const TEXT_ATTRIBUTES = ['aria-label', 'aria-description', 'title', 'placeholder', 'data-explain'];

/** Includes the texts of tooltips, which are in the page only while they are open. */
export function pageTexts(app: VueWrapper, isWanted = (_: Element) => true): string[] {
  const tips = app.findAllComponents(UiTip).map((tip) => tip.props('text'));
  const texts = [...document.querySelectorAll('body *')]
    .filter(isWanted)
    .flatMap((element) => [
      ...[...element.childNodes].flatMap((node) =>
        node.nodeType === Node.TEXT_NODE ? [node.textContent!.trim()] : [],
      ),
      ...TEXT_ATTRIBUTES.map((name) => element.getAttribute(name) ?? ''),
    ]);
  return [...tips, ...texts];
}
