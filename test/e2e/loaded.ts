import type { Frame, Page } from '@playwright/test';

/** Waits for lazily loaded components; a check of a still empty panel would pass vacuously. */
export function waitForLazyParts(page: Page | Frame): Promise<void> {
  return page.locator('.sr-only[aria-busy]').first().waitFor({ state: 'detached' });
}
