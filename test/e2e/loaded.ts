import type { Page } from '@playwright/test';

/** Waits for the parts of the window that were asked for: who reads an empty panel would find nothing wrong with it. */
export function loaded(page: Page): Promise<void> {
  return page.locator('.sr-only[aria-busy]').first().waitFor({ state: 'detached' });
}
