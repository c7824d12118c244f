/** Goes to a setting of the column: opens the group that it is behind, and gives it the focus. */
import { nextTick } from 'vue';

const CONTROLS = ':is(input, button, textarea)';

export async function reveal(column: HTMLElement, name: string): Promise<void> {
  let control = controlOf(column, name);
  for (const group of column.querySelectorAll<HTMLElement>('.more[aria-expanded="false"]')) {
    if (control !== undefined) break;
    group.click();
    await nextTick();
    control = controlOf(column, name);
    if (control === undefined) group.click();
  }
  await nextTick();
  control?.scrollIntoView({ block: 'center' });
  control?.focus();
}

/** The first after the name. A fault bears its name only where its fields have others. */
function controlOf(column: HTMLElement, name: string): HTMLElement | undefined {
  const isNamed = (element: HTMLElement): boolean => (element.dataset.setting ?? element.textContent.trim()) === name;
  const label = [...column.querySelectorAll<HTMLElement>('[data-setting], label, h3')].find(isNamed);
  const isAfter = (control: HTMLElement): boolean => (label!.compareDocumentPosition(control) & Node.DOCUMENT_POSITION_FOLLOWING) !== 0;
  return label && [...column.querySelectorAll<HTMLElement>(CONTROLS)].find(isAfter);
}
