/** Reveals a setting in the settings column: expands its group, scrolls to it and focuses it. */
import { nextTick } from 'vue';
import { scrollToShow } from '../../lib/embedded.ts';

const CONTROLS = ':is(input, button, textarea)';

export async function revealSetting(column: HTMLElement, name: string, within?: string): Promise<void> {
  let control = controlOf(column, within ?? name);
  for (const group of column.querySelectorAll<HTMLElement>('.more[aria-expanded="false"]')) {
    if (control !== undefined) break;
    group.click();
    await nextTick();
    control = controlOf(column, within ?? name);
    if (control === undefined) group.click();
  }
  await nextTick();
  const fault = within === undefined ? null : control?.closest<HTMLElement>('[data-setting]');
  if (fault != null) control = controlOf(fault, name) ?? control;
  scrollToShow(control, 'center');
  control?.focus();
}

/**
 * Returns the first control after the label `name`. A fault may have no visible label, so `data-setting` matches too.
 */
function controlOf(column: HTMLElement, name: string): HTMLElement | undefined {
  const isNamed = (element: HTMLElement): boolean => (element.dataset.setting ?? element.textContent.trim()) === name;
  const label = [...column.querySelectorAll<HTMLElement>('[data-setting], label, h3')].find(isNamed);
  const isAfter = (control: HTMLElement): boolean =>
    (label!.compareDocumentPosition(control) & Node.DOCUMENT_POSITION_FOLLOWING) !== 0;
  return label && [...column.querySelectorAll<HTMLElement>(CONTROLS)].find(isAfter);
}
